package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/bench/compare"
	"mycompany.io/application-operator/test/support/cluster"
)

const (
	schemaRounds = 7
	schemaEdits  = 100 // per variant and round
)

// edited is the manifest template of an Application that uses both partial objects.
const edited = `
apiVersion: %s/v1alpha1
kind: Application
metadata: {name: %s, namespace: default}
spec:
  image: registry.example/web:%d
  replicas: 2
  port: 8080
  expose: ClusterIP
  env: [{name: LOG_LEVEL, value: info}, {name: REGION, value: north}]
  deployment:
    spec:
      template:
        spec:
          terminationGracePeriodSeconds: 60
          securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
          containers:
          - {name: app, lifecycle: {preStop: {sleep: {seconds: 5}}}, volumeMounts: [{name: tmp, mountPath: /tmp}]}
          - name: exporter
            image: registry.example/exporter:1
            ports: [{name: metrics, containerPort: 9102, protocol: TCP}]
            readinessProbe: {httpGet: {path: /metrics, port: metrics}}
            env: [{name: A, value: a}, {name: B, value: b}]
          volumes: [{name: tmp, emptyDir: {}}]
  service: {spec: {ports: [{name: metrics, port: 9102, protocol: TCP}]}}
`

// variant is one version of the Application CRD. Each has its own API group, so that one API server can serve them all.
type variant struct {
	name, group string
	definition  *unstructured.Unstructured

	size, properties int
	heap             float64 // growth of the API server's heap in bytes
	perEdit          []time.Duration
}

// schemas is a cluster in which the CRD variants are installed.
type schemas struct {
	*cluster.Cluster

	client   client.Client
	server   kubernetes.Interface
	variants []*variant
}

// measureSchema compares the shipped CRD, which declares only the keyed lists of partial objects, with a CRD that has the
// full Deployment and Service schemas.
func measureSchema(ctx context.Context) (err error) {
	s := &schemas{}
	if s.Cluster, err = cluster.Start(ctx, cluster.Options{APIServerArgs: []string{"--profiling=true"}}); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Stop()) }()
	if s.client, err = client.New(s.Config(), client.Options{}); err != nil {
		return err
	}
	if s.server, err = kubernetes.NewForConfig(s.Config()); err != nil {
		return err
	}
	if err := s.define(ctx); err != nil {
		return err
	}
	if err := s.install(ctx); err != nil {
		return err
	}
	for round := range schemaRounds {
		for _, v := range s.variants {
			if err := s.edit(ctx, v, round); err != nil {
				return err
			}
		}
	}
	return s.print(ctx)
}

// install creates and uses each CRD variant in turn, and records how much the API server's heap grows.
func (s *schemas) install(ctx context.Context) error {
	before, err := s.heap(ctx)
	if err != nil {
		return err
	}
	for _, v := range s.variants {
		if err := s.client.Create(ctx, v.definition); err != nil {
			return fmt.Errorf("%s: %w", v.name, err)
		}
		if err := wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
			if _, err := s.server.Discovery().RESTClient().Get().AbsPath("/openapi/v3/apis/" + v.group + "/v1alpha1").DoRaw(ctx); err != nil {
				return false, nil //nolint:nilerr // the schema is not published yet
			}
			return s.apply(ctx, "user", fmt.Sprintf(edited, v.group, "web", 0)) == nil, nil
		}); err != nil {
			return fmt.Errorf("%s: %w", v.name, errors.Join(err, s.apply(ctx, "user", fmt.Sprintf(edited, v.group, "web", 0))))
		}
		after, err := s.heap(ctx)
		if err != nil {
			return err
		}
		v.heap, before = after-before, after
	}
	return nil
}

// heap returns the size of the API server's heap after two garbage collections, in bytes.
func (s *schemas) heap(ctx context.Context) (float64, error) {
	for range 2 {
		if _, err := s.server.Discovery().RESTClient().Get().AbsPath("/debug/pprof/heap").Param("gc", "1").DoRaw(ctx); err != nil {
			return 0, err
		}
	}
	metrics, err := s.server.Discovery().RESTClient().Get().AbsPath("/metrics").DoRaw(ctx)
	if err != nil {
		return 0, err
	}
	lines := bufio.NewScanner(bytes.NewReader(metrics))
	for lines.Scan() {
		if value, is := strings.CutPrefix(lines.Text(), "go_memstats_heap_alloc_bytes "); is {
			return strconv.ParseFloat(value, 64)
		}
	}
	return 0, errors.Join(errors.New("the API server does not report its heap size"), lines.Err())
}

func (s *schemas) apply(ctx context.Context, manager, manifest string) error {
	object := map[string]any{}
	if err := yaml.Unmarshal([]byte(manifest), &object); err != nil {
		return err
	}
	return s.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(&unstructured.Unstructured{Object: object}), client.FieldOwner(manager))
}

// edit changes the image schemaEdits times, and records the API server's CPU time per edit.
func (s *schemas) edit(ctx context.Context, v *variant, round int) error {
	pid := s.ComponentPid("kube-apiserver")
	begun, err := compare.ProcessorTime(pid)
	if err != nil {
		return err
	}
	for i := range schemaEdits {
		if err := s.apply(ctx, "user", fmt.Sprintf(edited, v.group, "web", round*schemaEdits+i+1)); err != nil {
			return err
		}
	}
	ended, err := compare.ProcessorTime(pid)
	v.perEdit = append(v.perEdit, (ended-begun)/schemaEdits)
	return err
}
