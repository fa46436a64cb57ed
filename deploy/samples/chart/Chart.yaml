apiVersion: v2
name: application
description: Deploys one Application, whose spec is a value.
version: 1.0.0
