package envtest

import (
	"net/http"
	"path"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// family is an owner in a namespace of its own, and an Applier whose writes are recorded.
type family struct {
	t       *testing.T
	owner   client.Object
	applier *ssa.Applier
	// writes has an item such as "apply a", "patch a" or "delete a" for each write since the last check.
	writes []string
}

type recordingTransport struct {
	next   http.RoundTripper
	writes *[]string
}

func (r recordingTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	verb := strings.ToLower(request.Method)
	if strings.Contains(request.Header.Get("Content-Type"), "apply") {
		verb = "apply"
	}
	if request.Method != http.MethodGet {
		*r.writes = append(*r.writes, verb+" "+path.Base(request.URL.Path))
	}
	return r.next.RoundTrip(request)
}

func newFamily(t *testing.T) *family {
	t.Helper()
	recordInputs()
	f, space := &family{t: t}, &corev1.Namespace{GenerateName: "family-"}
	f.must(admin.Create(t.Context(), space))
	f.owner = &corev1.ServiceAccount{Namespace: space.Name, Name: "owner"}
	f.must(admin.Create(t.Context(), f.owner))
	recorded := rest.CopyConfig(config)
	recorded.Wrap(func(next http.RoundTripper) http.RoundTripper { return recordingTransport{next, &f.writes} })
	c, err := client.New(recorded, client.Options{Mapper: admin.RESTMapper()})
	f.must(err)
	f.applier = &ssa.Applier{Client: c, FieldManager: operator}
	return f
}

func (f *family) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

// meta returns the metadata of an object in the owner's namespace, with a controller unless that is nil.
func (f *family) meta(name string, controller client.Object) metav1.ObjectMeta {
	object := metav1.ObjectMeta{Namespace: f.owner.GetNamespace(), Name: name}
	if controller != nil {
		object.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(controller, corev1.SchemeGroupVersion.WithKind("ServiceAccount"))}
	}
	return object
}

func (f *family) create(manager string, object client.Object) {
	f.t.Helper()
	f.must(admin.Create(f.t.Context(), object, client.FieldOwner(manager)))
}

// edit updates an object as another manager.
func (f *family) edit(manager string, object client.Object, change func()) {
	f.t.Helper()
	f.read(object)
	change()
	f.must(admin.Update(f.t.Context(), object, client.FieldOwner(manager)))
}

func (f *family) read(object client.Object) {
	f.t.Helper()
	f.must(admin.Get(f.t.Context(), client.ObjectKeyFromObject(object), object))
}

// applySet applies a set, and checks its actions, given as "name=Action", and its writes.
func (f *family) applySet(children []runtime.ApplyConfiguration, o ssa.Options, actions string, writes ...string) (ssa.SetResult, error) {
	f.t.Helper()
	result, err := f.applier.ApplySet(f.t.Context(), f.owner, children, o)
	var got []string
	for _, child := range result.Children {
		got = append(got, child.Object.GetName()+"="+string(child.Action))
	}
	if strings.Join(got, " ") != actions {
		f.t.Fatalf("got actions %q and error %v, want %q", got, err, actions)
	}
	f.wantWrites(writes...)
	return result, err
}

// mustApplySet is like applySet, and expects no error.
func (f *family) mustApplySet(children []runtime.ApplyConfiguration, o ssa.Options, actions string, writes ...string) ssa.SetResult {
	f.t.Helper()
	result, err := f.applySet(children, o, actions, writes...)
	f.must(err)
	return result
}

func (f *family) wantWrites(want ...string) {
	f.t.Helper()
	if diff := cmp.Diff(want, f.writes, cmpopts.EquateEmpty()); diff != "" {
		f.t.Errorf("the writes differ (-want +got):\n%s", diff)
	}
	f.writes = nil
}

func (f *family) wantCondition(result ssa.SetResult, status metav1.ConditionStatus, reason string, parts ...string) {
	f.t.Helper()
	got := result.Condition("Synced", nil)
	if *got.Status != status || *got.Reason != reason {
		f.t.Errorf("got condition %s/%s (%s), want %s/%s", *got.Status, *got.Reason, *got.Message, status, reason)
	}
	for _, part := range parts {
		if !strings.Contains(*got.Message, part) {
			f.t.Errorf("the message %q lacks %q", *got.Message, part)
		}
	}
}

func setOf(children ...runtime.ApplyConfiguration) []runtime.ApplyConfiguration { return children }

// settings returns a ConfigMap without a namespace.
func settings(name, value string) *corev1ac.ConfigMapApplyConfiguration {
	child := corev1ac.ConfigMap(name, "").WithData(map[string]string{"key": value})
	child.Namespace = nil
	return child
}

func pruneConfigMaps() ssa.Options {
	return ssa.Options{Prune: []client.ObjectList{&corev1.ConfigMapList{}}}
}
