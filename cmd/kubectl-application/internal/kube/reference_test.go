package kube

import "testing"

// TestApplicationNameAcceptsTypeAndName includes the form that "kubectl get --output=name" prints.
func TestApplicationNameAcceptsTypeAndName(t *testing.T) {
	for arg, want := range map[string]string{
		"web": "web",
		"application.application.mycompany.io/web":           "web",
		"applications.application.mycompany.io/web":          "web",
		"applications.v1alpha1.application.mycompany.io/web": "web",
		"appl/web": "web", "Application/web": "web",
		"deployment/web": "", "applications.argoproj.io/web": "", "appl/": "", "appl/web/x": "",
	} {
		if got, err := applicationName(arg); got != want || (err != nil) != (want == "") {
			t.Errorf("%s: %q, %v", arg, got, err)
		}
	}
}
