package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"strconv"
	"strings"

	"mycompany.io/application-operator/test/bench/compare"
)

// comparison holds the flags of the benchmarks compare, typical and shards.
type comparison struct {
	options              compare.Options
	sizes, foreign       string
	sides, operatorFlags string
	output               string
}

func (c *comparison) register(flags *flag.FlagSet) {
	flags.StringVar(&c.sizes, "sizes", "", "compare, typical, shards, load, memory, plugin: numbers of Applications. Empty: 200; 600 for shards; 15,150 for plugin; 1000,2000,3000 typical ones for memory.")
	flags.StringVar(&c.foreign, "foreign", "0", "compare, typical, shards: numbers of unrelated Deployments and Services.")
	flags.IntVar(&c.options.Rounds, "rounds", 3, "compare, typical, shards, plugin: number of times that each side is measured.")
	flags.BoolVar(&c.options.Full, "full", false, "compare, shards: measure on the full control plane, where Deployments roll out.")
	flags.StringVar(&c.sides, "sides", strings.Join(compare.Sides(), ","), "compare: programs to measure.")
	flags.StringVar(&c.options.Baseline, "baseline", "", "compare, typical, memory, resync: binary of another build of the operator, to measure as one more side.")
	flags.StringVar(&c.operatorFlags, "operator-flags", "--max-concurrent-reconciles=8", "compare, typical, shards: flags of the operator, separated by spaces.")
	flags.StringVar(&c.output, "json", "", "compare, typical, shards: file for the results of each round, as JSON Lines.")
	flags.StringVar(&c.options.Profiles, "profile", "", "compare, typical: folder for CPU profiles of the operator, one for each phase.")
}

func (c *comparison) run(ctx context.Context) error {
	figures, err := c.measure(ctx, c.options, "200")
	return errors.Join(err, compare.Write(os.Stdout, figures))
}

// runTypical measures the operator, and the baseline if there is one, with typical Applications and without pods.
func (c *comparison) runTypical(ctx context.Context) error {
	o := c.options
	o.Typical, o.Full, o.Sides = true, false, []string{compare.Operator}
	figures, err := c.measure(ctx, o, "200")
	return errors.Join(err, compare.Write(os.Stdout, figures))
}

// runShards measures one, two and three operators that share the Applications.
func (c *comparison) runShards(ctx context.Context) error {
	o := c.options
	o.Operators, o.Profiles = []int{1, 2, 3}, ""
	figures, err := c.measure(ctx, o, "600")
	return errors.Join(err, compare.WriteShards(os.Stdout, figures))
}

// measure returns the figures of each round, and saves them.
func (c *comparison) measure(ctx context.Context, o compare.Options, sizes string) ([]compare.Figures, error) {
	container, err := shippedContainer()
	if err != nil {
		return nil, err
	}
	o.OperatorEnv = environment(container)
	o.OperatorFlags = strings.Fields(c.operatorFlags)
	if o.Sides == nil {
		o.Sides = strings.Split(c.sides, ",")
	}
	if o.Sizes, err = numbers(cmp.Or(c.sizes, sizes)); err != nil {
		return nil, fmt.Errorf("-sizes: %w", err)
	}
	if o.Foreign, err = numbers(c.foreign); err != nil {
		return nil, fmt.Errorf("-foreign: %w", err)
	}
	figures, err := compare.Run(ctx, o)
	return figures, errors.Join(err, c.save(figures))
}

func (c *comparison) save(figures []compare.Figures) error {
	if c.output == "" {
		return nil
	}
	file, err := os.Create(c.output)
	if err != nil {
		return err
	}
	lines := json.NewEncoder(file)
	for _, f := range figures {
		if err := lines.Encode(f); err != nil {
			return errors.Join(err, file.Close())
		}
	}
	return file.Close()
}

func numbers(list string) (all []int, err error) {
	for text := range strings.SplitSeq(list, ",") {
		number, err := strconv.Atoi(text)
		if err != nil {
			return nil, err
		}
		all = append(all, number)
	}
	return all, nil
}
