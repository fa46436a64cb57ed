package desired

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	gatewayv1ac "sigs.k8s.io/gateway-api/applyconfiguration/apis/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

var routeRow = &Row{
	ID: "httproute", Field: "route", Needs: ServiceID, Name: (*v1alpha1.Application).GetName,
	Kind: &Kind{
		GroupVersionKind: schema.GroupVersion(gatewayv1.GroupVersion).WithKind("HTTPRoute"),
		New:              func() ownership.Object { return &gatewayv1.HTTPRoute{} },
	},
	Wanted: func(app *v1alpha1.Application) bool { return app.Spec.Route != nil },
	Rights: "install the operator with the component routes, or the chart value routes.enabled", addToScheme: gatewayv1.Install,
	build: buildRoute, Observe: observer(observeRoute), IsEntrance: true,
	copied: func(*v1alpha1.Application) []string { return []string{"parentRefs", "hostnames"} },
}

// buildRoute includes the API server's defaults in the list items. The lists are atomic, so without the defaults they
// would never equal the live lists.
func buildRoute(app *v1alpha1.Application, _ buildInput) (any, error) {
	route := app.Spec.Route
	spec, err := convert[gatewayv1ac.HTTPRouteSpecApplyConfiguration](route)
	if err != nil {
		return nil, err
	}
	for i := range spec.ParentRefs {
		parent := &spec.ParentRefs[i]
		parent.WithGroup(ptr.Deref(parent.Group, gatewayv1.GroupName)).WithKind(ptr.Deref(parent.Kind, "Gateway"))
	}
	spec.WithRules(gatewayv1ac.HTTPRouteRule().
		WithMatches(gatewayv1ac.HTTPRouteMatch().
			WithPath(gatewayv1ac.HTTPPathMatch().WithType(gatewayv1.PathMatchPathPrefix).WithValue(cmp.Or(route.PathPrefix, "/")))).
		WithBackendRefs(gatewayv1ac.HTTPBackendRef().
			WithGroup("").WithKind("Service").WithName(gatewayv1.ObjectName(app.ServiceName())).
			WithPort(ptr.Deref(app.ServicePort(), 0)).WithWeight(1)))
	return gatewayv1ac.HTTPRoute(app.Name, app.Namespace).WithLabels(commonLabels(app)).WithOwnerReferences(controllerReference(app)).WithSpec(spec), nil
}

// observeRoute requires the conditions Accepted and ResolvedRefs of each parent, for the current generation.
func observeRoute(live *gatewayv1.HTTPRoute, _ *appsv1.Deployment) Observation {
	o := Observation{Summary: "any hostname"}
	if len(live.Spec.Hostnames) > 0 {
		o.Summary = string(live.Spec.Hostnames[0])
	}
	if n := slices.IndexFunc(live.Spec.Hostnames, func(h gatewayv1.Hostname) bool { return !strings.HasPrefix(string(h), "*") }); n >= 0 {
		o.Address = string(live.Spec.Hostnames[n])
	}
	for _, rule := range live.Spec.Rules {
		for _, backend := range rule.BackendRefs {
			o.ServicePorts = append(o.ServicePorts, ptr.Deref(backend.Port, 0))
		}
	}
	for _, parent := range live.Spec.ParentRefs {
		name := string(ptr.Deref(parent.Kind, "Gateway")) + " " + string(parent.Name)
		switch accepted, rejection := verdictOf(live, parent); {
		case rejection != nil:
			o.Unreachable = v1alpha1.ReasonRouteRejected
			o.Warning = fmt.Sprintf("has the condition %s=False (%s) for %s: its status has the details",
				rejection.Type, printable.Line(rejection.Reason, maxReason), name)
			return o
		case !accepted && o.Unreachable == "":
			namespace := ptr.Deref(parent.Namespace, gatewayv1.Namespace(live.Namespace))
			o.Unreachable = v1alpha1.ReasonRoutePending
			o.Warning = fmt.Sprintf("has no status from %s yet: check that it exists in namespace %s, and that its controller runs", name, namespace)
		}
	}
	return o
}

// verdictOf reports whether a parent has accepted the current route, or returns the condition with which it has rejected it.
// Some gateways report each listener separately, and one that accepts the route is enough.
func verdictOf(live *gatewayv1.HTTPRoute, parent gatewayv1.ParentReference) (accepted bool, rejection *metav1.Condition) {
	byListener := map[gatewayv1.SectionName][]gatewayv1.RouteParentStatus{}
	for _, entry := range currentEntries(live, parent) {
		listener := ptr.Deref(entry.ParentRef.SectionName, "")
		byListener[listener] = append(byListener[listener], entry)
	}
	for _, listener := range slices.Sorted(maps.Keys(byListener)) {
		isAccepted, condition := verdictOfListener(live, byListener[listener])
		if isAccepted {
			return true, nil
		}
		rejection = cmp.Or(rejection, condition)
	}
	return false, rejection
}

// verdictOfListener is verdictOf for the entries of one listener. A rejection by any controller counts.
func verdictOfListener(live *gatewayv1.HTTPRoute, entries []gatewayv1.RouteParentStatus) (accepted bool, rejection *metav1.Condition) {
	for _, entry := range entries {
		isComplete := true
		for _, needed := range []gatewayv1.RouteConditionType{gatewayv1.RouteConditionAccepted, gatewayv1.RouteConditionResolvedRefs} {
			c := meta.FindStatusCondition(entry.Conditions, string(needed))
			isOutdated := c != nil && c.ObservedGeneration != 0 && c.ObservedGeneration != live.Generation
			switch {
			case c == nil || c.Status == metav1.ConditionUnknown || isOutdated:
				isComplete = false
			case c.Status == metav1.ConditionFalse:
				return false, c
			}
		}
		accepted = accepted || isComplete
	}
	return accepted, nil
}

// currentEntries returns the status entries for a parent. Each controller has its own, and a former controller may leave its
// entry behind. So if some entries name the current generation, the others are omitted, even those that name no generation.
func currentEntries(live *gatewayv1.HTTPRoute, parent gatewayv1.ParentReference) []gatewayv1.RouteParentStatus {
	var all, current []gatewayv1.RouteParentStatus
	for _, entry := range live.Status.Parents {
		if !isAbout(live, entry.ParentRef, parent) {
			continue
		}
		all = append(all, entry)
		if slices.ContainsFunc(entry.Conditions, func(c metav1.Condition) bool { return c.ObservedGeneration == live.Generation }) {
			current = append(current, entry)
		}
	}
	if len(current) > 0 {
		return current
	}
	return all
}

// isAbout reports whether the reference in a status entry stands for a parent of the spec. A gateway may add the name of
// the listener, as NGINX Gateway Fabric does, and may omit the port, as Kong does too.
func isAbout(live *gatewayv1.HTTPRoute, reported, parent gatewayv1.ParentReference) bool {
	isReported := func(other gatewayv1.ParentReference) bool { return isSameParent(reported, other, live.Namespace) }
	if slices.ContainsFunc(live.Spec.ParentRefs, isReported) {
		return isReported(parent)
	}
	if parent.SectionName == nil {
		reported.SectionName = nil
	}
	if reported.Port == nil || parent.Port == nil {
		reported.Port = parent.Port
	}
	return isSameParent(reported, parent, live.Namespace)
}

// isSameParent compares two parent references. A missing namespace equals the route's own, which a controller may fill in.
func isSameParent(a, b gatewayv1.ParentReference, namespace string) bool {
	own := new(gatewayv1.Namespace(namespace))
	a.Namespace = cmp.Or(a.Namespace, own)
	b.Namespace = cmp.Or(b.Namespace, own)
	return equality.Semantic.DeepEqual(a, b)
}
