package incidents

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// ChangedByScaleUp describes each incident that breaks this promise: a row with a scale up has the pods, the Service and the undo of
// the same row without it. played must also have those shorter incidents.
func ChangedByScaleUp(played []Incident) (differences []string) {
	byCommands := map[string]Incident{}
	for _, incident := range played {
		byCommands[incident.Row().Commands] = incident
	}
	for _, incident := range played {
		commands, positions := incident.withoutScaleUps()
		if len(positions) == len(incident.Steps) {
			continue
		}
		want := "no such row"
		if plain, exists := byCommands[commands]; exists {
			want = renumber(plain.Last().Result.apartFromCount(), positions)
		} else if commands == "" {
			want = incident.Steps[0].Result.apartFromCount()
		}
		if got := incident.Last().Result.apartFromCount(); got != want {
			differences = append(differences, fmt.Sprintf("%s\n  with the scale: %s\n  without it:     %s", incident.Row().Commands, got, want))
		}
	}
	return differences
}

// withoutScaleUps returns the commands without each scale that adds pods or removes the added ones, and the positions of the remaining
// steps, beginning with that of the first release.
func (i Incident) withoutScaleUps() (commands string, positions []int) {
	positions = []int{0}
	var remaining []string
	for n := 1; n < len(i.Steps); n++ {
		command := i.Steps[n].Command
		addsPods := command == Scale5 && i.hasAddedPodsAfter(n)
		removesThem := command == Scale2 && i.hasAddedPodsAfter(n-1)
		if !addsPods && !removesThem {
			remaining = append(remaining, string(command))
			positions = append(positions, n)
		}
	}
	return strings.Join(remaining, " "), positions
}

func (s State) apartFromCount() string {
	return fmt.Sprintf("%s, %s, called an undo: %t", s.Pods, s.Service, s.namesUndo())
}

var position = regexp.MustCompile(`\d`)

// renumber gives the images and variables of a shorter incident the positions that their commands have in the longer one.
func renumber(text string, positions []int) string {
	return position.ReplaceAllStringFunc(text, func(digit string) string { return strconv.Itoa(positions[digit[0]-'0']) })
}
