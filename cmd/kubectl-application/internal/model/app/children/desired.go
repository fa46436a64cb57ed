package children

import (
	"errors"
	"fmt"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
)

// Desired is the desired state of all children of an Application. They are built together, at the first use.
type Desired struct {
	app     *v1alpha1.Application
	intents func() (map[desired.ID]*ownership.Intent, error)
}

// DesiredOf returns the desired state for an Application, which the caller must not modify while it uses the result.
func DesiredOf(app *v1alpha1.Application) *Desired {
	return &Desired{app: app, intents: sync.OnceValues(func() (map[desired.ID]*ownership.Intent, error) {
		return desired.Build(appobject.TypesOf(appobject.Deployment), app) // all children have the same converter
	})}
}

// Intent returns the operator's intent for a child, or nil if the spec does not ask for that child.
func (d *Desired) Intent(object appobject.ID) (*ownership.Intent, error) {
	if !object.IsChild() {
		return nil, fmt.Errorf("%s is not a child of an Application", object)
	}
	if row := object.Row(); row.IsOptional() && !row.Wanted(d.app) {
		return nil, nil
	}
	intents, err := d.intents()
	if errors.As(err, new(*partial.InvalidError)) {
		return nil, fmt.Errorf("the spec of Application %s is invalid, so the operator does not apply it: %w", d.app.Name, err)
	}
	return intents[object.Row().ID], err
}

// Child pairs the intent for a child with its live object. Live is nil if no object has the child's name.
func (d *Desired) Child(object appobject.ID, live *unstructured.Unstructured) (*Child, error) {
	unyielded, err := d.Intent(object)
	intent := unyielded
	if err == nil && intent != nil {
		intent, err = intent.YieldDefaults(AsObject(live))
	}
	if err != nil {
		return nil, err
	}
	if intent == nil && live != nil && object.Row().IsOptional() && !metav1.IsControlledBy(live, d.app) {
		live = nil // a user's object that happens to have the child's name
	}
	return &Child{Object: object, App: d.app, Intent: intent, Live: live, unyielded: unyielded}, nil
}

// New is Desired.Child for a caller that needs only one child of an Application.
func New(app *v1alpha1.Application, object appobject.ID, live *unstructured.Unstructured) (*Child, error) {
	return DesiredOf(app).Child(object, live)
}
