package main

import (
	"crypto/tls"
	"slices"
	"testing"
)

func TestHTTP2IsOffUnlessEnabled(t *testing.T) {
	for enabled, want := range map[bool][]string{false: {"http/1.1"}, true: {"h2"}} {
		config := &tls.Config{NextProtos: []string{"h2"}, MinVersion: tls.VersionTLS12}
		for _, set := range tlsOptions(&options{http2: enabled}) {
			set(config)
		}
		if !slices.Equal(config.NextProtos, want) {
			t.Errorf("enabled: %t: offers %v", enabled, config.NextProtos)
		}
	}
	if got := len(metricsOptions(&options{}).TLSOpts); got != 1 {
		t.Errorf("the metrics server has %d TLS options, want 1", got)
	}
}
