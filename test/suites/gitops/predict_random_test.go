package gitops

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// randomShapes are manifests in which each text in <> is optional, or one of the alternatives between |. Each # is a random digit.
var randomShapes = []string{
	deploymentWith("<replicas: 1#,> <minReadySeconds: #,>", `<args: [a#],> <env: [{name: A, value: "#"}],|env: [{name: B, value: "#"}],>
		<resources: {limits: {cpu: "#"}},|resources: {limits: {cpu: #000m}},>`),
	deploymentWith("<replicas: 1#,>", "<readinessProbe: {tcpSocket: {port: 8#}},|readinessProbe: {httpGet: {port: 8#}},>"),
	`{apiVersion: v1, kind: Secret, metadata: {labels: {fixed: x, <a: "#">}}, data: {fixed: eA==, <a: "",|a: YWJ#,> <b.c: YWJ#>}}`,
	`{apiVersion: v1, kind: Service, spec: {<selector: {app: a#},> ports: [{name: a, port: 80, <targetPort: 8#>}, <{name: b, port: 81, targetPort: 9#}>]}}`,
	`{apiVersion: example.com/v1, kind: Widget, spec: {<size: #,> <atomic: [#, #],> parts: [{name: fixed}, <{name: a, weight: #}>]}}`,
	`{apiVersion: v1, kind: Secret, stringData: {fixed: x, <a: abc#,> <b: abc#>}}`,
	deploymentWith("<strategy: {type: Recreate},>", `env: [{name: K, value: "#"}, <{name: A, value: "#"},> `+repetition+`]`),
}

// repetition sets a variable again, which only a client-side apply accepts.
const repetition = `<{name: K, value: "#"}>`

// shapeFor returns a shape that a method can apply.
func shapeFor(shape string, clientSide bool) string {
	if clientSide {
		return shape
	}
	return strings.ReplaceAll(shape, repetition, "")
}

func randomManifest(random *rand.Rand, shape, name string) *unstructured.Unstructured {
	for strings.Contains(shape, "<") {
		before, rest, _ := strings.Cut(shape, "<")
		optional, after, _ := strings.Cut(rest, ">")
		choices := strings.Split(optional, "|")
		if shape = before + after; random.IntN(5) >= 2 {
			shape = before + choices[random.IntN(len(choices))] + after
		}
	}
	for strings.Contains(shape, "#") {
		shape = strings.Replace(shape, "#", strconv.Itoa(1+random.IntN(2)), 1)
	}
	return parseNamed(name, shape)
}

// predictedField is an item or a note of "conflicts --output=json".
type predictedField struct {
	Name, Field, Excludes, Effect string
	Estimate                      bool
	Resolutions                   []struct {
		Outcome, ManifestEdit string
		ServerSide            bool
		Commands              []string
	}
}

// trial is one object with a random history, whose upgrade is pending.
type trial struct {
	*deployed
	previous, before *unstructured.Unstructured
	items, notes     []predictedField
	// rejection is the plugin's error for the object.
	rejection string
	// kept and givenUp are the fields for which a remedy was followed that keeps or changes the live value.
	kept, givenUp []string
}

// tally counts the outcomes of all seeds.
type tally struct {
	sync.Mutex
	counts map[string]int
}

func (t *tally) count(outcome string) {
	t.Lock()
	defer t.Unlock()
	t.counts[outcome]++
}

const (
	falseAllClear = "false all-clears"
	falseAlarm    = "false alarms"
	// seedsPerBatch is the number of seeds that one run of the plugin predicts, because loading schemas dominates a run.
	seedsPerBatch = 25
)

// TestPredictions compares "kubectl application conflicts --filename" with Helm's and Flux's libraries.
func TestPredictions(t *testing.T) {
	c := startPredictionCluster(t)
	t.Run("known cases", func(t *testing.T) { testPredictedCases(t, c) })
	t.Run("random upgrades", func(t *testing.T) {
		seeds, err := strconv.Atoi(cmp.Or(os.Getenv("CONFLICTS_SEEDS"), "42")) // each shape with each deployer
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		results := &tally{counts: map[string]int{}}
		// The numbers of deployers and shapes must have no common divisor, or some pairs never occur.
		deployers := []deployer{helmServerSide, helmClientSide, helmSwitching, fluxKustomize, helmReverting, fluxHelm}
		t.Cleanup(func() {
			t.Logf("%d seeds: %d false all-clears, %d false alarms; all outcomes: %v",
				seeds, results.counts[falseAllClear], results.counts[falseAlarm], results.counts)
		})
		for first, by := range deployers {
			var own []int
			for seed := first; seed < seeds; seed += len(deployers) {
				own = append(own, seed)
			}
			for batch := range slices.Chunk(own, seedsPerBatch) {
				t.Run(fmt.Sprint(by.name, " from seed ", batch[0]), func(t *testing.T) {
					t.Parallel()
					testBatch(t, c, by, batch, results)
				})
			}
		}
	})
	t.Run("kubectl deletes client-side fields under any manager", func(t *testing.T) { testKubectlWithAnotherManager(t, c) })
	t.Run("the warning about kubectl matches the apply after another manager's edit", func(t *testing.T) { testKubectlWithEditedFields(t, c) })
	t.Run("manifests that cannot be compared", func(t *testing.T) { testUncomparedManifests(t, c) })
}

// testBatch upgrades each seed's object as it is. If a problem was predicted, it upgrades a twin after the remedies.
func testBatch(t *testing.T, c *predictionCluster, by deployer, seeds []int, results *tally) {
	var trials, twins []*trial
	for _, seed := range seeds {
		trials = append(trials, newTrial(t, c, by, seed, "seed"))
	}
	predictTrials(t, trials)
	for n, tr := range trials {
		tr.compareWithUpgrade(t, results)
		if len(tr.items) > 0 {
			twins = append(twins, newTrial(t, c, by, seeds[n], "remedied"))
		}
	}
	// A switch to Server-Side Apply can reveal further problems, so the advice is to check again.
	for round, pending := 0, slices.Clone(twins); len(pending) > 0; round++ {
		NewWithT(t).Expect(round).To(BeNumerically("<", 5), "the remedies do not end the problems: %s", pending[0])
		predictTrials(t, pending)
		pending = slices.DeleteFunc(pending, func(tr *trial) bool { return !tr.followRemedies(t) })
	}
	for _, tr := range twins {
		tr.checkRemediedUpgrade(t)
		results.count("remedied upgrades")
	}
}

func newTrial(t *testing.T, c *predictionCluster, by deployer, seed int, prefix string) *trial {
	g, ctx, random := NewWithT(t), t.Context(), rand.New(rand.NewPCG(1, uint64(seed)))
	shape, name := randomShapes[seed%len(randomShapes)], fmt.Sprint(prefix, "-", seed)
	d, err := c.install(ctx, by, randomManifest(random, shapeFor(shape, by.bornClientSide), name))
	g.Expect(err).NotTo(HaveOccurred())
	for range random.IntN(3) {
		editor := []string{"kubectl-edit", "controller", "applier"}[random.IntN(3)]
		if err := d.edit(ctx, editor, randomManifest(random, shapeFor(shape, false), name)); !apierrors.IsInvalid(err) { // invalid with two probe handlers
			g.Expect(err).NotTo(HaveOccurred())
		}
	}
	if by == fluxHelm && random.IntN(4) > 0 {
		if err := d.correctDrift(ctx); !apierrors.IsInvalid(err) {
			g.Expect(err).NotTo(HaveOccurred())
		}
	}
	tr := &trial{deployed: d, previous: d.manifest}
	d.manifest = randomManifest(random, shapeFor(shape, by.upgradesClientSide()), name)
	tr.before, err = d.read(ctx)
	g.Expect(err).NotTo(HaveOccurred())
	return tr
}

func predictTrials(t *testing.T, trials []*trial) {
	g, inputs, byName := NewWithT(t), map[string]string{}, map[string]*trial{}
	for _, tr := range trials {
		inputs[tr.conflictsCommand()] += tr.text()
		byName[tr.manifest.GetName()], tr.items, tr.notes, tr.rejection = tr, nil, nil, ""
	}
	for command, input := range inputs {
		r := trials[0].cluster.run(t.Context(), command+" --output=json", input)
		var list struct {
			Items, Notes []predictedField
			NotCompared  []struct{ Name, Message string }
		}
		g.Expect(json.Unmarshal([]byte(r.stdout), &list)).To(Succeed(), r.stderr)
		g.Expect(r.code).To(Equal(max(min(len(list.Items), 1), 2*min(len(list.NotCompared), 1))), r.stderr)
		g.Expect(r.stdout+r.stderr).NotTo(ContainSubstring("YWJ"), "the values of Secrets must be hidden")
		for _, item := range list.Items {
			byName[item.Name].items = append(byName[item.Name].items, item)
		}
		for _, note := range list.Notes {
			byName[note.Name].notes = append(byName[note.Name].notes, note)
		}
		for _, object := range list.NotCompared {
			byName[object.Name].rejection = object.Message
		}
	}
}

func (tr *trial) String() string {
	before, _ := tr.before.MarshalJSON()
	return fmt.Sprintf("%s\nprevious: %v\nlive: %snext: %v\nitems: %+v\nerror: %s",
		tr.manifest.GetName(), tr.previous.Object, before, tr.manifest.Object, tr.items, tr.rejection)
}

func isAtOrInside(field, part string) bool {
	rest, found := strings.CutPrefix(field, part)
	return found && (rest == "" || rest[0] == '.' || rest[0] == '[')
}

func lists(predictions []predictedField, effect, field string) bool {
	return slices.ContainsFunc(predictions, func(p predictedField) bool { return p.Effect == effect && isAtOrInside(field, p.Field) })
}

// isAnnounced reports whether a note warns that a client-side upgrade may delete a field, which only Helm's record shows.
func (tr *trial) isAnnounced(field string) bool {
	return tr.upgradesClientSide() &&
		slices.ContainsFunc(tr.notes, func(p predictedField) bool { return p.Estimate && isAtOrInside(field, p.Field) })
}

// isInvisible reports whether a loss is among the changes that no check can see, which the manual lists: only the
// previous manifest of a client-side upgrade repeats a variable, because another manager has merged the entries since.
func (tr *trial) isInvisible(field string) bool {
	isRepeated := func(object *unstructured.Unstructured) bool {
		variables := variablesOf(object)
		return slices.ContainsFunc(variables[slices.IndexFunc(variables, isK)+1:], isK)
	}
	return tr.upgradesClientSide() && isAtOrInside(field, variableK) && isRepeated(tr.previous) && !isRepeated(tr.before)
}

// effects returns the effects that the upgrade has had on the fields of other managers and on the replica count.
func (tr *trial) effects(after *unstructured.Unstructured) map[string]string {
	defaulted := []string{"scheme", "path", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold"}
	effects, entries := map[string]string{}, managedfields.Recorded(tr.before)
	own := entries.Filter(func(e managedfields.Entry) bool { return e.Name == tr.manager }).AllFields()
	for path := range entries.Filter(func(e managedfields.Entry) bool { return e.Name != tr.manager }).AllFields().Leaves().All() {
		old, name := ownership.ValueAt(tr.before.Object, path), strings.TrimPrefix(path[len(path)-1].String(), ".")
		if _, isMap := old.(map[string]any); isMap && name != "selector" || slices.Contains(defaulted, name) {
			continue
		}
		if path[0].String() == ".stringData" {
			if stored := (fieldpath.Path{fieldpath.FieldNameElement("data"), path[1]}); ownership.ValueAt(tr.before.Object, stored) != ownership.ValueAt(after.Object, stored) {
				effects[path.String()] = "Overwritten"
			}
			continue
		}
		switch isDropped := hasField(tr.previous, path) && !hasField(tr.manifest, path); {
		case !reflect.DeepEqual(old, ownership.ValueAt(after.Object, path)):
			if !ownership.IsKey(path) {
				effects[path.String()] = "Overwritten"
			}
		case isDropped && own.Has(path) && name != "replicas":
			effects[path.String()] = "Stays"
		case isDropped:
			effects[path.String()] = "NotInManifest"
		}
	}
	tr.addOwnEffects(effects, after)
	replicas := fieldpath.MakePathOrDie("spec", "replicas")
	if ownership.ValueAt(tr.manifest.Object, replicas) == nil && ownership.ValueAt(tr.before.Object, replicas) != ownership.ValueAt(after.Object, replicas) {
		effects[replicas.String()] = "ReplicasReset"
	}
	return effects
}

// hasField reports whether a manifest sets a field of the stored object.
func hasField(manifest *unstructured.Unstructured, path fieldpath.Path) bool {
	isText := len(path) == 2 && path[0].String() == ".data" &&
		ownership.ValueAt(manifest.Object, fieldpath.Path{fieldpath.FieldNameElement("stringData"), path[1]}) != nil
	return isText || ownership.ValueAt(manifest.Object, path) != nil
}

// addOwnEffects adds the effects that need no other manager: a dropped field that stays after a drift correction or in a
// Secret's data, and a variable that does not get the manifest's value.
func (tr *trial) addOwnEffects(effects map[string]string, after *unstructured.Unstructured) {
	candidates := managedfields.Recorded(tr.before).Filter(func(e managedfields.Entry) bool {
		return e.Name == fluxHelm.manager && e.Operation == metav1.ManagedFieldsOperationUpdate
	}).AllFields().Union(fieldpath.NewSet())
	texts, _, _ := unstructured.NestedMap(tr.previous.Object, "stringData")
	for key := range texts {
		if !managedfields.Recorded(tr.before).OtherFields(managedfields.Applier(tr.manager)).Has(fieldpath.MakePathOrDie("stringData", key)) {
			candidates.Insert(fieldpath.MakePathOrDie("data", key))
		}
	}
	for path := range candidates.Leaves().All() {
		if field := path.String(); effects[field] == "" && field != ".spec.replicas" && hasField(tr.previous, path) && !hasField(tr.manifest, path) && hasField(after, path) {
			effects[field] = "Stays"
		}
	}
	if desired := lastK(variablesOf(tr.manifest))["value"]; desired != nil && desired != lastK(variablesOf(after))["value"] {
		effects[variableK] = "Overwritten"
	}
}

const variableK = `.spec.template.spec.containers[name="c"].env[name="K"]`

var containerPath = fieldpath.MakePathOrDie("spec", "template", "spec", "containers", 0)

func variablesOf(object *unstructured.Unstructured) []any {
	container, _ := ownership.ValueAt(object.Object, containerPath).(map[string]any)
	variables, _ := container["env"].([]any)
	return variables
}

func isK(variable any) bool { return variable.(map[string]any)["name"] == "K" }

// lastK returns the entry of the variable K that takes effect.
func lastK(variables []any) map[string]any {
	for _, variable := range slices.Backward(variables) {
		if isK(variable) {
			return variable.(map[string]any)
		}
	}
	return nil
}

// dropRepetition keeps one entry of the variable K in the manifest, as Server-Side Apply requires.
func (tr *trial) dropRepetition() {
	variables := variablesOf(tr.manifest)
	if last := lastK(variables); last != nil {
		ownership.ValueAt(tr.manifest.Object, containerPath).(map[string]any)["env"] = append(slices.DeleteFunc(variables, isK), last)
	}
}

func (tr *trial) compareWithUpgrade(t *testing.T, results *tally) {
	alarm := func(isEstimate bool, problem string) {
		if results.count(falseAlarm); isEstimate {
			results.count("false alarms in announced estimates")
		} else {
			t.Errorf("false alarm: %s: %s", problem, tr)
		}
	}
	miss := func(problem string) {
		results.count(falseAllClear)
		t.Errorf("false all-clear: %s: %s", problem, tr)
	}
	fails := slices.IndexFunc(tr.items, func(p predictedField) bool { return p.Effect == "Fails" })
	if err := tr.upgrade(t.Context()); err != nil {
		if results.count("Fails"); fails < 0 && tr.rejection == "" {
			miss(err.Error())
		}
		if status := (*apierrors.StatusError)(nil); errors.As(err, &status) && apierrors.IsConflict(status) {
			for _, cause := range status.ErrStatus.Details.Causes {
				if !lists(tr.items, "Fails", cause.Field) {
					miss("conflict on " + cause.Field)
				}
			}
		}
		return
	} else if fails >= 0 || tr.rejection != "" {
		alarm(fails >= 0 && tr.items[fails].Estimate, "the upgrade passed")
		return
	}
	after, err := tr.read(t.Context())
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	effects := tr.effects(after)
	for field, effect := range effects {
		switch results.count(effect); {
		case lists(tr.items, effect, field), effect == "NotInManifest" && (lists(tr.notes, effect, field) || lists(tr.items, "Stays", field)):
		case tr.isAnnounced(field):
			results.count("announced only by a note on an estimate")
		case tr.isInvisible(field):
			results.count("changes that no check can see")
		default:
			miss(effect + " " + field)
		}
	}
	for _, item := range tr.items {
		isReal := false
		for field, effect := range effects {
			isReal = isReal || effect == item.Effect && isAtOrInside(field, item.Field)
		}
		if !isReal {
			alarm(item.Estimate, item.Effect+" "+item.Field)
		}
	}
}

// followRemedies follows the first resolution of each problem, and reports whether there was any.
func (tr *trial) followRemedies(t *testing.T) (followed bool) {
	for _, item := range tr.items {
		if item.Effect == "Stays" && slices.Contains(tr.kept, item.Field) {
			continue // the field was left to its other owner on purpose
		}
		resolution := item.Resolutions[0]
		if resolution.ManifestEdit == "" && len(resolution.Commands) == 0 && !resolution.ServerSide {
			resolution = item.Resolutions[1] // the first one needs a person's judgement
		}
		for _, command := range resolution.Commands {
			if r := tr.cluster.run(t.Context(), command, "y\n"); r.code != 0 {
				t.Errorf("%s: %s: %s", command, r.stderr, tr)
			}
		}
		tr.editManifest(resolution.ManifestEdit, item)
		if resolution.Outcome == "KeepLive" {
			tr.kept = append(tr.kept, item.Field)
		} else {
			tr.givenUp = append(tr.givenUp, item.Field)
		}
		if resolution.ServerSide {
			tr.dropRepetition()
		}
		tr.switches, followed = tr.switches || resolution.ServerSide, true
	}
	return followed
}

// editManifest makes the edit that a resolution asks for. A Secret's key is edited in stringData if the manifest uses that.
func (tr *trial) editManifest(edit string, item predictedField) {
	live, field := tr.before.DeepCopy().Object, item.Field
	if key, isText := strings.CutPrefix(field, ".stringData."); isText && edit == "SetLiveValue" {
		setField(tr.manifest.Object, nil, field)
		_ = unstructured.SetNestedField(tr.manifest.Object, live["data"].(map[string]any)[key], "data", key) // data is a map or absent
		return
	}
	if tr.manifest.Object["stringData"] != nil {
		data, _, _ := unstructured.NestedStringMap(live, "data")
		texts := map[string]any{}
		for key, encoded := range data {
			text, _ := base64.StdEncoding.DecodeString(encoded) // the API server has encoded it
			texts[key] = string(text)
		}
		live["stringData"], field = texts, strings.Replace(field, ".data.", ".stringData.", 1)
	}
	switch edit {
	case "RemoveField":
		setField(tr.manifest.Object, nil, cmp.Or(item.Excludes, field))
		if container, _ := ownership.ValueAt(tr.manifest.Object, containerPath).(map[string]any); ownership.IsEmpty(container["readinessProbe"]) {
			delete(container, "readinessProbe")
		}
	case "SetLiveValue":
		setField(tr.manifest.Object, live, field)
	}
}

// setField copies a field from source to content, or removes it if source is nil. It returns the changed content.
func setField(content, source any, field string) any {
	if field == "" || content == nil {
		return source
	}
	if items, isList := content.([]any); isList {
		keys, rest, _ := strings.Cut(field, "]")
		matches := func(item any) bool {
			fields := item.(map[string]any)
			return keys == fmt.Sprintf("[name=%q", fields["name"]) || strings.HasPrefix(keys, fmt.Sprintf("[port=%v,", fields["port"]))
		}
		var from any
		if others, _ := source.([]any); slices.ContainsFunc(others, matches) {
			from = others[slices.IndexFunc(others, matches)]
		}
		n := slices.IndexFunc(items, matches)
		if n < 0 {
			return append(items, from)
		}
		items[n] = setField(items[n], from, rest)
		return slices.DeleteFunc(items, func(item any) bool { return item == nil })
	}
	fields := content.(map[string]any)
	others, _ := source.(map[string]any)
	name := field[1:]
	if end := strings.IndexAny(name, ".["); end >= 0 && fields[name] == nil && others[name] == nil {
		name = name[:end]
	}
	if fields[name] = setField(fields[name], others[name], field[1+len(name):]); fields[name] == nil {
		delete(fields, name)
	}
	return fields
}

func (tr *trial) checkRemediedUpgrade(t *testing.T) {
	if err := tr.upgrade(t.Context()); err != nil {
		t.Errorf("the upgrade fails after the remedies: %v: %s", err, tr)
		return
	}
	after, err := tr.read(t.Context())
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for field, effect := range tr.effects(after) {
		isGivenUp := slices.ContainsFunc(tr.givenUp, func(part string) bool { return isAtOrInside(field, part) })
		if (effect == "Overwritten" || effect == "ReplicasReset") && !isGivenUp && !tr.isAnnounced(field) && !tr.isInvisible(field) {
			t.Errorf("%s was lost after the remedies, without a warning: %s", field, tr)
		}
	}
}
