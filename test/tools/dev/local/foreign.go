package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// findUsersApplications returns the names of the user's own Applications in the samples' namespace, and those of them that have the
// name of a sample. On an existing cluster, an Application is the user's unless its name and its image are a sample's.
func (i *installation) findUsersApplications(ctx context.Context, c *cluster.Cluster) (all, namesakes []string, err error) {
	if !cluster.UsesExisting() {
		return nil, nil, nil
	}
	images, err := i.sampleImages()
	if err != nil {
		return nil, nil, err
	}
	reader, err := client.New(c.Config(), client.Options{})
	if err != nil {
		return nil, nil, err
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind + "List"))
	err = reader.List(ctx, list, client.InNamespace(sampleNamespace))
	if err != nil && !meta.IsNoMatchError(err) { // without the CRD, there are none
		return nil, nil, fmt.Errorf("list the Applications in namespace %s: %w", sampleNamespace, err)
	}

	for _, app := range list.Items {
		image, _, _ := unstructured.NestedString(app.Object, "spec", "image")
		sampleImage, hasSampleName := images[app.GetName()]
		if hasSampleName && image == sampleImage {
			continue
		}
		all = append(all, app.GetName())
		if hasSampleName {
			namesakes = append(namesakes, app.GetName())
		}
	}
	return all, namesakes, nil
}

// sampleImages returns the image of each sample Application, by its name.
func (i *installation) sampleImages() (map[string]string, error) {
	files, err := filepath.Glob(filepath.Join(i.samples(), "*.yaml"))
	if err != nil {
		return nil, err
	}
	images := map[string]string{}
	for _, file := range files {
		if err := addImages(images, file); err != nil {
			return nil, fmt.Errorf("read %s: %w", file, err)
		}
	}
	return images, nil
}

func addImages(images map[string]string, file string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	documents := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(content)))
	for {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		var sample struct {
			Kind     string
			Metadata metav1.ObjectMeta
			Spec     struct{ Image string }
		}
		if err := yaml.Unmarshal(document, &sample); err != nil {
			return err
		}
		if sample.Kind == v1alpha1.Kind {
			images[sample.Metadata.Name] = sample.Spec.Image
		}
	}
}
