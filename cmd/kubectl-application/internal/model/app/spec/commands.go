package spec

import "mycompany.io/application-operator/cmd/kubectl-application/internal/kube"

// Reference returns an Application as RESOURCE.GROUP/NAME for kubectl commands. The group is needed because other
// projects also define a kind Application.
func Reference(name string) string {
	return kube.ApplicationResource.String() + "/" + name
}

// EditAdvice is the purpose of a suggested kubectl edit. Unless the file gets the same correction, its next apply undoes the edit or
// conflicts with it.
const EditAdvice = "correct the spec, and its file"
