package status

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestCreationIsReportedOnlyIfTheCurrentStatusShowsTheChild(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(*v1alpha1.Application)
		want   bool
	}{
		{name: "a deleted child", change: func(*v1alpha1.Application) {}, want: true},
		{name: "an edited spec", change: func(app *v1alpha1.Application) { app.Generation++ }},
		{name: "a status from a backup", change: func(app *v1alpha1.Application) {
			app.CreationTimestamp = metav1.NewTime(fixture.Start.Add(time.Hour))
		}},
		{name: "a first creation after a failed one", change: func(app *v1alpha1.Application) {
			app.Status = statusOf(app)
		}},
	} {
		app := fixture.App()
		app.CreationTimestamp = metav1.NewTime(fixture.Start.Add(-time.Hour))
		children := []*outcome.Result{
			{Kind: "Deployment", Name: app.Name, Outcome: outcome.Created, Live: fixture.Deployment()},
			{Kind: "Service", Name: app.Name, Outcome: outcome.Created, Live: fixture.Service()},
		}
		app.Status = statusOf(app, children...)
		c.change(app)
		for _, child := range children {
			if got := message.Recreated(app, child); (got != "") != c.want {
				t.Errorf("%s: the message on the %s is %q", c.name, child.Kind, got)
			}
		}
	}
}
