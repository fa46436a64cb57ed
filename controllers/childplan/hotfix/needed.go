package hotfix

import (
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Suppose that the spec mounts the volume data at /data. A hotfix adds the volume rescue, and mounts that there instead:
//
//	                     the spec's mount   the live mount   the volume rescue
//	during the conflict  data               rescue           is needed by the live mount
//	after keep           rescue             rescue           is needed by the spec: without it, each release is invalid
//	after take           data               data             can be removed

// neededParts returns the parts of the live Deployment that the spec lacks, and that the spec or a conflicting value refers to.
func (s set) neededParts() *fieldpath.Set {
	needed := fieldpath.NewSet()
	deployment := s.byID(desired.DeploymentID)
	live, wanted := deployment.typedVersions()
	declaredLive := declarationsOf(live.(*appsv1.Deployment))
	declaredInSpec := declarationsOf(wanted.(*appsv1.Deployment))
	need := func(name referent) {
		if _, isInSpec := declaredInSpec[name]; isInSpec {
			return
		}
		if part, exists := deployment.partOutsideSpec(declaredLive[name]); exists {
			needed.Insert(part)
		}
	}

	// A needed part needs others in turn, as a sidecar needs its volume. Only the Service refers to a sidecar, so it goes first.
	for _, c := range []*Child{s.byID(desired.ServiceID), deployment} {
		if c == nil {
			continue
		}
		live, wanted := c.typedVersions()
		for _, r := range referencesOf(wanted) {
			need(r.to)
		}
		if c.Desired == nil {
			continue
		}
		conflicting := c.conflictingFields()
		for _, r := range referencesOf(live) {
			part, isOutsideSpec := c.partOutsideSpec(r.from)
			if !isOutsideSpec || managedfields.Holds(conflicting, part) || needed.Has(part) {
				need(r.to)
			}
		}
	}
	return needed
}
