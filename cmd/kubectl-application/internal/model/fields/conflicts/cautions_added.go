package conflicts

import (
	"fmt"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
)

// Additions returns the cautions on the fields that a hotfix has added, because no conflict shows those. It offers no removal of
// the fields that the screen has shown already. The cautions contain no values, so they need no redaction.
func Additions(target shell.Target, s *snapshot.State, found []Conflict, shown ...fieldpath.Path) (cautions []Caution) {
	if s.HasUnknownFields {
		return nil
	}
	wanted := wantedChildren(s, found)
	author := "A hotfix or an earlier edit"
	if s.UndoConflict() != childplan.NoUndo {
		author = "The undo or an earlier edit"
	}
	isShown := func(part fieldpath.Path) bool { return slices.ContainsFunc(shown, part.Equals) }
	for _, child := range InRemovalOrder(s.Children) {
		added := split(hotfix.Added(s.App, child.Object.Row().ID, wanted))
		added.Removable = slices.DeleteFunc(added.Removable, isShown)
		cautions = append(cautions, added.cautions(target, child, author)...)
	}
	return cautions
}

// InRemovalOrder returns the children with the Service first. A Service's added port must leave before the container port that it targets.
func InRemovalOrder(all []*children.Child) []*children.Child {
	at := slices.IndexFunc(all, func(child *children.Child) bool { return child.Object == appobject.Service })
	if at < 0 {
		return all
	}
	return slices.Concat(all[at:at+1], all[:at], all[at+1:])
}

// Parts are the parts of a child that the spec lacks, by the effect of their removal.
type Parts struct {
	// Removable are those that neither the spec nor a conflicting value refers to.
	Removable []fieldpath.Path
	// UsedVariables are referred to, but can have a second source, which only the user knows.
	UsedVariables []fieldpath.Path
	// Needed are the other parts that are referred to. Their removal would break the pods or the next release.
	Needed []fieldpath.Path
}

// RemoveUsedVariables introduces the command that removes Parts.UsedVariables.
const RemoveUsedVariables = "Remove the used variables only if envFrom or the image sets them, or if they are optional"

func (p Parts) cautions(target shell.Target, child *children.Child, author string) (cautions []Caution) {
	describe := func(noun, clause string, parts []fieldpath.Path) string {
		return fmt.Sprintf("%s has added %s to %s %s: %s. ", author, noun, child.Reference(), clause, words.Paths(parts, len(parts)))
	}
	if len(p.Needed) > 0 {
		cautions = append(cautions, Caution{
			Text: describe("fields", "that other values refer to", p.Needed) +
				"While those values stay, your manifest or Helm values need these fields too, in their live order. The command keep does not copy them.",
			Fields: p.Needed,
		})
	}
	if len(p.UsedVariables) > 0 {
		cautions = append(cautions, Caution{
			Text: describe("variables", "that another value uses", p.UsedVariables) +
				"Copy them into your manifest or Helm values, in their live order. The command keep does not copy them. " + RemoveUsedVariables,
			Command:      RemoveCommand(target, child, p.UsedVariables),
			Fields:       p.UsedVariables,
			RemovalTitle: RemoveUsedVariables,
		})
	}
	if len(p.Removable) > 0 {
		cautions = append(cautions, Caution{
			Text: describe("fields", "that the Application lacks", p.Removable) + "They stay in effect, and the command keep does not copy them. " +
				"Put them into your manifest or Helm values, or remove them if they are not needed",
			Command:      RemoveCommand(target, child, p.Removable),
			Fields:       p.Removable,
			RemovalTitle: "To remove the added fields of " + child.Reference() + ", if they are not needed",
		})
	}
	return cautions
}

// SplitByNeed divides parts of a child that the spec lacks.
func SplitByNeed(s *snapshot.State, child *children.Child, found []Conflict, parts []fieldpath.Path) Parts {
	_, isNeeded := hotfix.Added(s.App, child.Object.Row().ID, wantedChildren(s, found))
	return split(parts, isNeeded)
}

func split(parts []fieldpath.Path, isNeeded func(fieldpath.Path) bool) (p Parts) {
	for _, part := range parts {
		switch {
		case !isNeeded(part):
			p.Removable = append(p.Removable, part)
		case part[len(part)-2].Equals(fieldpath.FieldNameElement("env")):
			p.UsedVariables = append(p.UsedVariables, part)
		default:
			p.Needed = append(p.Needed, part)
		}
	}
	return p
}

// wantedChildren describes the children that the spec asks for to package hotfix.
func wantedChildren(s *snapshot.State, found []Conflict) (wanted []hotfix.Child) {
	for _, child := range s.Children {
		if child.Intent == nil {
			continue
		}
		c := hotfix.Child{Row: child.Object.Row(), Live: children.AsObject(child.Live), Desired: child.Intent}
		for i := range found {
			if found[i].Object != child.Object {
				continue
			}
			for _, owner := range found[i].Owners {
				c.Conflicts = append(c.Conflicts, ownership.NewConflict(found[i].Path, managedfields.Entry{Manager: owner.Identity()}))
			}
		}
		wanted = append(wanted, c)
	}
	return wanted
}
