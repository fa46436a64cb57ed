package desired

import (
	"encoding/json"
	"fmt"

	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
)

// shortConfigurations has the Deployment's short fields in the types that the With methods take. It is decoded from the
// normalized copies, so each tag is the field's name in the spec, and an unset field is nil.
type shortConfigurations struct {
	Env             []*corev1ac.EnvVarApplyConfiguration             `json:"env"`
	EnvFrom         []*corev1ac.EnvFromSourceApplyConfiguration      `json:"envFrom"`
	Resources       *corev1ac.ResourceRequirementsApplyConfiguration `json:"resources"`
	LivenessProbe   *corev1ac.ProbeApplyConfiguration                `json:"livenessProbe"`
	ReadinessProbe  *corev1ac.ProbeApplyConfiguration                `json:"readinessProbe"`
	StartupProbe    *corev1ac.ProbeApplyConfiguration                `json:"startupProbe"`
	Lifecycle       *corev1ac.LifecycleApplyConfiguration            `json:"lifecycle"`
	SecurityContext *corev1ac.SecurityContextApplyConfiguration      `json:"securityContext"`
	VolumeMounts    []*corev1ac.VolumeMountApplyConfiguration        `json:"volumeMounts"`

	InitContainers            []*corev1ac.ContainerApplyConfiguration                `json:"initContainers"`
	Volumes                   []*corev1ac.VolumeApplyConfiguration                   `json:"volumes"`
	ImagePullSecrets          []*corev1ac.LocalObjectReferenceApplyConfiguration     `json:"imagePullSecrets"`
	PodSecurityContext        *corev1ac.PodSecurityContextApplyConfiguration         `json:"podSecurityContext"`
	Tolerations               []*corev1ac.TolerationApplyConfiguration               `json:"tolerations"`
	Affinity                  *corev1ac.AffinityApplyConfiguration                   `json:"affinity"`
	TopologySpreadConstraints []*corev1ac.TopologySpreadConstraintApplyConfiguration `json:"topologySpreadConstraints"`

	NodeSelector                  map[string]string `json:"nodeSelector"`
	PodLabels                     map[string]string `json:"podLabels"`
	PodAnnotations                map[string]string `json:"podAnnotations"`
	ServiceAccountName            *string           `json:"serviceAccountName"`
	AutomountServiceAccountToken  *bool             `json:"automountServiceAccountToken"`
	TerminationGracePeriodSeconds *int64            `json:"terminationGracePeriodSeconds"`
	PriorityClassName             *string           `json:"priorityClassName"`

	Strategy                *appsv1ac.DeploymentStrategyApplyConfiguration `json:"strategy"`
	MinReadySeconds         *int32                                         `json:"minReadySeconds"`
	RevisionHistoryLimit    *int32                                         `json:"revisionHistoryLimit"`
	ProgressDeadlineSeconds *int32                                         `json:"progressDeadlineSeconds"`
}

// convert turns an API object into its apply configuration through JSON. The omitempty tags drop the unset fields, and
// quantities get the canonical form that the API server stores: 1000m becomes 1.
func convert[To any](from any) (*To, error) {
	raw, err := json.Marshal(from)
	if err != nil {
		return nil, fmt.Errorf("marshalling %T: %w", from, err)
	}
	to := new(To)
	if err := json.Unmarshal(raw, to); err != nil {
		return nil, fmt.Errorf("unmarshalling %T: %w", to, err)
	}
	return to, nil
}
