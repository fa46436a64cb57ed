package child

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/log"
)

// maxWarnings bounds the warnings that are collected for one context.
const maxWarnings = 3

// miscellaneous is the code of the HTTP header Warning that the API server uses.
const miscellaneous = 299

type warningsKey struct{}

// collectWarnings returns a context whose requests append their distinct warnings to a list. They must not run concurrently.
func collectWarnings(ctx context.Context, warnings *[]string) context.Context {
	return context.WithValue(ctx, warningsKey{}, warnings)
}

// WarningHandler is a client's warning handler. It logs each warning, as controller-runtime does by default.
type WarningHandler struct{}

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (WarningHandler) HandleWarningHeaderWithContext(ctx context.Context, code int, _, text string) {
	if code != miscellaneous || text == "" {
		return
	}
	log.FromContext(ctx).Info(text)
	warnings, isCollected := ctx.Value(warningsKey{}).(*[]string)
	if isCollected && len(*warnings) < maxWarnings && !slices.Contains(*warnings, text) {
		*warnings = append(*warnings, text)
	}
}
