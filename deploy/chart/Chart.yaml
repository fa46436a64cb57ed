apiVersion: v2
name: application-operator
description: Turns an Application into a Deployment and a Service by Server-Side Apply, and never takes a field from another manager by force
type: application
version: 0.1.0
appVersion: v0.1.0
keywords: [operator, server-side-apply, deployment]
