package child

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strconv"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// largeSpec is the size, in bytes of JSON, above which a spec is large. Its intents take some 25 times as much memory.
const largeSpec = 64 << 10

// Digest identifies a spec.
type Digest [sha256.Size]byte

// short returns the form of the digest that the status stores.
func (d Digest) short() string { return hex.EncodeToString(d[:4]) }

// Intents builds the desired state of Applications.
type Intents struct {
	// Types has the schemas of the children.
	Types apimanagedfields.TypeConverter
	// ServiceAccount is the operator's own ServiceAccount, which no spec may use.
	ServiceAccount types.NamespacedName
}

// Build is the first stage. It returns the desired state of an Application's children: the apply configurations of
// [desired.Build], with only the fields that the operator owns. They are computed when a later stage first needs them.
func (i *Intents) Build(app *v1alpha1.Application) (*Desired, error) {
	return newDesired(app, func() (map[desired.ID]*ownership.Intent, error) {
		intents, err := desired.Build(i.Types, app)
		if err != nil {
			return nil, err
		}
		return intents, desired.CheckServiceAccount(app, intents[desired.DeploymentID], i.ServiceAccount)
	})
}

// Desired is the desired state of the children of one Application.
type Desired struct {
	// spec is the digest of the spec without spec.paused. specWithoutReplicas also leaves out spec.replicas.
	spec, specWithoutReplicas Digest
	large                     bool
	// intents builds the intents at its first call. Most reconciles need none, because the last results show that the children still match.
	intents func() (map[desired.ID]*ownership.Intent, error)
}

// newDesired computes the digests of the spec, and defers the call of build.
func newDesired(app *v1alpha1.Application, build func() (map[desired.ID]*ownership.Intent, error)) (*Desired, error) {
	spec := app.Spec
	spec.Replicas, spec.Paused = nil, false
	// status.mutationDigest stores this digest, so its input must stay the same across releases.
	encoded, err := json.Marshal(struct {
		Namespace, Name string
		UID             types.UID
		Spec            *v1alpha1.ApplicationSpec
	}{app.Namespace, app.Name, app.UID, &spec})
	if err != nil {
		return nil, fmt.Errorf("encoding the spec of the Application: %w", err)
	}
	specWithoutReplicas := sha256.Sum256(encoded)
	return &Desired{
		spec:                sha256.Sum256(strconv.AppendInt(specWithoutReplicas[:], int64(ptr.Deref(app.Spec.Replicas, -1)), 10)),
		specWithoutReplicas: specWithoutReplicas,
		large:               len(encoded) > largeSpec,
		intents:             sync.OnceValues(build),
	}, nil
}

// Spec returns the digest of the spec.
func (d *Desired) Spec() Digest { return d.spec }

// IsLarge reports whether building the intents needs much memory.
func (d *Desired) IsLarge() bool { return d.large }

// key identifies the spec in a remembered result.
func (d *Desired) key() string { return string(d.spec[:]) }
