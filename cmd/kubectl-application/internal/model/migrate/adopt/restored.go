package adopt

import (
	"context"
	"errors"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/childplan/adoption"
)

// Restored is the plan by which an existing Application adopts children that were restored from a backup.
type Restored struct {
	// Unowned lists the children that need the consent annotation.
	Unowned []*unstructured.Unstructured
	// Steps describe the adoption. There are none if it is finished.
	Steps []string
	// Warnings name the tools that can delete the adopted objects.
	Warnings []string
	// EndsWait is set if Velero's label is to be removed, so that the operator creates the children that the backup lacks.
	EndsWait bool
	// Note explains why the Deployment is missing, if there is nothing to adopt yet.
	Note string
}

// PlanRestored plans the adoption for an Application. Unless the user has named it, its objects must have the
// operator's labels.
func PlanRestored(ctx context.Context, c *kube.Client, s *snapshot.State, isNamed bool) (*Restored, error) {
	if err := errors.Join(s.Err(), s.Invalid); err != nil {
		return nil, err
	}
	r := &Restored{}
	for _, child := range s.Children {
		switch {
		case child.Intent == nil, child.Live == nil:
		case child.IsAdopted():
			if adoption.Consents(child.Live, s.App) {
				r.Steps = append(r.Steps, "finish the adoption of "+child.Reference())
			}
		case !isNamed && !looksRestored(child) && !adoption.Consents(child.Live, s.App):
			return nil, fmt.Errorf("%s does not look restored: check it, and then name the Application to adopt it", child.Reference())
		default:
			if err := r.add(child); err != nil {
				return nil, err
			}
		}
	}
	if s.Deployment == nil {
		return r, r.checkMissingDeployment(ctx, c, s)
	}
	if _, hasLabel := s.App.Labels[adoption.RestoreLabel]; hasLabel && len(r.Steps) > 0 {
		r.EndsWait = true
		r.Steps = append(r.Steps, "remove the label "+adoption.RestoreLabel+" from the Application")
	}
	return r, nil
}

func looksRestored(child *children.Child) bool {
	return adoption.LooksRestored(child.Live, child.App) && !adoption.MayBeDetached(child.Live, child.App)
}

// checkMissingDeployment fails if other children would be adopted although the Deployment may still be restored.
func (r *Restored) checkMissingDeployment(ctx context.Context, c *kube.Client, s *snapshot.State) error {
	if wait, _ := childplan.RestoreWait(s.App, time.Now()); wait != "" {
		r.Note = "deployment/" + s.App.Name + " " + wait
	}
	if len(r.Steps) == 0 {
		return nil
	}
	if err := checkOrphanedReplicaSets(ctx, c, s); err != nil {
		return err
	}
	if r.Note != "" {
		return errors.New(r.Note)
	}
	return nil
}

// add plans the adoption of a child that has no owner.
func (r *Restored) add(child *children.Child) error {
	if verdict := child.Verdict(WithConsent(child.Live, child.App)); !verdict.MayTouch() {
		return fmt.Errorf("%s %s", child.Reference(), printable.Text(verdict.Reason))
	}
	affected := &deploytools.Adoption{Deployment: child.Live, Objects: []*unstructured.Unstructured{child.Live}}
	for _, effect := range affected.Effects() {
		if effect.StopsAdoption && child.Object == appobject.Deployment {
			return errors.New(effect.Text)
		}
		if effect.Deletes {
			r.Warnings = append(r.Warnings, effect.Text)
		}
	}
	difference, err := child.Intent.Compare(child.Live)
	if err != nil {
		return err
	}
	effect := "which has each value that the spec sets"
	if !difference.Changed.WithPrefix(fieldpath.FieldNameElement("spec")).Empty() {
		effect = "which differs from the spec: see kubectl application diff"
	}
	r.Unowned, r.Steps = append(r.Unowned, child.Live), append(r.Steps, fmt.Sprintf("adopt %s, %s", child.Reference(), effect))
	return nil
}

// checkOrphanedReplicaSets fails if ReplicaSets were restored without their Deployment. A new Deployment would adopt
// them, and scale them to its own replica count.
func checkOrphanedReplicaSets(ctx context.Context, c *kube.Client, s *snapshot.State) error {
	replicaSets := &appsv1.ReplicaSetList{}
	if err := c.List(ctx, replicaSets, client.InNamespace(c.Namespace), client.MatchingLabels(s.App.Selector().MatchLabels)); err != nil {
		return err
	}
	for i := range replicaSets.Items {
		if rs := &replicaSets.Items[i]; metav1.GetControllerOf(rs) == nil {
			return fmt.Errorf("replicaset/%s is restored, but its Deployment is not: restore deployment/%s first", rs.Name, s.App.Name)
		}
	}
	return nil
}
