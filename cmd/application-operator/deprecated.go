package main

import (
	"flag"

	"github.com/go-logr/logr"
)

// deprecatedFlags maps each flag that is accepted but has no effect to the advice for its users.
var deprecatedFlags = map[string]string{
	"trusted-operator-namespaces": "Operators do not detect each other. Give each its own Applications with --watch-namespaces or --application-selector.",
}

// registerDeprecated registers the deprecated flags. Parsing records the ones that are set in o.deprecated.
func (o *options) registerDeprecated(flags *flag.FlagSet) {
	for name, advice := range deprecatedFlags {
		flags.Func(name, "Deprecated: the `string` is ignored. "+advice, func(string) error {
			o.deprecated = append(o.deprecated, name)
			return nil
		})
	}
}

// warnDeprecated logs a warning for each deprecated flag that is set.
func (o *options) warnDeprecated(logger logr.Logger) {
	for _, name := range o.deprecated {
		logger.Info("Warning: a deprecated flag is set and has no effect", "flag", "--"+name, "advice", deprecatedFlags[name])
	}
}
