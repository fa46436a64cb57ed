// Package serviceaccount finds the operator's own ServiceAccount in its credentials.
package serviceaccount

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"os"
	"strings"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Of returns the ServiceAccount whose credentials a configuration has, or the zero value. It sends no request.
func Of(config *rest.Config) client.ObjectKey {
	user := cmp.Or(
		config.Impersonate.UserName,
		subjectOfCertificate(contentOf(config.CertData, config.CertFile)),
		subjectOfToken(string(contentOf([]byte(config.BearerToken), config.BearerTokenFile))),
	)
	account, isAccount := strings.CutPrefix(user, "system:serviceaccount:")
	if namespace, name, isComplete := strings.Cut(account, ":"); isAccount && isComplete {
		return client.ObjectKey{Namespace: namespace, Name: name}
	}
	return client.ObjectKey{}
}

func contentOf(data []byte, file string) []byte {
	if len(data) == 0 && file != "" {
		data, _ = os.ReadFile(file) // the client reports a file that it cannot read
	}
	return data
}

func subjectOfCertificate(encoded []byte) string {
	certificates, err := cert.ParseCertsPEM(encoded)
	if err != nil {
		return ""
	}
	return certificates[0].Subject.CommonName
}

// subjectOfToken reads the subject of a JSON Web Token. The token is the operator's own, so it is not verified.
func subjectOfToken(token string) string {
	_, rest, _ := strings.Cut(token, ".")
	encoded, _, _ := strings.Cut(rest, ".")
	var claims struct {
		Subject string `json:"sub"`
	}
	payload, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil || json.Unmarshal(payload, &claims) != nil {
		return ""
	}
	return claims.Subject
}
