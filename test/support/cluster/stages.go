package cluster

import (
	"bytes"
	_ "embed" // the stage of broken images
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// BrokenImage marks an image that cannot be pulled. A Pod whose image name contains this string stays Pending with the
// reason ImagePullBackOff.
const BrokenImage = "does-not-exist"

// ScriptedImage is the registry of images whose Pods kwok never starts, so that a test can write their status.
const ScriptedImage = "scripted.example"

// brokenImageStage is the kwok stage that reports ImagePullBackOff for Pods with a broken image.
//
//go:embed stage-image-pull-back-off.yaml
var brokenImageStage string

// stagesFrom combines kwok's built-in stages with brokenImageStage.
func stagesFrom(upstream []byte) ([]byte, error) {
	documents := strings.Split(string(upstream), "\n---\n")
	found := false
	for i, document := range documents {
		stage := unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(document), &stage.Object); err != nil {
			return nil, fmt.Errorf("read kwok's stages: %w", err)
		}
		if stage.GetName() != "pod-ready" {
			continue
		}
		found = true
		changed, err := withoutSpecialImages(stage)
		if err != nil {
			return nil, fmt.Errorf("change kwok's stage %s: %w", stage.GetName(), err)
		}
		documents[i] = string(changed)
	}
	if !found {
		return nil, fmt.Errorf("kwok has no stage pod-ready any more: adapt the rule about broken images")
	}
	documents = append(documents, brokenImageStage)

	var result bytes.Buffer
	for _, document := range documents {
		fmt.Fprintf(&result, "---\n%s\n", strings.TrimSpace(document))
	}
	return result.Bytes(), nil
}

// withoutSpecialImages changes a stage's selector to exclude Pods with a broken or scripted image. Selector keys are jq queries.
func withoutSpecialImages(stage unstructured.Unstructured) ([]byte, error) {
	fields := []string{"spec", "selector", "matchExpressions"}
	expressions, _, err := unstructured.NestedSlice(stage.Object, fields...)
	if err != nil {
		return nil, err
	}
	expressions = append(expressions, map[string]any{
		"key":      fmt.Sprintf(".spec.containers.[].image | select( contains(%q) or startswith(%q) )", BrokenImage, ScriptedImage+"/"),
		"operator": "DoesNotExist",
	})
	if err := unstructured.SetNestedSlice(stage.Object, expressions, fields...); err != nil {
		return nil, err
	}
	return yaml.Marshal(stage.Object)
}
