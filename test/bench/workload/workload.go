// Package workload defines the Applications that the benchmarks create.
package workload

import (
	"strings"

	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Ordinary is the spec of a small Application, in YAML flow style.
const Ordinary = `{image: '` + Image + `', replicas: 2, port: 8080, expose: ClusterIP,
	env: [{name: LOG_LEVEL, value: info}, {name: REGION, value: north}, {name: CACHE, value: 'redis.shop.svc:6379'}],
	resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 256Mi}}}`

const (
	// Image is the image in Ordinary.
	Image = "registry.example/web:1"
	// Replicas is the replica count in Ordinary.
	Replicas = 2
)

// OrdinaryWith returns Ordinary with another image.
func OrdinaryWith(image string) string {
	return strings.Replace(Ordinary, Image, image, 1)
}

// Spec returns Ordinary as a typed spec.
func Spec() (v1alpha1.ApplicationSpec, error) {
	var spec v1alpha1.ApplicationSpec
	err := yaml.UnmarshalStrict([]byte(Ordinary), &spec)
	return spec, err
}
