package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// This file is the oracle of the sweep over entrances. It reads only live objects, and shares no code with the operator.

const internalBalancer = "networking.gke.io/load-balancer-type"

// exposure has the settings of a Service and a route that decide who reaches the pods. The zero value has neither object.
type exposure struct {
	Service serviceSettings
	Route   routeSettings
}

type serviceSettings struct {
	Type       corev1.ServiceType
	IsInternal bool
	Ranges     string
}

type routeSettings struct{ Gateway, Hostnames string }

// inSpec returns the fields of an Application that ask for the exposure.
func (e exposure) inSpec() string {
	var fields []string
	if e.Service.Type != "" {
		fields = append(fields, "expose: "+string(e.Service.Type))
	}
	if e.Service.IsInternal {
		fields = append(fields, "serviceAnnotations: {"+internalBalancer+": Internal}")
	}
	if e.Service.Ranges != "" {
		fields = append(fields, "service: {spec: {loadBalancerSourceRanges: ["+e.Service.Ranges+"]}}")
	}
	if e.Route.Gateway != "" {
		fields = append(fields, fmt.Sprintf("route: {parentRefs: [{name: %s}], hostnames: [%s]}", e.Route.Gateway, e.Route.Hostnames))
	}
	return strings.Join(fields, ", ")
}

// visitors returns the clients outside the cluster that reach the pods.
func (e exposure) visitors() sets.Set[string] {
	visitors := sets.New[string]()
	switch {
	case e.Service.Type == "":
		return visitors // a route needs the Service too
	case e.Service.Type == corev1.ServiceTypeClusterIP:
		// Only the route leads in.
	case e.Service.Type == corev1.ServiceTypeNodePort:
		visitors.Insert("the nodes' network")
	case e.Service.IsInternal:
		visitors.Insert("the nodes' network", "the private network")
	case e.Service.Ranges != "":
		visitors.Insert("the nodes' network", "the office")
	default:
		visitors.Insert("the nodes' network", "the private network", "the office", "the internet")
	}
	for hostname := range strings.FieldsFuncSeq(e.Route.Hostnames, func(r rune) bool { return r == ',' }) {
		visitors.Insert(hostname + " through " + e.Route.Gateway)
	}
	return visitors
}

// entrances returns the settings of each way in from outside the cluster.
func (e exposure) entrances() sets.Set[exposure] {
	entrances := sets.New[exposure]()
	if e.Service.Type == corev1.ServiceTypeNodePort || e.Service.Type == corev1.ServiceTypeLoadBalancer {
		entrances.Insert(exposure{Service: e.Service})
	}
	if e.Route.Gateway != "" {
		entrances.Insert(exposure{Route: e.Route})
	}
	return entrances
}

// liveExposure is an exposure in the cluster.
type liveExposure struct {
	exposure

	serviceUID types.UID
}

func (a namedApp) exposure(ctx context.Context) liveExposure {
	GinkgoHelper()
	service, route := &corev1.Service{}, &gatewayv1.HTTPRoute{}
	Expect(client.IgnoreNotFound(env.Client.Get(ctx, a.key(), service))).To(Succeed())
	Expect(client.IgnoreNotFound(env.Client.Get(ctx, a.key(), route))).To(Succeed())

	live := liveExposure{serviceUID: service.UID,
		Service: serviceSettings{
			Type:       service.Spec.Type,
			IsInternal: service.Annotations[internalBalancer] != "",
			Ranges:     strings.Join(service.Spec.LoadBalancerSourceRanges, ","),
		}}
	for _, parent := range route.Spec.ParentRefs {
		live.Route.Gateway += string(parent.Name)
	}
	var hostnames []string
	for _, hostname := range route.Spec.Hostnames {
		hostnames = append(hostnames, string(hostname))
	}
	live.Route.Hostnames = strings.Join(hostnames, ",")
	return live
}

// exposureChange is the effect of one new spec on the Service and the route.
type exposureChange struct {
	before, now liveExposure
	wanted      exposure
	// isReleaseWaiting is set if the Deployment lacks the release that the new spec has.
	isReleaseWaiting bool
}

// faults returns the promises that the change breaks.
func (c exposureChange) faults() (faults []string) {
	check := func(isBroken bool, fault string) {
		if isBroken {
			faults = append(faults, fmt.Sprintf("%s: got %+v", fault, c.now.exposure))
		}
	}
	inBoth := c.before.visitors().Intersection(c.wanted.visitors())
	needsEntrance := c.before.entrances().Len() > 0 && c.wanted.entrances().Len() > 0
	keepsService := c.before.Service.Type != "" && c.wanted.Service.Type != ""
	onlyDrops := c.before.entrances().IsSuperset(c.wanted.entrances())

	check(c.isReleaseWaiting && !c.before.visitors().IsSuperset(c.now.visitors()), "new visitors reach the old pods")
	check(!c.now.visitors().IsSuperset(inBoth), "visitors that both specs admit are locked out")
	check(needsEntrance && c.now.visitors().Len() == 0, "the service is offline")
	check(keepsService && c.now.serviceUID != c.before.serviceUID, "the Service was replaced")
	check(onlyDrops && !c.now.entrances().Equal(c.wanted.entrances()), "a dropped entrance stays")
	check(!c.isReleaseWaiting && c.now.exposure != c.wanted, "the new spec is not applied, although no release waits")
	return faults
}

// changedKinds returns the kinds of the objects that have changed, as diff writes them.
func (c exposureChange) changedKinds() (kinds []string) {
	if c.now.Route != c.before.Route {
		kinds = append(kinds, "httproute")
	}
	if c.now.Service != c.before.Service {
		kinds = append(kinds, "service")
	}
	return kinds
}

// predictedKinds returns those of these kinds for which the output of diff shows a change.
func (a namedApp) predictedKinds(output string) []string {
	return slices.DeleteFunc([]string{"httproute", "service"}, func(kind string) bool {
		return !strings.Contains(output, fmt.Sprintf("\n+++ applied/%s/%s\n", kind, a))
	})
}
