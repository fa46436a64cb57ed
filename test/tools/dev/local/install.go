package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apiextensions "k8s.io/apiextensions-apiserver/pkg/client/clientset/clientset"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/util/csaupgrade"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

const (
	crdName = v1alpha1.Resource + "." + v1alpha1.GroupName
	// operatorLabels select the operator's Deployment, whichever tool has installed it.
	operatorLabels = "app.kubernetes.io/name=application-operator,app.kubernetes.io/component=manager"
)

// install applies the CRD and the roles, unless they belong to an installed operator. That one may be newer than this checkout,
// or have more permissions. ofUser names the user's own Applications beside the samples.
func (i *installation) install(ctx context.Context, t *terminal, ofUser []string) error {
	admin, err := kubernetes.NewForConfig(t.cluster.Config())
	if err != nil {
		return err
	}
	installed, err := admin.AppsV1().Deployments("").List(ctx, metav1.ListOptions{LabelSelector: operatorLabels})
	if err != nil {
		return fmt.Errorf("look for an installed operator: %w", err)
	}
	if len(installed.Items) > 0 {
		t.say("The operator is installed in namespace %s, so its CRD and its roles are left as they are.", installed.Items[0].Namespace)
		return i.chooseNamespaces(ctx, t, installed.Items, ofUser)
	}

	if err := i.applyCRD(ctx, t); err != nil {
		return fmt.Errorf("install the CRD: %w", err)
	}
	if err := createNamespace(ctx, t.cluster, operatorNamespace); err != nil {
		return fmt.Errorf("create namespace %s: %w", operatorNamespace, err)
	}
	return t.runAll(ctx, []string{"apply", "--server-side", "--kustomize", i.rbac()})
}

// chooseNamespaces decides which namespaces this checkout's operator serves beside an installed one. Two running versions would
// undo each other's writes to the user's workloads.
func (i *installation) chooseNamespaces(ctx context.Context, t *terminal, installed []appsv1.Deployment, ofUser []string) error {
	isRunning := slices.ContainsFunc(installed, func(d appsv1.Deployment) bool { return ptr.Deref(d.Spec.Replicas, 1) > 0 })
	if isRunning && len(ofUser) > 0 {
		return fmt.Errorf("the installed operator serves your Applications in namespace %s (%s), and a second operator would compete with it: "+
			"omit KUBECONFIG to get a local cluster, or scale the installed operator to zero", sampleNamespace, strings.Join(ofUser, ", "))
	}
	if !isRunning && checkPermissions(ctx, t.cluster, metav1.NamespaceAll) == nil {
		t.say("It is scaled to zero, so this checkout's operator serves all namespaces.")
		i.watched = ""
		return nil
	}
	t.say("This checkout's operator serves only namespace %s.", sampleNamespace)
	i.watched = sampleNamespace
	return checkPermissions(ctx, t.cluster, sampleNamespace)
}

// applyCRD applies the CRD under the field manager of `make deploy`, so that a later installation can upgrade it.
func (i *installation) applyCRD(ctx context.Context, t *terminal) error {
	admin, err := apiextensions.NewForConfig(t.cluster.Config())
	if err != nil {
		return err
	}
	// The patch has an optimistic lock, and the API server writes the status of a new CRD.
	err = retry.RetryOnConflict(retry.DefaultRetry, func() error { return giveCRDToKubectl(ctx, admin) })
	if err != nil {
		return err
	}
	if _, err := t.kubectl(ctx, "apply", "--server-side", "--kustomize", i.crds()); err != nil {
		return err
	}

	// kubectl wait would fail while a new CRD has no conditions.
	crd, err := admin.ApiextensionsV1().CustomResourceDefinitions().Get(ctx, crdName, metav1.GetOptions{})
	if err != nil {
		return err
	}
	options := envtest.CRDInstallOptions{MaxTime: 2 * time.Minute, PollInterval: 100 * time.Millisecond}
	return envtest.WaitForCRDs(t.cluster.Config(), []*apiextensionsv1.CustomResourceDefinition{crd}, options)
}

// giveCRDToKubectl moves the claims that a create or update by this program has left on the CRD. They would conflict with an upgrade.
func giveCRDToKubectl(ctx context.Context, admin apiextensions.Interface) error {
	crds := admin.ApiextensionsV1().CustomResourceDefinitions()
	crd, err := crds.Get(ctx, crdName, metav1.GetOptions{})
	if err != nil {
		return client.IgnoreNotFound(err)
	}
	patch, err := csaupgrade.UpgradeManagedFieldsPatch(crd, sets.New("local"), "kubectl")
	if err != nil || patch == nil {
		return err
	}
	_, err = crds.Patch(ctx, crdName, types.JSONPatchType, patch, metav1.PatchOptions{})
	return err
}

// checkPermissions fails if the installed roles do not let the operator's default account serve a namespace, or all for "".
func checkPermissions(ctx context.Context, c *cluster.Cluster, namespace string) error {
	account, err := kubernetes.NewForConfig(c.ConfigFor(operatorAccount, operatorGroups...))
	if err != nil {
		return err
	}
	for _, needed := range []authorizationv1.ResourceAttributes{
		{Verb: "watch", Group: v1alpha1.GroupName, Resource: v1alpha1.Resource},
		{Verb: "patch", Group: appsv1.GroupName, Resource: "deployments"},
		{Verb: "patch", Resource: "services"},
	} {
		needed.Namespace = namespace
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &needed}}
		review, err := account.AuthorizationV1().SelfSubjectAccessReviews().Create(ctx, review, metav1.CreateOptions{})
		if err != nil {
			return fmt.Errorf("check the permissions of %s: %w", operatorAccount, err)
		}
		if !review.Status.Allowed {
			return fmt.Errorf("the tour runs as %s, which may not %s %s in namespace %s: "+
				"omit KUBECONFIG to get a local cluster, or apply the samples for the installed operator yourself",
				operatorAccount, needed.Verb, needed.Resource, namespace)
		}
	}
	return nil
}
