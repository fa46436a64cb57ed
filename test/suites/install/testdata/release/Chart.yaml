apiVersion: v2
name: web
version: 1.0.0
description: A program that is shipped as an Application.
