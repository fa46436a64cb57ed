package cluster

import (
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// adminGroup has all permissions without any RBAC binding.
const adminGroup = "system:masters"

// ConfigFor returns a client configuration for a user and its groups, subject to RBAC. It uses a client certificate, or
// impersonation on an existing cluster. The user "system:serviceaccount:NAMESPACE:NAME" is a service account. As in
// Config, client-side rate limiting is disabled.
func (c *Cluster) ConfigFor(user string, groups ...string) *rest.Config {
	if c.existing {
		config := rest.CopyConfig(c.admin)
		config.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: groups}
		return config
	}
	pair, err := c.authority.issueClient(user, groups...)
	if err != nil {
		// Issuing a certificate fails only if the random source is broken.
		panic(fmt.Sprintf("cluster: %v", err))
	}
	return &rest.Config{
		Host:     "https://" + c.apiPort.address(),
		CAData:   c.authority.pem(),
		CertData: pair.certificate,
		KeyData:  pair.key,
		QPS:      -1,
	}
}

// KubeconfigFor writes a kubeconfig for a user, as ConfigFor describes, and
// returns its path.
func (c *Cluster) KubeconfigFor(user string, groups ...string) (string, error) {
	// Service account names contain colons, which would be read as file separators in $KUBECONFIG.
	name := strings.NewReplacer(":", "_", "/", "_").Replace(user)
	return c.writeKubeconfig(name, c.ConfigFor(user, groups...))
}

// KubeconfigOf writes a kubeconfig for any client configuration, such as that of a proxy in front of the cluster, and
// returns its path.
func (c *Cluster) KubeconfigOf(name string, config *rest.Config) (string, error) {
	return c.writeKubeconfig(name, config)
}

func (c *Cluster) writeKubeconfig(name string, config *rest.Config) (string, error) {
	path := filepath.Join(c.layout.kubeconfigs(), name)
	content, err := clientcmd.Write(kubeconfig(config))
	if err == nil {
		err = os.WriteFile(path, content, 0o600)
	}
	if err != nil {
		return "", fmt.Errorf("write the kubeconfig of %s: %w", name, err)
	}
	return path, nil
}

func kubeconfig(config *rest.Config) clientcmdapi.Config {
	const name = "application-operator"
	result := *clientcmdapi.NewConfig()
	result.Clusters[name] = &clientcmdapi.Cluster{
		Server:                   config.Host,
		CertificateAuthority:     config.CAFile,
		CertificateAuthorityData: config.CAData,
		InsecureSkipTLSVerify:    config.Insecure,
		TLSServerName:            config.ServerName,
		ProxyURL:                 proxyURL(config),
	}
	result.AuthInfos[name] = &clientcmdapi.AuthInfo{
		ClientCertificate:     config.CertFile,
		ClientCertificateData: config.CertData,
		ClientKey:             config.KeyFile,
		ClientKeyData:         config.KeyData,
		Token:                 config.BearerToken,
		TokenFile:             config.BearerTokenFile,
		Username:              config.Username,
		Password:              config.Password,
		Exec:                  config.ExecProvider,
		Impersonate:           config.Impersonate.UserName,
		ImpersonateGroups:     config.Impersonate.Groups,
	}
	result.Contexts[name] = &clientcmdapi.Context{Cluster: name, AuthInfo: name}
	result.CurrentContext = name
	return result
}

// proxyURL returns the proxy-url of the kubeconfig from which a configuration was loaded, or "".
func proxyURL(config *rest.Config) string {
	if config.Proxy == nil {
		return ""
	}
	proxy, err := config.Proxy(&http.Request{URL: &url.URL{}}) // a kubeconfig's proxy is the same for each request
	if err != nil || proxy == nil {
		return ""
	}
	return proxy.String()
}
