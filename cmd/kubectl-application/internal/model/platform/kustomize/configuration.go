package kustomize

import (
	_ "embed" // the configuration
)

// Configuration is a copy of deploy/samples/gitops/kustomize.yaml.
//
//go:embed zz_generated.configuration.yaml
var Configuration string

// Page is the manual's page on moving a kustomize repository.
const Page = "deploy/docs/adopt-kustomize.md"

// AddConfiguration is the step that makes kustomize update Applications, as the end of a sentence.
const AddConfiguration = "copy the operator's deploy/samples/gitops/kustomize.yaml beside the kustomization.yaml that lists the Application, " +
	"and make sure that kustomization.yaml has this line: configurations: [kustomize.yaml]"
