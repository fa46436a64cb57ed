package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"text/tabwriter"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/test/bench/compare"
	"mycompany.io/application-operator/test/bench/workload"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
	"mycompany.io/application-operator/test/support/harness"
)

const (
	backlog      = 400 // Applications that get a new image while the operator is down
	writeDelay   = 1100 * time.Millisecond
	hotfixAfter  = 10 * time.Second // from the operator's start
	hotfixes     = 5
	quickEdits   = 10 // edits in the namespace whose writes are not delayed
	hotfixWindow = time.Minute
)

// slowWrites is a testbed in whose namespace a proxy delays each write of the operator.
type slowWrites struct {
	*testbed

	quick *testbed // a namespace whose writes are not delayed
	proxy *faultproxy.Proxy
}

// slowWriteStats holds the measurements of one operator during hotfixWindow.
type slowWriteStats struct {
	side                 string
	hotfixes, quickEdits []time.Duration // from an edit to the write of its Deployment, for the edits that got that far
	releases             int
	reconciles           float64
}

// measureSlowWrites measures the order and the throughput of the operator's work while its writes are slow. baseline, if not
// empty, is the binary of another build to measure as well.
func measureSlowWrites(ctx context.Context, baseline string) error {
	return withTestbed(ctx, harness.Options{AuditPolicy: loadPolicy}, func(ctx context.Context, b *testbed) error {
		proxy, err := faultproxy.Start(b.ConfigFor(harness.OperatorUser))
		if err != nil {
			return err
		}
		defer proxy.Close()

		s := &slowWrites{testbed: b, proxy: proxy}
		if err := s.populate(ctx); err != nil {
			return err
		}
		current, err := s.measure(ctx, compare.Operator)
		if err != nil {
			return err
		}
		if baseline == "" {
			return printSlowWrites(current)
		}
		b.UseBinary(baseline)
		other, err := s.measure(ctx, compare.Baseline)
		if err != nil {
			return err
		}
		return printSlowWrites(other, current)
	})
}

// populate creates the Applications of both namespaces, and lets the operator create their children without the proxy.
func (s *slowWrites) populate(ctx context.Context) error {
	namespace, err := s.CreateNamespace(ctx)
	if err != nil {
		return err
	}
	s.quick = &testbed{Environment: s.Environment, namespace: namespace}
	if err := s.StartOperator(ctx); err != nil {
		return err
	}
	if err := s.quick.apply(ctx, "web", quickEdits, workload.Ordinary); err != nil {
		return err
	}
	if err := s.apply(ctx, "web", backlog, workload.Ordinary); err != nil {
		return err
	}
	if err := s.waitUntilSettled(ctx); err != nil {
		return err
	}
	return s.StopOperator()
}

// measure starts the operator with a backlog of releases, and edits Applications while it works through them.
func (s *slowWrites) measure(ctx context.Context, side string) (slowWriteStats, error) {
	stats := slowWriteStats{side: side}
	image := workload.Image + "-" + side
	if err := s.apply(ctx, "web", backlog, workload.OrdinaryWith(image)); err != nil {
		return stats, err
	}
	match := faultproxy.Match{Namespace: s.namespace, Verbs: []string{"apply", "create", "update", "patch", "delete"}}
	delayed := s.proxy.Add(match, faultproxy.Slow(writeDelay))
	defer s.proxy.Remove(delayed)
	if err := s.StartOperatorThrough(ctx, s.proxy.URL()); err != nil {
		return stats, err
	}
	defer s.KillOperator()
	if err := waitUntil(ctx, time.Now().Add(hotfixAfter)); err != nil {
		return stats, err
	}

	// Count the reconciles and the writes from the hotfixes on.
	before, err := s.Reconciles(ctx)
	if err != nil {
		return stats, err
	}
	mark, err := s.Audit().Mark()
	if err != nil {
		return stats, err
	}
	if err := s.edit(ctx, chooseWaiting(delayed.Requests()), image+"-hotfix"); err != nil {
		return stats, err
	}
	writes, err := s.Audit().Since(mark, cluster.Writes(), cluster.WithCode(http.StatusOK))
	if err != nil {
		return stats, err
	}
	after, err := s.Reconciles(ctx)
	if err != nil {
		return stats, err
	}
	stats.reconciles = after - before
	stats.hotfixes, stats.releases = releasesIn(s.namespace, writes)
	stats.quickEdits, _ = releasesIn(s.quick.namespace, writes)
	return stats, nil
}

// chooseWaiting returns the Applications to hotfix. They are spread evenly over those for which no write has been sent.
func chooseWaiting(sent []faultproxy.Request) []string {
	var waiting []string
	for i := range backlog {
		name := fmt.Sprint("web-", i)
		if !slices.ContainsFunc(sent, func(r faultproxy.Request) bool { return r.Name == name }) {
			waiting = append(waiting, name)
		}
	}
	names := make([]string, hotfixes)
	for i := range names {
		names[i] = waiting[(i+1)*len(waiting)/(hotfixes+1)]
	}
	return names
}

// edit sets the image of the named Applications at once, and of those in the quick namespace one by one. It takes hotfixWindow.
func (s *slowWrites) edit(ctx context.Context, names []string, image string) error {
	next := time.Now()
	for _, name := range names {
		if err := s.applyOne(ctx, name, workload.OrdinaryWith(image)); err != nil {
			return err
		}
	}
	for i := range quickEdits {
		if err := s.quick.applyOne(ctx, fmt.Sprint("web-", i), workload.OrdinaryWith(image)); err != nil {
			return err
		}
		next = next.Add(hotfixWindow / quickEdits)
		if err := waitUntil(ctx, next); err != nil {
			return err
		}
	}
	return nil
}

// releasesIn returns how long the edits in a namespace took to reach their Deployments, and how many Deployments were written.
func releasesIn(namespace string, writes cluster.Events) (took []time.Duration, releases int) {
	var edits, applies cluster.Events
	released := sets.New[string]()
	for _, write := range writes {
		if !cluster.InNamespace(namespace)(write) || write.DryRun() {
			continue
		}
		if write.FieldManager() == "user" {
			edits = append(edits, write)
		}
		if write.ObjectRef.Resource == "deployments" {
			applies = append(applies, write)
			released.Insert(write.ObjectRef.Name)
		}
	}
	return compare.Delays(edits, applies), released.Len()
}

func waitUntil(ctx context.Context, end time.Time) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(time.Until(end)):
		return nil
	}
}

// printSlowWrites prints a table with a column for each operator.
func printSlowWrites(sides ...slowWriteStats) error {
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 1, ' ', 0)
	row := func(name string, cell func(slowWriteStats) string) {
		fmt.Fprintf(table, "| %s\t|", name)
		for _, stats := range sides {
			fmt.Fprintf(table, " %s\t|", cell(stats))
		}
		fmt.Fprintln(table)
	}
	row(fmt.Sprintf("%d Applications in one namespace, %s per write", backlog, writeDelay), func(s slowWriteStats) string { return s.side })
	row("---", func(slowWriteStats) string { return "---" })
	row("a hotfix reaches its Deployment", func(s slowWriteStats) string { return delayRange(s.hotfixes, hotfixes) })
	row("releases a minute", func(s slowWriteStats) string { return fmt.Sprint(s.releases) })
	row("reconciles per release", func(s slowWriteStats) string { return fmt.Sprintf("%.1f", s.reconciles/float64(s.releases)) })
	row("an edit in a namespace whose writes are not delayed", func(s slowWriteStats) string { return delayRange(s.quickEdits, quickEdits) })
	fmt.Fprintln(table)
	return table.Flush()
}

// delayRange formats the shortest and the longest delay, or the number of edits that did not reach their Deployments.
func delayRange(took []time.Duration, edits int) string {
	if len(took) < edits {
		return fmt.Sprintf("%d of %d not within the minute", edits-len(took), edits)
	}
	return fmt.Sprintf("%.2f to %.2f s", slices.Min(took).Seconds(), slices.Max(took).Seconds())
}
