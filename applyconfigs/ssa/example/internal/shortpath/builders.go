package shortpath

import (
	"crypto/rand"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	storev1 "example.com/store-operator/api/v1"
)

func metaFor(store *storev1.Store) metav1.ObjectMeta {
	return metav1.ObjectMeta{Name: store.Name, Namespace: store.Namespace, Labels: labelsFor(store)}
}

func labelsFor(store *storev1.Store) map[string]string {
	return map[string]string{"app.kubernetes.io/instance": store.Name}
}

func deploymentFor(store *storev1.Store) *appsv1.Deployment {
	source := corev1.LocalObjectReference{Name: store.Name}
	return &appsv1.Deployment{
		ObjectMeta: metaFor(store),
		Spec: appsv1.DeploymentSpec{
			Replicas: new(store.Spec.Replicas),
			Selector: &metav1.LabelSelector{MatchLabels: labelsFor(store)},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labelsFor(store)},
				Spec: corev1.PodSpec{
					Containers: []corev1.Container{{
						Name:  "store",
						Image: store.Spec.Image,
						Ports: []corev1.ContainerPort{{ContainerPort: 6379}},
						EnvFrom: []corev1.EnvFromSource{
							{SecretRef: &corev1.SecretEnvSource{LocalObjectReference: source}},
							{ConfigMapRef: &corev1.ConfigMapEnvSource{LocalObjectReference: source, Optional: new(true)}},
						},
						VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/data"}},
					}},
					Volumes: []corev1.Volume{{Name: "data", EmptyDir: &corev1.EmptyDirVolumeSource{}}},
				},
			},
		},
	}
}

func serviceFor(store *storev1.Store) *corev1.Service {
	return &corev1.Service{
		ObjectMeta: metaFor(store),
		Spec:       corev1.ServiceSpec{Selector: labelsFor(store), Ports: []corev1.ServicePort{{Port: 6379}}},
	}
}

// configMapFor returns nil for a Store without a configuration.
func configMapFor(store *storev1.Store) *corev1.ConfigMap {
	if len(store.Spec.Config) == 0 {
		return nil
	}
	return &corev1.ConfigMap{ObjectMeta: metaFor(store), Data: store.Spec.Config}
}

// secretFor generates another password at each call.
func secretFor(store *storev1.Store) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metaFor(store), Data: map[string][]byte{"password": []byte(rand.Text())}}
}
