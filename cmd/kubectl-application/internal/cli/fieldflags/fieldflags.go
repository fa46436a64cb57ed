// Package fieldflags holds the flags by which the take, keep and give commands select fields of an Application's objects.
package fieldflags

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/suggest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
)

// Flags holds the values of --object, --field, --all and --manager.
type Flags struct {
	// Object is the value of --object, or empty.
	Object  appobject.ID
	Fields  []string
	All     bool
	Manager string

	factory *cli.Factory
	cmd     *cobra.Command
}

// New returns flags whose completions read the factory's cluster.
func New(factory *cli.Factory) *Flags { return &Flags{factory: factory} }

// AddField adds --field, with its completion, and --object.
func (f *Flags) AddField(cmd *cobra.Command, complete cobra.CompletionFunc) {
	f.cmd = cmd
	cmd.Flags().StringArrayVar(&f.Fields, "field", nil,
		`Path of the field, as "kubectl application owners" and "conflicts" print it. May be given several times.`)
	cmd.Flags().Var(objectFlag{&f.Object}, "object",
		"The object that has the field. Required for fields of the Application's status, and for paths that exist in several children.")
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("field", complete))
	cli.CompleteChoices(cmd, "object", objectNames)
}

// AddConflicts adds all flags that select conflicts: --field, --object, --all and --manager. allUsage says what --all means
// for the command.
func (f *Flags) AddConflicts(cmd *cobra.Command, allUsage string) {
	f.AddField(cmd, f.factory.CompleteFrom(f.conflictingFields))
	cmd.Flags().BoolVar(&f.All, "all", false, allUsage+" Cannot be combined with --field.")
	cmd.Flags().StringVar(&f.Manager, "manager", "", "Only the fields of this field manager.")
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("manager", f.CompleteManagers()))
}

// Require returns an error if the flags select no field. Its example has the given names and flags.
func (f *Flags) Require(names []string, flags ...string) error {
	if len(f.Fields) == 0 && !f.All && f.Manager == "" {
		return f.factory.UsageError("no field: name one with --field or, for keep and take, select all conflicts with --all",
			cli.Example(f.cmd, names, flags...)...)
	}
	return nil
}

// Selection checks the flags, and returns the fields that they select.
func (f *Flags) Selection() (*children.Selection, error) {
	selection := &children.Selection{Object: f.Object, Manager: f.Manager, AllClaims: f.All && f.Manager != ""}
	switch {
	case len(f.Fields) == 0:
		return selection, nil
	case f.All:
		return nil, errors.New("--field and --all exclude each other")
	}
	for i, field := range f.Fields {
		if field != "" && !strings.HasPrefix(field, ".") {
			f.Fields[i] = "." + field // kubectl explain omits the first dot
		}
	}
	object, err := f.selectedObject()
	selection.Fields = map[appobject.ID][]string{object: f.Fields}
	return selection, err
}

// selectedObject returns the object in --object, or else the child whose schema has all paths in --field.
func (f *Flags) selectedObject() (appobject.ID, error) {
	if f.Object != "" {
		return f.Object, nil
	}
	var matching []appobject.ID
	var reason error
	for _, object := range appobject.Children {
		if object.Row().IsOptional() && len(matching) > 0 {
			break
		}
		err := f.checkPaths(object)
		if err == nil {
			matching = append(matching, object)
		}
		if !object.Row().IsOptional() { // five similar errors would not help
			reason = errors.Join(reason, err)
		}
	}
	switch len(matching) {
	case 0:
		return "", fmt.Errorf("no child of an Application has such a field: %w", reason)
	case 1:
		return matching[0], nil
	}
	return "", errors.New("both a Deployment and a Service have such a field: choose one with --object")
}

func (f *Flags) checkPaths(object appobject.ID) error {
	for _, path := range f.Fields {
		if _, err := appobject.ParsePath(object, path); err != nil {
			return err
		}
	}
	return nil
}

// objectNames are the values of --object: the children, and the status.
var objectNames = appobject.Names(append(slices.Clone(appobject.Children), appobject.Status)...)

// objectFlag limits an appobject.ID to objectNames.
type objectFlag struct{ *appobject.ID }

// Set implements pflag.Value.
func (f objectFlag) Set(value string) error {
	if !slices.Contains(objectNames, value) {
		return fmt.Errorf("must be one of %s", strings.Join(objectNames, ", "))
	}
	return f.ID.Set(value)
}

// Type implements pflag.Value.
func (objectFlag) Type() string { return strings.Join(objectNames, "|") }

// conflictingFields returns the paths of the conflicting fields of the Application in the first argument.
func (f *Flags) conflictingFields(ctx context.Context, c *kube.Client, args []string) ([]string, error) {
	if len(args) == 0 {
		return nil, nil
	}
	s, err := snapshot.Read(ctx, c, args[0])
	if err != nil {
		return nil, err
	}
	conflicting, err := conflicts.Of(s)
	var fields []string
	for i := range conflicting {
		if slices.Contains(suggest.Objects(f.Object), conflicting[i].Object) {
			fields = append(fields, conflicting[i].Field)
		}
	}
	return fields, err
}

// CompleteManagers offers the managers of the selected objects. It omits the operator, because no field can be taken
// from it or given to it.
func (f *Flags) CompleteManagers() cobra.CompletionFunc {
	all := suggest.Managers(f.factory, &f.Object)
	return func(cmd *cobra.Command, args []string, toComplete string) ([]string, cobra.ShellCompDirective) {
		names, directive := all(cmd, args, toComplete)
		return slices.DeleteFunc(names, func(name string) bool { return reassign.IsOperator(managedfields.Applier(name)) }), directive
	}
}

// CompleteFields offers all fields of the selected objects.
func (f *Flags) CompleteFields() cobra.CompletionFunc { return suggest.Fields(f.factory, &f.Object) }
