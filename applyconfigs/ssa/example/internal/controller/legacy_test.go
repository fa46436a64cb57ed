package controller

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	storev1 "example.com/store-operator/api/v1"
)

// legacyReconcile is the previous release of the operator, which used CreateOrUpdate. It shares no code with the
// builders, so that the upgrade test notices when they produce another pod template.
func legacyReconcile(ctx context.Context, c client.Client, store *storev1.Store) error {
	meta := metav1.ObjectMeta{Name: store.Name, Namespace: store.Namespace}
	labels := map[string]string{"app.kubernetes.io/name": "store", "app.kubernetes.io/instance": store.Name}
	createOrUpdate := func(child client.Object, mutate func()) error {
		_, err := controllerutil.CreateOrUpdate(ctx, c, child, func() error {
			mutate()
			child.SetLabels(labels)
			return controllerutil.SetControllerReference(store, child, c.Scheme())
		})
		return err
	}

	secret := &corev1.Secret{ObjectMeta: meta}
	secretErr := createOrUpdate(secret, func() {
		if secret.Data == nil {
			secret.Data = map[string][]byte{"password": []byte(rand.Text())}
		}
	})

	var cmErr error
	var envFrom []corev1.EnvFromSource
	if cm := (&corev1.ConfigMap{ObjectMeta: meta}); len(store.Spec.Config) > 0 {
		cm.Name += fmt.Sprintf("-%.5x", sha256.Sum256(fmt.Appendf(nil, "%q", store.Spec.Config)))
		cmErr = createOrUpdate(cm, func() { cm.Data = store.Spec.Config })
		envFrom = []corev1.EnvFromSource{{ConfigMapRef: &corev1.ConfigMapEnvSource{
			Name: cm.Name,
		}}}
	}

	sts := &appsv1.StatefulSet{ObjectMeta: meta}
	stsErr := createOrUpdate(sts, func() {
		sts.Spec.Replicas = &store.Spec.Replicas
		sts.Spec.ServiceName = store.Name
		sts.Spec.Selector = &metav1.LabelSelector{MatchLabels: labels}
		sts.Spec.Template.Labels = labels
		sts.Spec.Template.Spec.Containers = []corev1.Container{{
			Name:  "store",
			Image: store.Spec.Image,
			Ports: []corev1.ContainerPort{{ContainerPort: 6379}},
			Args:  []string{"--requirepass", "$(PASSWORD)"},
			Env: []corev1.EnvVar{{Name: "PASSWORD", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{
				Name: store.Name,
				Key:  "password",
			}}}},
			EnvFrom:      envFrom,
			VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/data"}},
		}}
		sts.Spec.VolumeClaimTemplates = []corev1.PersistentVolumeClaim{{
			Name: "data",
			Spec: corev1.PersistentVolumeClaimSpec{
				AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
				Resources: corev1.VolumeResourceRequirements{
					Requests: corev1.ResourceList{corev1.ResourceStorage: store.Spec.Storage},
				},
			},
		}}
	})

	svc := &corev1.Service{ObjectMeta: meta}
	svcErr := createOrUpdate(svc, func() {
		svc.Spec.ClusterIP = corev1.ClusterIPNone
		svc.Spec.Selector = labels
		svc.Spec.Ports = []corev1.ServicePort{{Port: 6379}}
	})

	store.Status.ObservedGeneration = store.Generation
	store.Status.ReadyReplicas = sts.Status.ReadyReplicas
	return errors.Join(secretErr, stsErr, svcErr, cmErr, c.Status().Update(ctx, store))
}
