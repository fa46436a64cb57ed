package workload

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	applicationv1alpha1ac "mycompany.io/application-operator/applyconfigs/application/v1alpha1"
)

// releases is the number of revisions that fills status.history.
const releases = 10

// The statuses that Kubernetes' controllers write for three healthy pods. No controller writes to a Service of the type ClusterIP.
const (
	deploymentStatus = `
metadata: {annotations: {deployment.kubernetes.io/revision: "$REVISION"}}
status:
  observedGeneration: $GENERATION
  replicas: 3
  updatedReplicas: 3
  readyReplicas: 3
  availableReplicas: 3
  terminatingReplicas: 0
  conditions:
  - {type: Available, status: "True", reason: MinimumReplicasAvailable, lastTransitionTime: $NOW, lastUpdateTime: $NOW,
     message: Deployment has minimum availability.}
  - {type: Progressing, status: "True", reason: NewReplicaSetAvailable, lastTransitionTime: $NOW, lastUpdateTime: $NOW,
     message: ReplicaSet "$NAME-6d4cf56db6" has successfully progressed.}`
	autoscalerStatus = `
status:
  currentReplicas: 3
  desiredReplicas: 3
  lastScaleTime: $NOW
  currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageUtilization: 62, averageValue: 31m}}}]
  conditions:
  - {type: AbleToScale, status: "True", reason: ReadyForNewScale, lastTransitionTime: $NOW, message: recommended size matches current size}
  - {type: ScalingActive, status: "True", reason: ValidMetricFound, lastTransitionTime: $NOW,
     message: the HPA was able to successfully calculate a replica count from cpu resource utilization (percentage of request)}
  - {type: ScalingLimited, status: "False", reason: DesiredWithinRange, lastTransitionTime: $NOW,
     message: the desired count is within the acceptable range}`
	budgetStatus = `
status:
  observedGeneration: 1
  currentHealthy: 3
  desiredHealthy: 2
  disruptionsAllowed: 1
  expectedPods: 3
  conditions: [{type: DisruptionAllowed, status: "True", reason: SufficientPods, lastTransitionTime: $NOW, observedGeneration: 1, message: ""}]`
)

// AddReleases gives a typical Application and its children the statuses and managedFields that they have after ten releases.
// The operator must be stopped, because it reads the history only when it starts. It then completes the Application's status.
func AddReleases(ctx context.Context, c client.Client, key client.ObjectKey) error {
	const controllers = client.FieldOwner("kube-controller-manager")
	named := metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}
	now := metav1.Now()

	// The autoscaler has changed the count.
	deployment := &appsv1.Deployment{ObjectMeta: named}
	scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: 3}}
	if err := c.SubResource("scale").Update(ctx, deployment, client.WithSubResourceBody(scale), controllers); err != nil {
		return err
	}
	if err := c.Get(ctx, key, deployment); err != nil {
		return err
	}

	values := strings.NewReplacer("$NAME", key.Name, "$NOW", strconv.Quote(now.UTC().Format(time.RFC3339)),
		"$REVISION", fmt.Sprint(releases), "$GENERATION", fmt.Sprint(deployment.Generation))
	for child, status := range map[client.Object]string{
		deployment: deploymentStatus,
		&autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: named}: autoscalerStatus,
		&policyv1.PodDisruptionBudget{ObjectMeta: named}:          budgetStatus,
	} {
		patch, err := yaml.YAMLToJSON([]byte(values.Replace(status)))
		if err != nil {
			return err
		}
		if err := c.Status().Patch(ctx, child, client.RawPatch(types.MergePatchType, patch), controllers); err != nil {
			return err
		}
	}

	status := applicationv1alpha1ac.ApplicationStatus()
	for number := int64(1); number <= releases; number++ {
		image := fmt.Sprintf("%s.%d", deployment.Spec.Template.Spec.Containers[0].Image, number)
		status.WithHistory(applicationv1alpha1ac.Revision().WithNumber(number).WithGeneration(1).WithImage(image).WithTime(now))
	}
	app := applicationv1alpha1ac.Application(key.Name, key.Namespace).WithStatus(status)
	return c.Status().Apply(ctx, app, client.FieldOwner(v1alpha1.FieldManagerStatus))
}

// CheckReleases returns an error unless an Application is running, and has the history of [AddReleases].
func CheckReleases(ctx context.Context, c client.Client, key client.ObjectKey) error {
	app := &v1alpha1.Application{}
	if err := c.Get(ctx, key, app); err != nil {
		return err
	}
	if app.Status.Phase != v1alpha1.PhaseRunning || len(app.Status.History) != releases {
		return fmt.Errorf("%s is %s with %d revisions: %s", key, app.Status.Phase, len(app.Status.History), app.Status.Message)
	}
	return nil
}
