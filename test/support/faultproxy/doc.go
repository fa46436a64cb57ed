// Package faultproxy is a proxy between one client and kube-apiserver that injects faults into selected requests: error
// responses, connections that break before or after a write takes effect, truncated responses and hanging requests.
//
// The proxy serves plain HTTP and forwards requests with its own credentials, so only the client that those credentials
// belong to may use it. Requests that match no rule, including watches, are forwarded unchanged.
package faultproxy
