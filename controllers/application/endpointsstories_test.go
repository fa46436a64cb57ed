package application

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
)

// The program of an Application listens on the port in its arguments, whatever its pod declares. The pod annotation "proxy"
// stands for an injected proxy, whose port the Deployment does not declare.
const (
	firstRelease = `image: "web:1", replicas: 2, port: 80, args: ["80"], servicePort: 80, servicePortName: web, expose: ClusterIP,
		serviceAnnotations: {timeout: "30"}, serviceLabels: {release: first}`
	secondRelease = `image: "web:2", serviceLabels: {release: second}`

	unnamed     = `portName: ""`
	onPort81    = `port: 81, args: ["81"]`
	behindProxy = `podAnnotations: {proxy: "4180"}, service: {spec: {ports: [{port: 80, targetPort: 4180}]}}`

	invalidDeployment = `tolerations: [{operator: Equal}]`
	deniedService     = `expose: LoadBalancer`
	unbuildable       = `deployment: {spec: {unknown: 1}}`
)

// portChange has the fields in which the two releases differ.
type portChange struct{ name, before, after string }

var portChanges = []portChange{
	{name: "same port"},
	{name: "new number", after: onPort81},
	{name: "new name", after: `portName: http`},
	{name: "new name and number", after: `portName: http, ` + onPort81},
	{name: "new unnamed number", before: unnamed, after: unnamed + ", " + onPort81},
	{
		name:   "new selector",
		before: `podLabels: {track: old}, service: {spec: {selector: {app: web, track: old}}}`,
		after:  `podLabels: {track: new}, service: {spec: {selector: {app: web, track: new}}}`,
	},
	{name: "old port stays declared", before: unnamed, after: unnamed + ", " + onPort81 + `, additionalPorts: [{name: old, port: 80}]`},
	{name: "proxy added", after: behindProxy},
	{name: "proxy moved", before: behindProxy, after: strings.ReplaceAll(behindProxy, "4180", "4181")},
	{name: "proxy removed", before: behindProxy},
	{name: "proxy bypassed", before: behindProxy, after: `podAnnotations: {proxy: "4180"}`},
	{name: "maintenance ended", before: `service: {spec: {selector: {app: maintenance}}}`},
}

// fate decides whether the second release reaches the children.
type fate struct {
	name string
	// prepare precedes the release, and mistake is a part of its spec.
	prepare func(*endpointsCluster)
	mistake string
}

var fates = []fate{
	{name: "released", prepare: doNothing},
	{name: "Deployment in conflict", prepare: scaleDeployment},
	{name: "Service in conflict", prepare: annotateService},
	{name: "Deployment rejected", prepare: doNothing, mistake: invalidDeployment},
	{name: "Deployment rejected during a rollout", prepare: restartPods, mistake: invalidDeployment},
	{name: "Service rejected", prepare: doNothing, mistake: deniedService},
	{name: "Service rejected during a rollout", prepare: restartPods, mistake: deniedService},
	{name: "unbuildable", prepare: doNothing, mistake: unbuildable},
}

// secondEvent follows the second release, before a new pod is available.
type secondEvent struct {
	name   string
	happen func(*endpointsCluster)
}

func secondEvents(change portChange) []secondEvent {
	const thirdPort = `portName: third, port: 82, args: ["82"]`
	return []secondEvent{
		{"no second event", doNothing},
		{"hotfix of an annotation", annotateService},
		{"hotfix of the selector", redirectService},
		{"hotfix of the image", editPods(func(pod *corev1.PodTemplateSpec) { pod.Spec.Containers[0].Image = "web:fix" })},
		{"hotfix of the ports", editPods(func(pod *corev1.PodTemplateSpec) {
			pod.Spec.Containers[0].Ports[0].ContainerPort = 90
			pod.Spec.Containers[0].Args = []string{"90"}
		})},
		{"hotfixes of both children", func(c *endpointsCluster) {
			annotateService(c)
			scaleDeployment(c)
		}},
		{"rollout restart", restartPods},
		{"rollout undo", undoRollout},
		{"reverted spec", func(c *endpointsCluster) { c.apply(firstRelease, change.before) }},
		{"rejected spec", func(c *endpointsCluster) { c.amend(invalidDeployment) }},
		{"unbuildable spec", func(c *endpointsCluster) { c.amend(unbuildable) }},
		{"third port", func(c *endpointsCluster) { c.amend(thirdPort) }},
		{"rejected third port", func(c *endpointsCluster) { c.amend(thirdPort, invalidDeployment) }},
		{"pause", func(c *endpointsCluster) { c.amend("paused: true") }},
	}
}

func doNothing(*endpointsCluster) {}

// scaleDeployment lowers the count, which blocks the Deployment.
func scaleDeployment(c *endpointsCluster) {
	deployment := c.deployment()
	deployment.Spec.Replicas = new(int32(1))
	c.update(deployment)
}

func annotateService(c *endpointsCluster) {
	service := c.service()
	service.Annotations["timeout"] = "60"
	c.update(service)
}

func redirectService(c *endpointsCluster) {
	service := c.service()
	service.Spec.Selector = map[string]string{"role": "standby"}
	c.update(service)
}

func editPods(edit func(*corev1.PodTemplateSpec)) func(*endpointsCluster) {
	return func(c *endpointsCluster) {
		deployment := c.deployment()
		edit(&deployment.Spec.Template)
		c.update(deployment)
	}
}

var restartPods = editPods(func(pod *corev1.PodTemplateSpec) {
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, "kubectl.kubernetes.io/restartedAt", "2026-01-01T00:00:00Z")
})

func undoRollout(c *endpointsCluster) {
	if len(c.previous.Spec.Containers) > 0 {
		editPods(c.previous.DeepCopyInto)(c)
	}
}

// The operator runs throughout, restarts after the second event, or is down from then until the rollout has ended.
const (
	operatorRuns     = "operator runs"
	operatorRestarts = "operator restarts"
	operatorIsDown   = "operator is down"
)

type endpointsStory struct {
	change   portChange
	fate     fate
	event    secondEvent
	operator string
	policy   string
}

func endpointsStories() (stories []endpointsStory) {
	for _, change := range portChanges {
		for _, fate := range fates {
			events := secondEvents(change)
			if fate.mistake != "" {
				events = events[:2]
			}
			for _, event := range events {
				for _, operator := range []string{operatorRuns, operatorRestarts, operatorIsDown} {
					stories = append(stories, endpointsStory{change, fate, event, operator, "Abort"})
				}
				if fate.name == "released" {
					stories = append(stories, endpointsStory{change, fate, event, operatorRuns, "Yield"})
				}
			}
		}
	}
	return stories
}

func (s endpointsStory) parts() []string {
	return []string{s.change.name, s.fate.name, s.event.name, s.operator, s.policy}
}

// has reports whether one of the names is a part of the story.
func (s endpointsStory) has(names ...string) bool {
	return sets.New(s.parts()...).HasAny(names...)
}

// play tells the story in a cluster that runs the first release.
func (s endpointsStory) play(c *endpointsCluster) {
	s.fate.prepare(c)
	c.apply(firstRelease, secondRelease, s.change.after, s.fate.mistake, "conflictPolicy: "+s.policy)
	s.event.happen(c)

	if s.operator == operatorRestarts {
		c.restartOperator()
	}
	c.isOperatorDown = s.operator == operatorIsDown
	c.finishRollout()
	if c.isOperatorDown {
		c.restartOperator()
	}

	// Let each retry happen, and each rollout that had to wait.
	c.wait(c.r.Backoff.Max)
	c.runOperator()
	c.finishRollout()
}
