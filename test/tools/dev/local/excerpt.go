package main

import (
	"context"
	"fmt"
	"strings"
)

// ellipsis is the line of an excerpt that stands for any number of omitted lines.
const ellipsis = "…\n"

// excerpt prints and runs a kubectl command whose output is long. It prints the excerpt instead of the output, and
// fails unless the output contains it.
func (t *terminal) excerpt(ctx context.Context, excerpt string, args ...string) error {
	fmt.Fprintf(t.out, "$ kubectl %s\n", shellJoin(args))
	output, err := t.cluster.Kubectl(ctx, args...)
	if err != nil {
		return err
	}
	if err := expectExcerpt(output, excerpt); err != nil {
		fmt.Fprintln(t.out, output)
		return err
	}
	fmt.Fprint(t.out, excerpt)
	return nil
}

// expectExcerpt checks that the output has the passages between the excerpt's ellipses, as whole lines and in order.
func expectExcerpt(output, excerpt string) error {
	rest := "\n" + output + "\n"
	for passage := range strings.SplitSeq(excerpt, ellipsis) {
		_, after, found := strings.Cut(rest, "\n"+passage)
		if !found {
			return fmt.Errorf("the output above should continue with these lines:\n%s", passage)
		}
		rest = "\n" + after
	}
	return nil
}
