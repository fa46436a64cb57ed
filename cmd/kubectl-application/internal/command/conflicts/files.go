package conflicts

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/forecast"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// ofFiles predicts the conflicts of applying the manifests. If one object cannot be checked, it continues with the
// rest.
func (o *options) ofFiles(ctx context.Context, c *kube.Client) (found []conflicts.Report, failed error) {
	objects, err := o.input.All(o.Factory.In)
	if err != nil {
		return nil, err
	}
	if len(objects) == 0 {
		return nil, errors.New("the input has no object")
	}
	estimates, missing := 0, 0
	isHook := func(object manifest.Object) bool { return tools.ByManager(o.manager).IsHook(object.Unstructured) }
	for _, object := range slices.DeleteFunc(objects, isHook) {
		f, err := forecast.Of(ctx, c, object.Unstructured, o.manager)
		if errors.Is(err, ownership.ErrInvalid) && object.GetKind() == "Secret" {
			err = errors.New("it does not fit the schema of a Secret") // the error would quote the value
		}
		if err != nil {
			failed = errors.Join(failed, fmt.Errorf("%s: %s: %w", object.Origin, object, err))
		}
		if f == nil {
			if err == nil {
				missing++
			}
			continue
		}
		if f.Estimate {
			estimates++
		}
		found = append(found, conflicts.OfForecast(o.Factory.Target(f.Live.GetNamespace()), c.Reference(f.Live), o.manager, f))
	}
	if missing > 0 && len(found) == 0 {
		fmt.Fprintf(o.Factory.ErrOut,
			"Warning: none of the objects exists. Those without a namespace were looked up in %q: set --namespace if that is wrong.\n", c.Namespace)
	} else if missing > 0 {
		fmt.Fprintf(o.Factory.ErrOut, "Checked %s; %d more would be created.\n", words.Count(len(found), "object"), missing)
	}
	if estimates > 0 {
		fmt.Fprintf(o.Factory.ErrOut, "Warning: the result is an estimate for %s that you may not patch, because the dry run needs that permission.\n",
			words.Count(estimates, "object"))
	}
	return found, failed
}
