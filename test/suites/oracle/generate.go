package oracle

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// generator produces random programs. The same seed produces the same program.
type generator struct {
	*rand.Rand
	// exists and spec are the Application's state if every step so far has succeeded. They keep most steps meaningful.
	exists bool
	spec   settings
	// applied holds the last intent of each manager, keyed by manager and kind.
	applied map[string]settings
	// pending are the remaining steps of an act that has several.
	pending program
}

// generate returns a program with the given number of acts, and a rest step after every few of them.
func generate(seed uint64, acts int) program {
	g := &generator{Rand: rand.New(rand.NewPCG(seed, 0)), applied: map[string]settings{}}
	var p program
	for range acts {
		p = append(p, g.act())
		p = append(p, g.pending...)
		g.pending = nil
		if g.IntN(5) < 2 {
			p = append(p, step{verb: verbRest})
			if g.IntN(60) == 0 {
				p = append(p, step{verb: verbRestart})
			}
		}
	}
	if p[len(p)-1].isAct() {
		p = append(p, step{verb: verbRest})
	}
	return p
}

// choice is a kind of act, and its relative frequency.
type choice struct {
	weight int
	make   func(*generator) step
}

// The acts that the generator chooses from, depending on whether the Application exists.
var (
	choicesWithoutApp = []choice{
		{70, (*generator).create},
		{8, (*generator).post},
		{8, (*generator).apply},
		{6, (*generator).consent},
		{25, func(*generator) step { return step{verb: verbCollect} }},
		{4, (*generator).drop},
		{4, (*generator).disown},
	}
	choicesWithApp = []choice{
		{300, (*generator).edit},
		{60, (*generator).delete},
		{20, (*generator).scaleApplication},
		{15, (*generator).tamper},
		{200, (*generator).apply},
		{60, (*generator).release},
		{100, (*generator).update},
		{40, (*generator).keepHalfOfHotfix},
		{50, (*generator).patchJSON},
		{30, (*generator).put},
		{60, (*generator).scale},
		{8, (*generator).legacy},
		{35, (*generator).label},
		{20, (*generator).wipe},
		{30, (*generator).drop},
		{8, (*generator).disown},
		{8, (*generator).consent},
		{4, func(*generator) step { return step{verb: verbRestart} }},
		{6, func(*generator) step { return step{verb: verbKill} }},
		{1, func(*generator) step { return step{verb: verbOutage} }},
	}
)

func (g *generator) act() step {
	choices := choicesWithApp
	if !g.exists {
		choices = choicesWithoutApp
	}
	total := 0
	for _, c := range choices {
		total += c.weight
	}
	n := g.IntN(total)
	for _, c := range choices {
		if n -= c.weight; n < 0 {
			return c.make(g)
		}
	}
	panic("weights do not add up")
}

func (g *generator) create() step {
	g.exists = true
	g.spec = settings{{key: "image", value: g.value("image")}}.with(g.randomSettings(specKeys, 2+g.IntN(6), 0)...)
	g.ensurePort()
	g.spec = g.spec.with(g.contradictions()...)
	return step{verb: verbCreate, settings: g.spec}
}

// delete deletes the Application. A create usually follows at once, so the new Application finds the children of the old one.
func (g *generator) delete() step {
	g.exists = false
	return step{verb: verbDelete}
}

func (g *generator) edit() step {
	changes := g.randomSettings(specKeys, 1+g.IntN(3), 35)
	g.spec = g.spec.with(changes...)
	if _, found := g.spec.get("port"); !found {
		if _, found := g.spec.get("expose"); found {
			changes = append(changes, setting{key: "expose", absent: true})
			g.spec = g.spec.with(changes...)
		}
	}
	for _, one := range g.contradictions() {
		changes = keepLast(changes, one)
	}
	g.spec = g.spec.with(changes...)
	return step{verb: verbEdit, settings: changes}
}

// ensurePort gives an exposed Application the port that it needs to be valid.
func (g *generator) ensurePort() {
	if _, exposed := g.spec.get("expose"); exposed {
		g.spec = g.spec.with(setting{key: "port", value: g.value("port")})
	}
}

// contradictions finds the settings of the generated spec that make it invalid, such as a field that both a short field
// and a partial object set, and returns settings that remove them. The operator applies nothing for an invalid spec,
// which would test little, so each one is left in the spec only with a probability of 1 in 8.
func (g *generator) contradictions() settings {
	var out settings
	_, exposed := g.spec.get("expose")
	_, volume := g.spec.get("deployment.volume.data")
	for _, one := range g.spec {
		kind := partialOf(one.key)
		if kind == "" || g.IntN(8) == 0 {
			continue
		}
		key := strings.TrimPrefix(one.key, partialFields[kind]+".")
		_, twice := g.spec.get(key)
		number, _ := g.spec.get("port")
		switch {
		case kind == service && !exposed, twice, key == "port."+number, key == "mount./data" && !volume,
			slices.Contains(reservedKeys, key):
			out = append(out, setting{key: one.key, absent: true})
		}
	}
	return out
}

func (g *generator) scaleApplication() step {
	return step{verb: verbScaleApp, actor: g.pick("kubectl", autoscaler, oneTimeName),
		settings: settings{{key: "replicas", value: g.value("replicas")}}}
}

func (g *generator) tamper() step {
	one := setting{key: g.pick("message", "selector"), value: tamperedText}
	if g.IntN(2) == 0 {
		one = setting{key: one.key, absent: true}
	}
	return step{verb: verbTamper, actor: person, settings: settings{one}}
}

func (g *generator) apply() step {
	manager, kind := g.pick(gitops, helm), g.kind()
	key := manager + kind
	desired := settings{}.with(g.randomSettings(childKeys[kind], 1+g.IntN(3), 0)...)
	if g.IntN(3) == 0 {
		desired = g.applied[key].with(desired...)
	}
	if g.IntN(4) == 0 {
		desired = g.matchSpec(kind, desired)
	}
	g.applied[key] = desired
	verb := verbApply
	if g.IntN(2) == 0 {
		verb = verbForce
	}
	return step{verb: verb, actor: manager, kind: kind, settings: desired}
}

// matchSpec replaces the values in s with the spec's values, where the spec sets them, to produce shared fields.
func (g *generator) matchSpec(kind string, s settings) settings {
	for _, one := range s {
		desired, found := g.spec.get(partialFields[kind] + "." + one.key)
		if !found && kind == deployment {
			desired, found = g.spec.get(one.key)
		}
		if found {
			s = s.with(setting{key: one.key, value: desired})
		}
	}
	return s
}

// release applies a random subset of a manager's last intent, which releases the other fields.
func (g *generator) release() step {
	manager, kind := g.pick(gitops, helm), g.kind()
	key := manager + kind
	var rest settings
	for _, one := range g.applied[key] {
		if g.IntN(3) == 0 {
			rest = rest.with(one)
		}
	}
	g.applied[key] = rest
	return step{verb: verbApply, actor: manager, kind: kind, settings: rest}
}

func (g *generator) update() step {
	kind := g.kind()
	return step{verb: verbUpdate, actor: g.pick(person, oneTimeName, "kubectl-edit"), kind: kind, settings: g.randomSettings(childKeys[kind], 1+g.IntN(2), 20)}
}

// keepHalfOfHotfix patches two neighbouring fields of the spec, and copies one of the values into the spec.
func (g *generator) keepHalfOfHotfix() step {
	hotfix := neighbourHotfixes[g.IntN(len(neighbourHotfixes))]
	steps, err := parseProgram(strings.Join([]string{
		"edit hotfix=Absorb " + hotfix.spec,
		"rest",
		"update " + g.pick(oneTimeName, "kubectl-edit") + " Deployment " + hotfix.patch,
		"edit " + hotfix.edit,
		"rest",
	}, "\n"))
	if err != nil {
		panic(err)
	}
	for _, s := range steps {
		if s.verb == verbEdit {
			g.spec = g.spec.with(s.settings...)
		}
	}
	g.pending = steps[1:]
	return steps[0]
}

func (g *generator) patchJSON() step {
	kind := g.kind()
	return step{verb: verbJSON, actor: person, kind: kind, settings: g.randomSettings(patchKeys[kind], 1+g.IntN(2), 40)}
}

func (g *generator) put() step {
	kind := g.kind()
	return step{verb: verbPut, actor: person, kind: kind, settings: g.randomSettings(patchKeys[kind], 1+g.IntN(2), 0)}
}

func (g *generator) scale() step {
	return step{verb: verbScale, actor: g.pick("kubectl", autoscaler, oneTimeName), settings: settings{{key: "replicas", value: g.value("replicas")}}}
}

// label sets or removes a label of a child. That can be the label by which the operator's caches select children.
func (g *generator) label() step {
	one := setting{key: "label." + g.pick(ownerLabel, "app", "app.kubernetes.io/managed-by", "team")}
	one.absent = g.IntN(2) == 0
	if !one.absent {
		one.value = g.pick(operatorName, "web", "shop")
	}
	return step{verb: verbUpdate, actor: person, kind: g.kind(), settings: settings{one}}
}

// legacy updates a child under the operator's manager name, as an older operator did.
func (g *generator) legacy() step {
	kind := g.kind()
	return step{verb: verbUpdate, actor: operatorName, kind: kind, settings: g.randomSettings(childKeys[kind], 1, 0)}
}

func (g *generator) wipe() step {
	if g.IntN(4) == 0 {
		return step{verb: verbWipe, kind: appKind}
	}
	return step{verb: verbWipe, kind: g.kind()}
}

func (g *generator) drop() step { return step{verb: verbDrop, kind: g.kind()} }

// disown removes the owner references of a child.
func (g *generator) disown() step {
	return step{verb: verbJSON, actor: person, kind: g.kind(), settings: settings{{key: "ownerref", absent: true}}}
}

func (g *generator) consent() step {
	one := setting{key: "note." + adoptAnnotation, value: appName}
	if g.IntN(4) == 0 {
		one = setting{key: one.key, absent: true}
	}
	return step{verb: verbUpdate, actor: person, kind: g.kind(), settings: settings{one}}
}

// post creates a child while there is no Application.
func (g *generator) post() step {
	kind := g.kind()
	s := settings{{key: "selector", value: g.pick(appName, appName, "other")}}
	if kind == service {
		s = s.with(setting{key: "port.8080", value: "app"})
	} else {
		s = s.with(setting{key: "image", value: g.value("image")})
	}
	if g.IntN(2) == 0 {
		s = s.with(setting{key: "note." + adoptAnnotation, value: appName})
	}
	return step{verb: verbPost, actor: g.pick(person, operatorName), kind: kind, settings: s.with(g.randomSettings(childKeys[kind], g.IntN(3), 0)...)}
}

func (g *generator) kind() string {
	if g.IntN(10) < 7 {
		return deployment
	}
	return service
}

func (g *generator) pick(from ...string) string { return from[g.IntN(len(from))] }

// randomSettings returns up to count settings with distinct keys. About absentPercent of them are removals.
func (g *generator) randomSettings(keys []string, count, absentPercent int) settings {
	var s settings
	for range count {
		key := keys[g.IntN(len(keys))]
		one := setting{key: key, value: g.value(key)}
		if g.IntN(100) < absentPercent && key != "image" {
			one = setting{key: key, absent: true}
		}
		s = keepLast(s, one)
	}
	return s
}

// keepLast adds a setting to s, replacing an earlier one with the same key.
func keepLast(s settings, one setting) settings {
	for i := range s {
		if s[i].key == one.key {
			s[i] = one
			return s
		}
	}
	return append(s, one)
}

func (g *generator) value(key string) string {
	if kind := partialOf(key); kind != "" {
		key = strings.TrimPrefix(key, partialFields[kind]+".")
	}
	values, found := valuesOf[key]
	if !found {
		panic(fmt.Sprintf("no values of %q", key))
	}
	return g.pick(values...)
}
