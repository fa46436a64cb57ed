package owners

import (
	"bytes"
	"context"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fieldtree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

// eachOfType visits the objects that --type selects, and keeps none of them.
func (o *options) eachOfType(ctx context.Context, visit func(*unstructured.Unstructured) error) error {
	return o.eachType(func(c *kube.Client, kind schema.GroupVersionKind, options ...client.ListOption) error {
		return c.Each(ctx, kind, visit, options...)
	})
}

func (o *options) eachType(list func(*kube.Client, schema.GroupVersionKind, ...client.ListOption) error) error {
	c, err := o.factory.Client()
	if err != nil {
		return err
	}
	if o.scope.AllNamespaces {
		c = c.In("")
	}
	for _, resource := range o.types {
		reference, err := c.Resolve(resource + "/all")
		if err == nil {
			err = list(c, reference.Kind, o.scope.Labels(), client.InNamespace(c.Namespace))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (o *options) list(ctx context.Context) error {
	if o.output == outputTable {
		var rows [][]table.Cell
		// The table needs only metadata, which keeps a page of large Secrets small.
		if err := o.eachType(func(c *kube.Client, kind schema.GroupVersionKind, options ...client.ListOption) error {
			return kube.Pages(ctx, c, kind, func(page *metav1.PartialObjectMetadataList) error {
				for i := range page.Items {
					rows = append(rows, o.rowsOf(kind.Kind, &page.Items[i])...)
				}
				return nil
			}, options...)
		}); err != nil {
			return err
		}
		return o.writeTable(rows)
	}
	// The document is written item by item, as writeData would write it at once.
	open, separator, end := "items:\n", "", ""
	if o.output == outputJSON {
		open, separator, end = "{\n  \"items\": [\n", ",\n", "\n  ]\n}\n"
	}
	lead := open
	err := o.eachOfType(ctx, func(object *unstructured.Unstructured) error {
		var one bytes.Buffer
		left, _ := o.filter([]*subject{newSubject(object)}) // the error says that nothing matches
		if len(left) == 0 {
			return nil
		}
		err := writeData(&one, left, o.output)
		fmt.Fprint(o.factory.Out, lead, strings.TrimSuffix(strings.TrimPrefix(one.String(), open), end))
		lead = separator
		return err
	})
	if lead == open && err == nil {
		return encode.Write(o.factory.Out, o.output, list{Items: []item{}})
	} else if lead != open {
		fmt.Fprint(o.factory.Out, end)
	}
	return err
}

// maxListed is how many fields a row names.
const maxListed = 3

// rowsOf returns a row for each entry of managedFields that the flags select.
func (o *options) rowsOf(kind string, object metav1.Object) (rows [][]table.Cell) {
	for _, entry := range managedfields.Recorded(object) {
		if o.manager != "" && !words.Matches(o.manager, entry.Name) {
			continue
		}
		var fields []string
		count := 0
		entry.Fields.Leaves().Iterate(func(path fieldpath.Path) {
			if ownership.IsKey(path) || o.field != "" && !fieldtree.Selects(o.field, path) {
				return
			}
			if count++; count <= maxListed {
				fields = append(fields, path.String())
			}
		})
		if count > maxListed {
			fields = append(fields, fmt.Sprintf("and %d more", count-maxListed))
		}
		age := ""
		if entry.Time != nil {
			age = table.Age(o.now(), entry.Time.Time)
		}
		if count > 0 {
			rows = append(rows, table.Row(object.GetNamespace(), strings.ToLower(kind)+"/"+object.GetName(), entry.Name,
				strings.TrimSpace(string(entry.Operation)+" "+entry.Subresource), age, strings.Join(fields, ", ")))
		}
	}
	return rows
}

func (o *options) writeTable(rows [][]table.Cell) error {
	if len(rows) == 0 {
		fmt.Fprintln(o.factory.ErrOut, "No matching fields found.")
		return nil
	}
	rows = append([][]table.Cell{table.Row("NAMESPACE", "OBJECT", "MANAGER", "OPERATION", "AGE", "FIELDS")}, rows...)
	for i := 0; i < len(rows) && !o.scope.AllNamespaces; i++ {
		rows[i] = rows[i][1:]
	}
	return table.Write(o.factory.Out, o.factory.Terminal(), rows...)
}
