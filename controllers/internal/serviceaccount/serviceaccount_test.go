package serviceaccount

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"testing"

	"k8s.io/client-go/rest"
)

func TestServiceAccountIsReadFromToken(t *testing.T) {
	token := func(subject string) string {
		return "e30." + base64.RawURLEncoding.EncodeToString([]byte(`{"sub":"`+subject+`"}`)) + ".c2ln"
	}
	file := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(file, []byte(token("system:serviceaccount:ops:file")), 0o600); err != nil {
		t.Fatal(err)
	}
	for want, config := range map[string]*rest.Config{
		"ops/token": {BearerToken: token("system:serviceaccount:ops:token")},
		"ops/file":  {BearerTokenFile: file},
		"ops/other": {BearerToken: token("admin"), Impersonate: rest.ImpersonationConfig{UserName: "system:serviceaccount:ops:other"}},
		"/":         {BearerToken: token("oidc:admin")},
	} {
		if got := Of(config).String(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
