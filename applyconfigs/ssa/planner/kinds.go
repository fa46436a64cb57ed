package planner

import (
	"encoding/base64"

	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// kind describes behaviour of the API server that the schema of a kind does not express. The zero value is used for the
// kinds without special behaviour.
type kind struct {
	rules []rule
	// scalable: .spec.replicas falls back to 1 when its last owner releases it.
	scalable bool
	// hasPods: .spec.template is a pod template.
	hasPods bool
	// dualStack: the API server appends the second IP family to .spec.ipFamilies and .spec.clusterIPs.
	dualStack bool
	// hasPolicyTypes: the API server derives an omitted .spec.policyTypes from .spec.egress.
	hasPolicyTypes bool
	// normalize rewrites write-only fields to the ones that the API server stores.
	normalize func(content map[string]any)
}

var kinds = map[schema.GroupKind]kind{
	{Group: "apps", Kind: "Deployment"}:  {rules: workloadRules("strategy"), scalable: true, hasPods: true},
	{Group: "apps", Kind: "StatefulSet"}: {rules: workloadRules("updateStrategy"), scalable: true, hasPods: true},
	{Group: "apps", Kind: "DaemonSet"}:   {rules: podRules(at("spec.template.spec")), hasPods: true},
	{Kind: "Secret"}:                     {normalize: EncodeStringData},
	{Kind: "Service"}: {dualStack: true, rules: []rule{
		uniqueName{of: at("spec.ports.*"), all: true},
		// The API server drops the other fields of a load balancer when the type changes.
		onlyForLoadBalancers("spec", "loadBalancerSourceRanges"),
		onlyForLoadBalancers("metadata", "annotations", "service.beta.kubernetes.io/load-balancer-source-ranges"),
	}},
	{Group: "networking.k8s.io", Kind: "NetworkPolicy"}: {hasPolicyTypes: true},
}

func kindOf(intent *ownership.Intent) kind { return kinds[intent.GroupVersionKind().GroupKind()] }

func workloadRules(strategy string) []rule {
	return append(podRules(at("spec.template.spec")), onlyWith{
		discriminator: fieldpath.MakePathOrDie("spec", strategy, "type"),
		value:         "RollingUpdate",
		member:        fieldpath.MakePathOrDie("spec", strategy, "rollingUpdate"),
	})
}

func onlyForLoadBalancers(member ...any) rule {
	return onlyWith{discriminator: fieldpath.MakePathOrDie("spec", "type"), value: "LoadBalancer", member: fieldpath.MakePathOrDie(member...)}
}

// Normalize returns the intent with the fields that the API server stores in place of write-only ones, and without empty protocols.
func Normalize(types apimanagedfields.TypeConverter, intent *ownership.Intent) (*ownership.Intent, error) {
	normalize := kindOf(intent).normalize
	if normalize == nil && hasEmptyProtocol(intent) {
		normalize = func(content map[string]any) { omitEmptyProtocols(content) }
	}
	if normalize == nil {
		return intent, nil
	}
	object := intent.Object()
	normalize(object.Object)
	return ownership.NewIntent(types, intent.Manager(), object)
}

// EncodeStringData moves the stringData of a Secret into its data. The API server does that after it has tracked ownership, so a key of
// stringData would overwrite another manager's value without a conflict, and would stay after it is removed from the configuration.
// See https://github.com/kubernetes/kubernetes/issues/108008.
func EncodeStringData(secret map[string]any) {
	texts, _ := secret["stringData"].(map[string]any)
	delete(secret, "stringData")
	for key, value := range texts {
		data, exists := secret["data"].(map[string]any)
		if !exists {
			data = map[string]any{}
			secret["data"] = data
		}
		text, _ := value.(string)
		data[key] = base64.StdEncoding.EncodeToString([]byte(text))
	}
}
