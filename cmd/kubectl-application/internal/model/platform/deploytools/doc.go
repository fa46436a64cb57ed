// Package deploytools describes Helm, Argo CD, Flux and kubectl: how each tracks objects, and how it applies them. It also
// knows the other tools that write to a Deployment, such as downscalers. It sends no requests.
package deploytools
