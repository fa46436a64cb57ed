package snapshot

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// Endpoints counts the endpoints of a Service.
type Endpoints struct {
	Ready int `json:"ready"`
	Total int `json:"total"`
}

func (e *Endpoints) String() string { return fmt.Sprintf("%d/%d endpoints ready", e.Ready, e.Total) }

// ReadEndpoints counts the endpoints of the Applications' Services in one request. The counts stay nil if
// EndpointSlices cannot be listed.
func ReadEndpoints(ctx context.Context, c *kube.Client, all ...*State) {
	byService := map[client.ObjectKey]*State{}
	for _, s := range all {
		if s.Service != nil {
			byService[client.ObjectKeyFromObject(s.Service)] = s
		}
	}
	if len(byService) == 0 {
		return
	}
	options := []client.ListOption{client.InNamespace(c.Namespace)}
	if len(all) == 1 {
		options = append(options, client.MatchingLabels{discoveryv1.LabelServiceName: all[0].Service.Name})
	}
	ready, total := map[*State]int{}, map[*State]int{}
	count := func(page *discoveryv1.EndpointSliceList) error {
		for i := range page.Items {
			slice := &page.Items[i]
			s := byService[client.ObjectKey{Namespace: slice.Namespace, Name: slice.Labels[discoveryv1.LabelServiceName]}]
			if s == nil || !carriesTraffic(slice, s.Service) {
				continue
			}
			total[s] += len(slice.Endpoints)
			for _, endpoint := range slice.Endpoints {
				if ptr.Deref(endpoint.Conditions.Ready, true) {
					ready[s]++
				}
			}
		}
		return nil
	}
	if kube.Pages(ctx, c, discoveryv1.SchemeGroupVersion.WithKind("EndpointSliceList"), count, options...) != nil {
		return
	}

	for _, s := range byService {
		s.Endpoints = &Endpoints{Ready: ready[s], Total: total[s]}
	}
}

// carriesTraffic reports whether the endpoints of a slice should be counted. It is false for a slice of pods that lack
// all target ports, and for the second IP family, which lists each pod again.
func carriesTraffic(slice *discoveryv1.EndpointSlice, service *corev1.Service) bool {
	families := service.Spec.IPFamilies
	hasPorts := len(slice.Ports) > 0 || len(service.Spec.Ports) == 0
	isFirstFamily := len(families) == 0 || string(slice.AddressType) == string(families[0])
	return hasPorts && isFirstFamily
}
