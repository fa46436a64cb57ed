// Package browser uses the plugin's page in Chromium, as people do. It is a module of its own, so that a driver of browsers does not
// weigh on the operator's.
package browser
