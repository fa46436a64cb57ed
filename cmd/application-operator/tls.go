package main

import (
	"crypto/tls"
	"fmt"
	"path/filepath"
)

// The files in a certificate directory, named as in a Secret of type kubernetes.io/tls.
const (
	certificateFile = "tls.crt"
	keyFile         = "tls.key"
)

// checkCertificates returns an error if a certificate directory that a flag names has no valid key pair. The metrics server
// would otherwise silently fall back to a self-signed certificate, and keep using it.
func checkCertificates(o *options) error {
	for _, folder := range []struct{ flag, path string }{
		{"--metrics-cert-dir", o.metricsCertDir},
		{"--webhook-cert-dir", o.webhookCertDir},
	} {
		if folder.path == "" {
			continue
		}
		if _, err := tls.LoadX509KeyPair(filepath.Join(folder.path, certificateFile), filepath.Join(folder.path, keyFile)); err != nil {
			return fmt.Errorf("%s must have a certificate in %s and its key in %s: %w", folder.flag, certificateFile, keyFile, err)
		}
	}
	return nil
}

// tlsOptions returns the TLS options of the metrics and webhook servers. HTTP/2 is off by default, because a client that
// rapidly opens and resets streams could overload them (CVE-2023-44487, CVE-2023-39325), and HTTP/1.1 is enough for both.
func tlsOptions(o *options) []func(*tls.Config) {
	if o.http2 {
		return nil
	}
	return []func(*tls.Config){func(c *tls.Config) { c.NextProtos = []string{"http/1.1"} }}
}
