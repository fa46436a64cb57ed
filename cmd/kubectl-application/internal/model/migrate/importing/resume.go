package importing

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/adopt"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/conversion"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/controllers/childplan/adoption"
	"mycompany.io/application-operator/controllers/decode"
)

// An import can be repeated at any point. An adoption annotates the children with the consent, creates the Application,
// takes the fields from their former owners, and removes the consent last. So the cluster shows how far an earlier run
// for the Deployment web has come:
//
//	state of the cluster                        import web --adopt   import --all --adopt
//	a child still has the consent               NeedsAdoption        NeedsAdoption
//	adopted, and nothing has changed since      Complete             Complete
//	adopted, but Helm shares the fields again   NeedsAdoption        Complete
//	adopted, but Helm would delete a child      NeedsAdoption        NeedsProtection

// resume plans the remaining steps, and sets p.Exists, if an Application has adopted the Deployment or has the consent
// to do so.
func (pl *Planner) resume(ctx context.Context, p *Plan) error {
	application, err := p.Client.Read(ctx, kube.Reference{Kind: appobject.Application.GroupVersionKind(), Name: p.Name})
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) { // the dry run of the creation finds an unreadable Application
		return nil
	} else if err != nil {
		return err
	}
	all, err := adopt.Children(ctx, p.Client, application)
	if err != nil {
		return err
	}
	deployment := all[0]
	p.Exists = deployment.IsAdopted() || hasConsent(deployment)
	if !p.Exists {
		return nil
	}
	if application.GetDeletionTimestamp() != nil {
		return fmt.Errorf("the Application %s is being deleted: repeat the command once it is gone", p.Name)
	}
	if err := p.checkNamedService(deployment.App); err != nil {
		return err
	}
	p.Application = application
	p.replicas = deployment.App.Spec.Replicas

	isInterrupted := slices.ContainsFunc(all, hasConsent)
	if pl.Adopt || isInterrupted {
		if err := pl.describeStored(ctx, p, deployment.App); err != nil {
			return err
		}
	}

	// With --all, leave claims that appeared after the adoption alone, because they may be deliberate.
	if pl.All && !isInterrupted {
		if pl.Adopt {
			p.protectAdopted(all)
		}
		p.Stage = p.stageAfterAdoption()
		return nil
	}

	for _, child := range all {
		if err := p.resumeChild(ctx, child); err != nil {
			return err
		}
	}
	if !isInterrupted && p.Refusal == nil && !p.hasSteps() {
		p.Stage = Complete
	}
	if p.Stage == Complete && !p.IsBlocked() && len(p.Notes) == 0 {
		p.detail("Application " + p.Name + " has already adopted " + p.Reference() + ". There is nothing to do.")
	} else {
		p.detail("Application " + p.Name + " exists, and its spec will not be changed.")
	}
	return nil
}

func hasConsent(child *children.Child) bool {
	return child.Live != nil && adoption.Consents(child.Live, child.App)
}

// resumeChild adds the remaining steps for one child of the stored Application.
func (p *Plan) resumeChild(ctx context.Context, child *children.Child) error {
	if child.Live == nil {
		return nil
	}
	// The step that gives the consent also drops the claims on empty maps.
	needsConsentStep := !hasConsent(child) || !adopt.EmptyMaps(child.Live).Empty()
	switch {
	case !child.IsAdopted() && needsConsentStep:
		return p.preview(ctx, p.Application, child.Object)
	case child.SkipReason() != "":
		p.refuse(child)
		return nil
	}
	return p.addLive(ctx, child, child.Live)
}

// hasSteps reports whether a child needs a protection or the consent, or has a former owner or kubectl's obsolete record.
func (p *Plan) hasSteps() bool {
	lacksProtection := len(p.InApplySet) > 0 || slices.ContainsFunc(p.Protections, deploytools.Protection.IsPending)
	return lacksProtection || len(p.NeedConsent) > 0 || len(p.FormerOwners) > 0 || p.HasObsoleteRecord()
}

// HasObsoleteRecord reports whether the adoption removes kubectl's record of an old manifest.
func (p *Plan) HasObsoleteRecord() bool {
	return slices.ContainsFunc(p.Live, func(live *unstructured.Unstructured) bool { return deploytools.HasObsoleteRecord(live) })
}

// describeStored adds the document of the stored Application to the plan and, for an adoption, its conflicts.
func (pl *Planner) describeStored(ctx context.Context, p *Plan, app *v1alpha1.Application) (err error) {
	// The document would lack the unknown fields, and its next apply would remove them.
	if _, unread, _ := decode.Unstructured(p.Application); len(unread) > 0 {
		return kube.UnreadError(app, unread)
	}
	result := &conversion.Result{App: app}
	if !pl.Adopt {
		result.Notes = p.trackerNotes()
	}
	p.Document, err = pl.document(p, result)
	if err != nil || !pl.Adopt {
		return err
	}
	return p.FindConflicts(ctx, pl.Target(p.Client.Namespace))
}

// protectAdopted plans the keep annotations of a finished adoption.
func (p *Plan) protectAdopted(all []*children.Child) {
	for _, child := range all {
		if child.IsAdopted() {
			p.protect(child, child.Live)
		}
	}
}

// stageAfterAdoption returns NeedsProtection if a tool would delete a child without the planned protections.
func (p *Plan) stageAfterAdoption() Stage {
	isMissing := func(protection deploytools.Protection) bool {
		return protection.IsPending() && !protection.IsEffective()
	}
	if len(p.InApplySet) > 0 || slices.ContainsFunc(p.Protections, isMissing) {
		return NeedsProtection
	}
	return Complete
}
