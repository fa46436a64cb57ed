package ssa

import (
	"fmt"
	"reflect"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa/applybody"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

// newResponse returns an empty object of the type that the caller passed as the live object, or else of the type that the client's scheme knows.
func (a *Applier) newResponse(plan *Plan) client.Object {
	if given := planner.GivenObject(plan); given != nil {
		return reflect.New(reflect.TypeOf(given).Elem()).Interface().(client.Object)
	}
	registered, _ := a.Client.Scheme().New(plan.Steps[0].GroupVersionKind())
	if typed, isObject := registered.(client.Object); isObject {
		return typed
	}
	return &unstructured.Unstructured{}
}

// decodeResponse returns the result of a request. Client.Apply has already filled the response, but sendAsPatch and the fake
// client leave its content in the configuration.
func decodeResponse(config *applybody.Configuration, response client.Object, requestErr error) (client.Object, error) {
	if requestErr != nil {
		return response, requestErr
	}
	if response.GetName() != "" {
		return response, nil
	}
	if content, isUnstructured := response.(runtime.Unstructured); isUnstructured {
		content.SetUnstructuredContent(config.Object().Object)
		return response, nil
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(config.Object().Object, response); err != nil {
		return response, fmt.Errorf("decoding the response into %T: %w", response, err)
	}
	return response, nil
}
