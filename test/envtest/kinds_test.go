package envtest

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const namespace = "default"

// values are the two optional fields that the scenarios vary. The managers compete for the first. An empty value omits the field.
type values struct{ first, second string }

// kind adapts the scenarios to one kind.
type kind struct {
	gvk schema.GroupVersionKind
	// desired returns the operator's configuration. read returns the values of a live object.
	desired func(name string, v values) runtime.ApplyConfiguration
	read    func(live client.Object) values
	// rival returns the other manager's configuration, with only the first field.
	rival func(name, first string) runtime.ApplyConfiguration
	// status returns a configuration with only statusField. It is nil for a kind without a status.
	status func(name string) runtime.ApplyConfiguration

	// fixedFields are in every desired configuration.
	fixedFields                          []string
	firstField, secondField, statusField string

	// atomicDefaults is set if the API server adds defaults inside an atomic list. Only a request can prove a no-op then.
	atomicDefaults bool
	// rivalVersion is the other manager's API version, if it differs. Only a request can find a conflict then.
	rivalVersion string
}

var kinds = []kind{deployment, service, configMap, secret, statefulSet, router, widget}

// identity returns an object with only its kind and name.
func (k kind) identity(name string) *unstructured.Unstructured {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(k.gvk)
	object.SetNamespace(namespace)
	object.SetName(name)
	return object
}

var deployment = kind{
	gvk: appsv1.SchemeGroupVersion.WithKind("Deployment"),
	desired: func(name string, v values) runtime.ApplyConfiguration {
		return appsv1ac.Deployment(name, namespace).WithSpec(appsv1ac.DeploymentSpec().WithSelector(selector()).WithTemplate(podTemplate(v)))
	},
	read: func(live client.Object) values { return podValues(&live.(*appsv1.Deployment).Spec.Template.Spec) },
	rival: func(name, first string) runtime.ApplyConfiguration {
		return appsv1ac.Deployment(name, namespace).WithSpec(appsv1ac.DeploymentSpec().WithTemplate(rivalPodTemplate(first)))
	},
	status: func(name string) runtime.ApplyConfiguration {
		return appsv1ac.Deployment(name, namespace).WithStatus(appsv1ac.DeploymentStatus().WithReplicas(1))
	},
	fixedFields: workloadFields,
	firstField:  ".spec.template.spec.priorityClassName",
	secondField: container + ".workingDir",
	statusField: ".status.replicas",
}

var statefulSet = kind{
	gvk: appsv1.SchemeGroupVersion.WithKind("StatefulSet"),
	desired: func(name string, v values) runtime.ApplyConfiguration {
		size := corev1ac.VolumeResourceRequirements().WithRequests(corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")})
		claim := new(corev1ac.PersistentVolumeClaimApplyConfiguration).WithName("data").
			WithSpec(corev1ac.PersistentVolumeClaimSpec().WithAccessModes(corev1.ReadWriteOnce).WithResources(size))
		return appsv1ac.StatefulSet(name, namespace).
			WithSpec(appsv1ac.StatefulSetSpec().WithSelector(selector()).WithTemplate(podTemplate(v)).WithVolumeClaimTemplates(claim))
	},
	read: func(live client.Object) values { return podValues(&live.(*appsv1.StatefulSet).Spec.Template.Spec) },
	rival: func(name, first string) runtime.ApplyConfiguration {
		return appsv1ac.StatefulSet(name, namespace).WithSpec(appsv1ac.StatefulSetSpec().WithTemplate(rivalPodTemplate(first)))
	},
	status: func(name string) runtime.ApplyConfiguration {
		return appsv1ac.StatefulSet(name, namespace).WithStatus(appsv1ac.StatefulSetStatus().WithReplicas(1))
	},
	fixedFields:    append([]string{".spec.volumeClaimTemplates"}, workloadFields...),
	firstField:     ".spec.template.spec.priorityClassName",
	secondField:    container + ".workingDir",
	statusField:    ".status.replicas",
	atomicDefaults: true,
}

const container = `.spec.template.spec.containers[name="app"]`

var workloadFields = []string{".spec.selector", ".spec.template.metadata.labels.app", container, container + ".name", container + ".image"}

func selector() *metav1ac.LabelSelectorApplyConfiguration {
	return metav1ac.LabelSelector().WithMatchLabels(map[string]string{"app": "web"})
}

func podTemplate(v values) *corev1ac.PodTemplateSpecApplyConfiguration {
	app := corev1ac.Container().WithName("app").WithImage("web:1")
	app.WorkingDir = optional(v.second)
	pod := corev1ac.PodSpec().WithContainers(app)
	pod.PriorityClassName = optional(v.first)
	return corev1ac.PodTemplateSpec().WithLabels(selector().MatchLabels).WithSpec(pod)
}

func rivalPodTemplate(first string) *corev1ac.PodTemplateSpecApplyConfiguration {
	return corev1ac.PodTemplateSpec().WithSpec(corev1ac.PodSpec().WithPriorityClassName(first))
}

func podValues(pod *corev1.PodSpec) values {
	return values{pod.PriorityClassName, pod.Containers[0].WorkingDir}
}

const port = `.spec.ports[port=80,protocol="TCP"]`

var service = kind{
	gvk: corev1.SchemeGroupVersion.WithKind("Service"),
	desired: func(name string, v values) runtime.ApplyConfiguration {
		http := corev1ac.ServicePort().WithPort(80)
		http.AppProtocol = optional(v.second)
		return corev1ac.Service(name, namespace).
			WithSpec(corev1ac.ServiceSpec().WithType(corev1.ServiceTypeLoadBalancer).WithPorts(http).WithSelector(values{first: v.first}.asMap()))
	},
	read: func(live client.Object) values {
		spec := live.(*corev1.Service).Spec
		return values{spec.Selector["first"], ptr.Deref(spec.Ports[0].AppProtocol, "")}
	},
	rival: func(name, first string) runtime.ApplyConfiguration {
		return corev1ac.Service(name, namespace).WithSpec(corev1ac.ServiceSpec().WithSelector(values{first: first}.asMap()))
	},
	status: func(name string) runtime.ApplyConfiguration {
		balancer := corev1ac.LoadBalancerStatus().WithIngress(corev1ac.LoadBalancerIngress().WithHostname("lb.example.com"))
		return corev1ac.Service(name, namespace).WithStatus(corev1ac.ServiceStatus().WithLoadBalancer(balancer))
	},
	fixedFields: []string{".spec.type", port, port + ".port"},
	firstField:  ".spec.selector",
	secondField: port + ".appProtocol",
	statusField: ".status.loadBalancer.ingress",
}

var configMap = kind{
	gvk: corev1.SchemeGroupVersion.WithKind("ConfigMap"),
	desired: func(name string, v values) runtime.ApplyConfiguration {
		return corev1ac.ConfigMap(name, namespace).WithData(v.asMap())
	},
	read: func(live client.Object) values {
		data := live.(*corev1.ConfigMap).Data
		return values{data["first"], data["second"]}
	},
	rival: func(name, first string) runtime.ApplyConfiguration {
		return corev1ac.ConfigMap(name, namespace).WithData(values{first: first}.asMap())
	},
	firstField:  ".data.first",
	secondField: ".data.second",
}

// The operator writes stringData, and must own the keys of data, where the API server stores them.
var secret = kind{
	gvk: corev1.SchemeGroupVersion.WithKind("Secret"),
	desired: func(name string, v values) runtime.ApplyConfiguration {
		return corev1ac.Secret(name, namespace).WithStringData(v.asMap())
	},
	read: func(live client.Object) values {
		data := live.(*corev1.Secret).Data
		return values{string(data["first"]), string(data["second"])}
	},
	rival: func(name, first string) runtime.ApplyConfiguration {
		return corev1ac.Secret(name, namespace).WithData(map[string][]byte{"first": []byte(first)})
	},
	firstField:  ".data.first",
	secondField: ".data.second",
}

var router = kind{
	gvk: schema.GroupVersionKind{Group: "example.com", Version: "v1", Kind: "Router"},
	desired: func(name string, v values) runtime.ApplyConfiguration {
		return custom("v1", "Router", name).withSpec(customSpec{First: v.first, Second: v.second, Routes: []route{{Path: "/"}}})
	},
	read: customValues,
	rival: func(name, first string) runtime.ApplyConfiguration {
		return custom("v1", "Router", name).withSpec(customSpec{First: first})
	},
	status:         func(name string) runtime.ApplyConfiguration { return custom("v1", "Router", name).withPhase("Ready") },
	fixedFields:    []string{".spec.routes"},
	firstField:     ".spec.first",
	secondField:    ".spec.second",
	statusField:    ".status.phase",
	atomicDefaults: true,
}

var widget = kind{
	gvk: schema.GroupVersionKind{Group: "example.com", Version: "v1", Kind: "Widget"},
	desired: func(name string, v values) runtime.ApplyConfiguration {
		return custom("v1", "Widget", name).withSpec(customSpec{First: v.first, Second: v.second})
	},
	read: customValues,
	rival: func(name, first string) runtime.ApplyConfiguration {
		return custom("v1beta1", "Widget", name).withSpec(customSpec{First: first})
	},
	status:       func(name string) runtime.ApplyConfiguration { return custom("v1", "Widget", name).withPhase("Ready") },
	firstField:   ".spec.first",
	secondField:  ".spec.second",
	statusField:  ".status.phase",
	rivalVersion: "example.com/v1beta1",
}

// customConfiguration stands in for the generated apply configurations of both custom resources.
type customConfiguration struct {
	metav1ac.TypeMetaApplyConfiguration    `json:",inline"`
	*metav1ac.ObjectMetaApplyConfiguration `json:"metadata,omitempty"`

	Spec   *customSpec   `json:"spec,omitempty"`
	Status *customStatus `json:"status,omitempty"`
}

type customSpec struct {
	First  string  `json:"first,omitempty"`
	Second string  `json:"second,omitempty"`
	Routes []route `json:"routes,omitempty"`
}

type route struct {
	Path string `json:"path"`
}

type customStatus struct {
	Phase string `json:"phase"`
}

func custom(version, kind, name string) *customConfiguration {
	return &customConfiguration{
		TypeMetaApplyConfiguration:   *metav1ac.TypeMeta().WithAPIVersion("example.com/" + version).WithKind(kind),
		ObjectMetaApplyConfiguration: metav1ac.ObjectMeta().WithNamespace(namespace).WithName(name),
	}
}

func (*customConfiguration) IsApplyConfiguration()   {}
func (c *customConfiguration) GetNamespace() *string { return c.Namespace }

func (c *customConfiguration) withSpec(spec customSpec) *customConfiguration {
	c.Spec = &spec
	return c
}

func (c *customConfiguration) withPhase(phase string) *customConfiguration {
	c.Status = &customStatus{Phase: phase}
	return c
}

func customValues(live client.Object) values {
	content := live.(*unstructured.Unstructured).Object
	first, _, _ := unstructured.NestedString(content, "spec", "first")
	second, _, _ := unstructured.NestedString(content, "spec", "second")
	return values{first, second}
}

func (v values) asMap() map[string]string {
	entries := map[string]string{}
	if v.first != "" {
		entries["first"] = v.first
	}
	if v.second != "" {
		entries["second"] = v.second
	}
	return entries
}

func optional(value string) *string {
	if value == "" {
		return nil
	}
	return &value
}
