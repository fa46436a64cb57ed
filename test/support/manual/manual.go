// Package manual reads the commands of the manual with the output that it shows for them, so that tests can run them.
package manual

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// Command is a command of a console block.
type Command struct {
	// Script is the text after the prompt. It can have several lines.
	Script string
	// Shown is the output below the command.
	Shown string
}

// root is the repository's directory, as seen from a suite.
var root = filepath.Join("..", "..", "..")

var (
	recipeBlock   = regexp.MustCompile("(?s)( *)```(console|yaml)\n(.*?) *```")
	shellBlock    = regexp.MustCompile("(?s)```sh\n(.*?)```")
	continuedLine = regexp.MustCompile(`(\\|\||&&)\n$`)
	nextHeading   = regexp.MustCompile(`(?m)^##+ `)
)

// Commands returns the commands in the console blocks of one section, without those of its subsections. The page is a
// path in the repository, and the heading includes its number signs.
func Commands(page, heading string) ([]Command, error) {
	blocks, err := Blocks(page, heading)
	if err != nil {
		return nil, err
	}
	var commands []Command
	for _, block := range blocks {
		commands = append(commands, block.Commands...)
	}
	if len(commands) == 0 {
		return nil, fmt.Errorf("%s has no command in a console block under the heading %q", page, heading)
	}
	return commands, nil
}

// Block is either a YAML block or a console block.
type Block struct {
	YAML     string
	Commands []Command
}

// Blocks returns the YAML and console blocks of a section in order, without the indentation of a list item. Its arguments are
// those of Commands.
func Blocks(page, heading string) ([]Block, error) {
	section, err := Section(page, heading)
	if err != nil {
		return nil, err
	}
	var blocks []Block
	for _, match := range recipeBlock.FindAllStringSubmatch(section, -1) {
		indentation, language := match[1], match[2]
		text := strings.ReplaceAll("\n"+match[3], "\n"+indentation, "\n")[1:]
		if language == "yaml" {
			blocks = append(blocks, Block{YAML: text})
		} else {
			blocks = append(blocks, Block{Commands: parse(text)})
		}
	}
	return blocks, nil
}

// Manifest returns the first YAML block of a section. Its arguments are those of Commands.
func Manifest(page, heading string) (string, error) {
	manifests, err := Manifests(page, heading)
	if err != nil {
		return "", err
	}
	return manifests[0], nil
}

// Manifests returns all YAML blocks of a section. Its arguments are those of Commands.
func Manifests(page, heading string) ([]string, error) {
	blocks, err := Blocks(page, heading)
	if err != nil {
		return nil, err
	}
	var manifests []string
	for _, block := range blocks {
		if block.YAML != "" {
			manifests = append(manifests, block.YAML)
		}
	}
	if len(manifests) == 0 {
		return nil, fmt.Errorf("%s has no YAML block under the heading %q", page, heading)
	}
	return manifests, nil
}

// Script returns the first shell block of a section. Its arguments are those of Commands.
func Script(page, heading string) (string, error) {
	scripts, err := Scripts(page, heading)
	if err != nil {
		return "", err
	}
	return scripts[0], nil
}

// Scripts returns all shell blocks of a section, of which there must be at least one. Its arguments are those of Commands.
func Scripts(page, heading string) ([]string, error) {
	section, err := Section(page, heading)
	if err != nil {
		return nil, err
	}
	var scripts []string
	for _, block := range shellBlock.FindAllStringSubmatch(section, -1) {
		scripts = append(scripts, strings.TrimSpace(block[1]))
	}
	if len(scripts) == 0 {
		return nil, fmt.Errorf("%s has no shell block under the heading %q", page, heading)
	}
	return scripts, nil
}

// Section returns the text of a section. Its arguments are those of Commands.
func Section(page, heading string) (string, error) {
	text, err := os.ReadFile(filepath.Join(root, page))
	if err != nil {
		return "", err
	}
	_, section, _ := strings.Cut("\n"+string(text), "\n"+heading+"\n")
	return nextHeading.Split(section, 2)[0], nil
}

func parse(block string) []Command {
	var commands []Command
	for line := range strings.Lines(block) {
		script, hasPrompt := strings.CutPrefix(line, "$ ")
		last := len(commands) - 1
		switch {
		case hasPrompt:
			commands = append(commands, Command{Script: script})
		case last < 0:
			// Text before the first prompt belongs to no command.
		case continues(commands[last].Script):
			commands[last].Script += line
		default:
			commands[last].Shown += line
		}
	}
	for i := range commands {
		commands[i].Script = strings.TrimSpace(commands[i].Script)
	}
	return commands
}

// continues reports whether a shell would read another line of a command.
func continues(script string) bool {
	hasOpenQuote := strings.Count(script, "'")%2 == 1
	return hasOpenQuote || continuedLine.MatchString(script)
}
