package wait

import (
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

func judge(*kube.Client) {} // want "this model has no client"

func read(client.Reader) {} // want "this model has no client"
