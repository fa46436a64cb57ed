// Package importer implements "kubectl application import". It converts Deployments and Services to Applications, shows the effect of
// their adoption, and carries it out.
package importer
