package stored

import (
	"encoding/json"
	"os"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa/applybody"
)

// BenchmarkDecoding compares this package with the API's type, for the object of a watch event and for the response to an
// apply. A write of the status causes one of each.
func BenchmarkDecoding(b *testing.B) {
	data, err := os.ReadFile("testdata/application.json")
	if err != nil {
		b.Fatal(err)
	}
	plain, lenient := decoderOf(&v1alpha1.Application{}), decoderOf(&Application{})
	for _, side := range []struct {
		name   string
		decode func() error
	}{
		{"event/api", func() error { _, err := runtime.Decode(plain, data); return err }},
		{"event/stored", func() error { _, err := runtime.Decode(lenient, data); return err }},
		{"response/api", func() error { return json.Unmarshal(data, applybody.New(nil, &v1alpha1.Application{})) }},
		{"response/stored", func() error {
			return json.Unmarshal(data, &configuration{applybody.New(nil, &v1alpha1.Application{})})
		}},
	} {
		b.Run(side.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if err := side.decode(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
