package kube

type Client struct{}
