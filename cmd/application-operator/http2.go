package main

import "crypto/tls"

// tlsOptions returns the TLS options of the metrics and webhook servers. HTTP/2 is off by default, because a client that
// rapidly opens and resets streams could overload them (CVE-2023-44487, CVE-2023-39325), and HTTP/1.1 is enough for both.
func tlsOptions(o *options) []func(*tls.Config) {
	if o.http2 {
		return nil
	}
	return []func(*tls.Config){func(c *tls.Config) { c.NextProtos = []string{"http/1.1"} }}
}
