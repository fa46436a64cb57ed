package workload

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

const (
	plainVariables  = 15
	secretVariables = 5
)

// Typical returns an Application of a production service, as client-side kubectl apply sends it: the sample checkout, with a
// disruption budget and twenty variables. The working directory must be the root of the repository.
func Typical(namespace, name string) (*v1alpha1.Application, error) {
	sample, err := os.ReadFile(filepath.Join("deploy", "samples", "checkout.yaml"))
	if err != nil {
		return nil, err
	}
	documents := strings.Split(string(sample), "\n---\n")
	app := &v1alpha1.Application{}
	if err := yaml.UnmarshalStrict([]byte(documents[len(documents)-1]), app); err != nil {
		return nil, fmt.Errorf("reading the last object of the sample as an Application: %w", err)
	}
	app.Namespace = namespace
	app.Name = name
	app.Spec.DisruptionBudget = &v1alpha1.DisruptionBudget{}
	app.Spec.Env = variables(name)

	// kubectl stores a copy of the manifest in an annotation.
	manifest, err := json.Marshal(app)
	if err != nil {
		return nil, err
	}
	app.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: string(manifest)}
	return app, nil
}

func variables(secret string) []v1alpha1.EnvVar {
	var env []v1alpha1.EnvVar
	for i := range plainVariables {
		env = append(env, v1alpha1.EnvVar{Name: fmt.Sprintf("BACKEND_%d_URL", i), Value: new(fmt.Sprintf("http://backend-%d.shop.svc:8080", i))})
	}
	for i := range secretVariables {
		key := &corev1.SecretKeySelector{Name: secret, Key: fmt.Sprint("token-", i)}
		env = append(env, v1alpha1.EnvVar{Name: fmt.Sprintf("BACKEND_%d_TOKEN", i), ValueFrom: &corev1.EnvVarSource{SecretKeyRef: key}})
	}
	return env
}
