package manifest

import (
	_ "embed" // the CustomResourceDefinition
	"sync"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/crd"
)

//go:embed zz_generated.crd.yaml
var definition []byte

// Schema returns the Application schema from the CRD that is embedded in the plugin.
var Schema = sync.OnceValue(func() *crd.Schema {
	parsed := &apiextensionsv1.CustomResourceDefinition{}
	utilruntime.Must(yaml.Unmarshal(definition, parsed))
	schema, err := crd.New(parsed.Spec.Versions[0].Schema.OpenAPIV3Schema)
	utilruntime.Must(err)
	return schema
})
