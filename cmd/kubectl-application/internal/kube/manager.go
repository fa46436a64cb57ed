package kube

// PluginManager is the field manager of the plugin's own patches.
const PluginManager = "kubectl-application"
