package conversion

import (
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// Result is an Application, and what whoever reviews it should know.
type Result struct {
	App *v1alpha1.Application
	// Notes are in the order of the fields that they are about.
	Notes []Note
}

// Note says which choice was made, or what an Application cannot say.
type Note struct {
	// Field is the field of the spec that the note is about, for instance image. It is empty for the whole Application.
	Field string
	Text  string
}

// converter makes one Application.
type converter struct {
	types apimanagedfields.TypeConverter
	// deployment and service are what the operator shall apply. There may be no service.
	deployment, service *unstructured.Unstructured
	notes               []Note
}

func (c *converter) note(field, format string, args ...any) {
	c.notes = append(c.notes, Note{Field: field, Text: fmt.Sprintf(format, args...)})
}

// FromChildren returns the Application that wants a Deployment and a Service just as they are. The service may be nil. Types
// knows the schemas of both.
func FromChildren(types apimanagedfields.TypeConverter, deployment, service *unstructured.Unstructured) (*Result, error) {
	c := &converter{types: types}
	var err error
	if c.deployment, err = c.target(desired.DeploymentKind, deployment); err != nil {
		return nil, err
	}
	if service != nil && c.fits(service) {
		if c.service, err = c.target(desired.ServiceKind, service); err != nil {
			return nil, err
		}
	}
	app, err := c.convert()
	if err != nil {
		return nil, err
	}
	return &Result{App: app, Notes: c.notes}, nil
}

// convert tries the short forms, the shortest first, and returns the first of which the operator makes just what is there.
func (c *converter) convert() (*v1alpha1.Application, error) {
	base, err := c.base()
	if err != nil {
		return nil, err
	}
	selectors, err := c.selectors()
	if err != nil {
		return nil, err
	}
	var failure error
	for _, selector := range selectors {
		for _, port := range c.ports(base.ContainerName()) {
			app := base.DeepCopy()
			selector(app)
			port(app)
			if err := c.complete(app); err != nil {
				failure = err // the last one says least in short, and so the most of what is wrong
				continue
			}
			return app, errors.Join(addProtocols(app.Spec.Deployment), addProtocols(app.Spec.Service))
		}
	}
	return nil, fmt.Errorf("no Application can reproduce Deployment %s: %w", c.deployment.GetName(), failure)
}

// complete puts what the short fields do not say into the partial objects, and checks what the operator makes of that.
func (c *converter) complete(app *v1alpha1.Application) error {
	deployment, err := desired.Deployment(app)
	if err != nil {
		return err
	}
	for _, ordered := range []bool{false, true} {
		if app.Spec.Deployment, err = c.rest(c.deployment, deployment, ordered); err != nil {
			return err
		}
		if c.service != nil {
			if app.Spec.Service, err = c.rest(c.service, desired.Service(app), ordered); err != nil {
				return err
			}
		}
		if err = c.check(app); !errors.Is(err, errOrder) {
			return err
		}
	}
	return err
}

// check reports what the operator would not make of the Application as the objects are.
func (c *converter) check(app *v1alpha1.Application) error {
	made, err := desired.ForApplication(c.types, app)
	if err != nil {
		return err
	}
	if err := c.same(c.deployment, made.Deployment); err != nil || c.service == nil {
		return err
	}
	return c.same(c.service, made.Service)
}
