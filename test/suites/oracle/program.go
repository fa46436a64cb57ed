package oracle

import (
	"fmt"
	"strings"
)

// program is a sequence of steps on one Application and its children.
type program []step

// step is one action of one actor. Its text form is VERB ACTOR KIND SETTING..., without the parts that the verb does
// not take.
type step struct {
	verb     verb
	actor    string
	kind     string
	settings settings
}

type verb string

const (
	// verbRest waits until the operator is idle, and then checks the invariants.
	verbRest verb = "rest"

	// verbCreate makes the author apply the Application with exactly these settings.
	verbCreate verb = "create"
	// verbEdit makes the author change these settings of the Application.
	verbEdit verb = "edit"
	// verbDelete deletes the Application and waits until it is gone.
	verbDelete verb = "delete"
	// verbCollect runs the simulated garbage collector at once. A rest step always runs it.
	verbCollect verb = "collect"
	// verbScaleApp writes replicas through the Application's own scale subresource.
	verbScaleApp verb = "scale-application"
	// verbTamper makes a person write fields of the Application's status.
	verbTamper verb = "tamper"

	// verbApply makes a manager apply exactly these settings without force, which releases the fields that it now omits.
	verbApply verb = "apply"
	// verbForce is like verbApply, but forces conflicts.
	verbForce verb = "force"
	// verbUpdate makes a manager send a strategic merge patch.
	verbUpdate verb = "update"
	// verbPut makes a manager read the object, change it, and write it back with an update.
	verbPut verb = "put"
	// verbJSON makes a manager send a JSON patch, an operation for each setting.
	verbJSON verb = "json-patch"
	// verbScale writes replicas of the Deployment through its scale subresource.
	verbScale verb = "scale"
	// verbPost creates the object by POST, unless it exists.
	verbPost verb = "post"
	// verbWipe clears the object's managedFields.
	verbWipe verb = "wipe"
	// verbDrop deletes the object.
	verbDrop verb = "drop"

	// verbRestart stops the operator gracefully and starts it again. After a rest step, this must not cause a write.
	verbRestart verb = "restart"
	// verbKill kills the operator and starts it again.
	verbKill verb = "kill"
	// verbOutage kills the API server and starts it again.
	verbOutage verb = "outage"
)

// shape says which arguments a verb takes in the text form of a step.
type shape struct{ actor, kind, settings bool }

var shapes = map[verb]shape{
	verbRest:     {},
	verbCreate:   {settings: true},
	verbEdit:     {settings: true},
	verbDelete:   {},
	verbCollect:  {},
	verbScaleApp: {actor: true, settings: true},
	verbTamper:   {actor: true, settings: true},
	verbApply:    {actor: true, kind: true, settings: true},
	verbForce:    {actor: true, kind: true, settings: true},
	verbUpdate:   {actor: true, kind: true, settings: true},
	verbPut:      {actor: true, kind: true, settings: true},
	verbJSON:     {actor: true, kind: true, settings: true},
	verbScale:    {actor: true, settings: true},
	verbPost:     {actor: true, kind: true, settings: true},
	verbWipe:     {kind: true},
	verbDrop:     {kind: true},
	verbRestart:  {},
	verbKill:     {},
	verbOutage:   {},
}

// The kinds of children.
const (
	deployment = "Deployment"
	service    = "Service"
)

func (s step) String() string {
	words := []string{string(s.verb)}
	if s.actor != "" {
		words = append(words, s.actor)
	}
	if s.kind != "" {
		words = append(words, s.kind)
	}
	for _, one := range s.settings {
		words = append(words, one.String())
	}
	return strings.Join(words, " ")
}

// isAct reports whether a step changes something, which is true of every verb except rest.
func (s step) isAct() bool { return s.verb != verbRest }

func (p program) String() string {
	var text strings.Builder
	for _, s := range p {
		text.WriteString(s.String() + "\n")
	}
	return text.String()
}

// parseProgram parses the output of program.String. It skips empty lines and lines that begin with #.
func parseProgram(text string) (program, error) {
	var p program
	for n, line := range strings.Split(text, "\n") {
		words := strings.Fields(line)
		if len(words) == 0 || strings.HasPrefix(words[0], "#") {
			continue
		}
		s, err := parseStep(words)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", n+1, err)
		}
		p = append(p, s)
	}
	return p, nil
}

func parseStep(words []string) (step, error) {
	s := step{verb: verb(words[0])}
	shape, ok := shapes[s.verb]
	if !ok {
		return s, fmt.Errorf("unknown verb %q", words[0])
	}
	words = words[1:]
	for _, part := range []struct {
		name     string
		required bool
		to       *string
	}{{"an actor", shape.actor, &s.actor}, {"a kind", shape.kind, &s.kind}} {
		if !part.required {
			continue
		}
		if len(words) == 0 {
			return s, fmt.Errorf("%s needs %s", s.verb, part.name)
		}
		*part.to, words = words[0], words[1:]
	}
	if shape.kind && s.kind != deployment && s.kind != service && (s.verb != verbWipe || s.kind != appKind) {
		return s, fmt.Errorf("unknown kind %q", s.kind)
	}
	if !shape.settings && len(words) > 0 {
		return s, fmt.Errorf("%s takes no settings", s.verb)
	}
	for _, word := range words {
		one, err := parseSetting(word)
		if err != nil {
			return s, err
		}
		s.settings = append(s.settings, one)
	}
	if (s.verb == verbScale || s.verb == verbScaleApp) && (len(s.settings) != 1 || s.settings[0].key != "replicas" || s.settings[0].absent) {
		return s, fmt.Errorf("%s takes replicas=NUMBER", s.verb)
	}
	return s, nil
}
