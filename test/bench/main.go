// Command bench measures the resource usage of the shipped operator on a real API server, and prints tables. The results
// depend on the machine, ratios less so than times. README.md describes the method.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"

	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// benchmark is a measurement that the -only flag can select.
type benchmark struct {
	name string
	run  func(ctx context.Context) error
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	log.SetLogger(klog.Background())
	if err := run(ctx, os.Args[1:]); err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, errors.Join(err, context.Cause(ctx))) // the cause names the signal, if any
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	var c comparison
	var baselinePlugin string
	benchmarks := []benchmark{
		{"compare", c.run},
		{"typical", c.runTypical},
		{"shards", c.runShards},
		{"memory", func(ctx context.Context) error {
			return measureMemory(ctx, cmp.Or(c.sizes, "1000,2000,3000"), c.options.Baseline)
		}},
		{"bystander", measureBystander},
		{"resync", func(ctx context.Context) error { return measureResync(ctx, c.options.Baseline) }},
		{"plugin", func(ctx context.Context) error {
			return measurePlugin(ctx, cmp.Or(c.sizes, "15,150"), baselinePlugin, c.options.Rounds)
		}},
		{"load", func(ctx context.Context) error { return measureLoad(ctx, cmp.Or(c.sizes, "200")) }},
	}
	names := make([]string, len(benchmarks))
	for i := range benchmarks {
		names[i] = benchmarks[i].name
	}
	flags := flag.NewFlagSet("bench", flag.ContinueOnError)
	only := flags.String("only", names[0], "Benchmarks to run, separated by commas: "+strings.Join(names, ", ")+".")
	c.register(flags)
	flags.StringVar(&baselinePlugin, "baseline-plugin", "", "plugin: binary of another build of the plugin, to measure as one more side.")
	flags.IntVar(&many, "many", many, "memory: size of the largest population of ordinary Applications.")
	flags.StringVar(&nameFilter, "among", nameFilter, "memory: measure only the populations whose names contain this text.")
	flags.DurationVar(&phaseDuration, "lasting", phaseDuration, "bystander: how long each phase takes.")
	flags.IntVar(&minutes, "minutes", minutes, "load: how long Applications are edited.")
	if err := flags.Parse(args); err != nil {
		return err
	}
	chosen := strings.Split(*only, ",")
	for _, name := range chosen {
		if !slices.Contains(names, name) {
			return fmt.Errorf("there is no benchmark %q; there are %s", name, strings.Join(names, ", "))
		}
	}
	var failed []error
	for _, b := range benchmarks {
		if !slices.Contains(chosen, b.name) || ctx.Err() != nil {
			continue
		}
		if err := b.run(ctx); err != nil {
			failed = append(failed, fmt.Errorf("%s: %w", b.name, err))
		}
	}
	return errors.Join(failed...)
}
