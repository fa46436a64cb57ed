package toolapply

import (
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// prediction computes the Forecast of one object.
type prediction struct {
	Forecast

	client  *kube.Client
	schemas apimanagedfields.TypeConverter
	// manifest is the object that the tool sends.
	manifest *unstructured.Unstructured
	// normalizedManifest is the manifest with a Secret's stringData moved to data.
	normalizedManifest *unstructured.Unstructured
	intent             *ownership.Intent
	// owners are the entries of the live object.
	owners managedfields.Entries
	// conflicts are the fields on which an unforced Server-Side Apply conflicts, before any migration.
	conflicts []ownership.Conflict
	// isReadOnly is set once the API server has denied a dry run. isStale is set if a dry run saw a newer object.
	isReadOnly, isStale bool
}

func newPrediction(c *kube.Client, method deploytools.Method, manifest, live *unstructured.Unstructured) (*prediction, error) {
	p := &prediction{Live: live, Method: method, client: c, manifest: kube.WithoutServerMetadata(method.Marked(manifest, live))}
	p.manifest.SetNamespace(live.GetNamespace())
	p.manifest.SetUID(manifest.GetUID()) // the API server rejects the UID of another object, so the dry run must have it
	p.normalizedManifest = AsStored(p.manifest)
	var err error
	p.schemas, err = c.Types(manifest.GroupVersionKind())
	if err != nil {
		return nil, err
	}
	config := p.manifest
	if method.ClientSide { // only Server-Side Apply rejects a repeated key
		config = p.withoutRepetitions(config)
	}
	p.intent, err = ownership.NewIntent(p.schemas, managedfields.Applier(method.Manager), config)
	if errors.Is(err, ownership.ErrInvalid) && isSecret(live) {
		return nil, errors.New("it does not fit the schema of a Secret") // the error would quote the value
	} else if err != nil {
		return nil, err
	}
	p.owners, err = p.intent.Owners(live)
	return p, err
}

func (p *prediction) run(ctx context.Context) error {
	if p.Method.UsesHelm() && p.Method.ReleaseOf(p.Live) == "" && len(p.Method.Deployed(p.Live)) == 0 {
		p.estimate("Helm refuses an existing object that belongs to no release, and this result assumes helm upgrade --take-ownership")
	}
	apply := p.applyServerSide
	if p.Method.ClientSide {
		apply = p.applyClientSide
	}
	after, err := apply(ctx)
	if err != nil {
		return err
	}
	return p.classify(after)
}

func (p *prediction) estimate(reason string) {
	if !slices.Contains(p.Estimates, reason) {
		p.Estimates = append(p.Estimates, reason)
	}
}
