package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	// metricRow matches the name, type and labels of a metric in the output of test/tools/generate/metricstable.
	metricRow = regexp.MustCompile("(?m)^\\| `(\\w+)` \\| (\\w+) \\| ([^|]*)\\|")
	label     = regexp.MustCompile(`\w+`)
	// statusName matches the name of a constant or struct field that holds a reason, a condition type or a phase.
	statusName = regexp.MustCompile(`^([Rr]eason|Condition|Phase)([A-Z]\w*)?$`)
	camelCase  = regexp.MustCompile(`^"([A-Z][A-Za-z]+)"$`)
)

func (t tree) goCommand(args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	command := exec.Command("go", args...)
	command.Dir, command.Stderr = t.root, &stderr
	output, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("running %s: %w\n%s", command, err, &stderr)
	}
	return output, nil
}

func (t tree) metrics(s surface) error {
	table, err := t.goCommand("run", "./test/tools/generate/metricstable")
	s.addMetrics(string(table))
	return err
}

func (s surface) addMetrics(table string) {
	for _, match := range metricRow.FindAllStringSubmatch(table, -1) {
		labels := slices.Sorted(slices.Values(label.FindAllString(match[3], -1)))
		s["metric "+match[1]] = match[2] + " {" + strings.Join(labels, ",") + "}"
	}
}

// reasons adds the reasons of conditions and Events, the condition types and the phases. It collects the values of the
// constants that match statusName and are used by the product, and the literals assigned to struct fields named reason.
func (t tree) reasons(s surface) error {
	constants, uses := map[string][]ast.Expr{}, map[string]int{}
	visit := func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.Ident:
			uses[node.Name]++
		case *ast.ValueSpec:
			for i, value := range node.Values {
				name := node.Names[i].Name
				uses[name]-- // the declaration is not a use
				constants[name] = append(constants[name], value)
			}
		case *ast.KeyValueExpr:
			if key, is := node.Key.(*ast.Ident); is {
				s.addReason(key.Name, node.Value)
			}
		}
		return true
	}
	for _, directory := range []string{"apis", "applyconfigs", "cmd", "controllers"} {
		err := filepath.WalkDir(t.path(directory), func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			if err == nil {
				ast.Inspect(file, visit)
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	for name, values := range constants {
		for _, value := range values {
			if uses[name] > 0 {
				s.addReason(name, value)
			}
		}
	}
	return nil
}

func (s surface) addReason(name string, value ast.Expr) {
	literal, is := value.(*ast.BasicLit)
	if !is {
		return
	}
	if kind, word := statusName.FindStringSubmatch(name), camelCase.FindStringSubmatch(literal.Value); kind != nil && word != nil {
		s[strings.ToLower(kind[1])+" "+word[1]] = ""
	}
}
