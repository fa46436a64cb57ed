// Package faultproxy stands between one client and kube-apiserver and makes the network and the API server fail as they
// do in production, request by request and on demand: answers with an error, connections that break before or after a
// write took effect, answers that end half way, answers that never come.
//
// The proxy speaks plain HTTP to its client and passes requests on under an identity of its own, so it must only be
// given to the client whose identity that is. What no rule selects passes unchanged, watches included.
package faultproxy
