package childplan

import (
	"fmt"
	"math/rand/v2"
	"net"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func balancerWith(ranges ...string) *corev1.Service {
	return &corev1.Service{Spec: corev1.ServiceSpec{LoadBalancerSourceRanges: ranges}}
}

func TestOnlyRangesThatAdmitNoNewAddressAreNarrower(t *testing.T) {
	annotated := func(key, value string, ranges ...string) *corev1.Service {
		service := balancerWith(ranges...)
		service.Annotations = map[string]string{key: value}
		return service
	}
	withClass := balancerWith()
	withClass.Spec.LoadBalancerClass = new("example.com/internal")

	for name, row := range map[string]struct {
		live   *corev1.Service
		wanted string
		want   bool
	}{
		"a part of a range":            {live: balancerWith("10.0.0.0/8"), wanted: "10.1.0.0/16", want: true},
		"one of two ranges":            {live: balancerWith("10.0.0.0/8", " 192.0.2.0/24 "), wanted: "192.0.2.0/24", want: true},
		"the first ranges":             {live: balancerWith(), wanted: "10.1.0.0/16", want: true},
		"both families":                {live: balancerWith("10.0.0.0/8", "fd00::/8"), wanted: "10.1.0.0/16 fd00:1::/32", want: true},
		"beside an annotation":         {live: annotated("a", "b", "10.0.0.0/8"), wanted: "10.1.0.0/16", want: true},
		"a wider range":                {live: balancerWith("10.1.0.0/16"), wanted: "10.0.0.0/8"},
		"another range":                {live: balancerWith("10.1.0.0/16"), wanted: "10.2.0.0/16"},
		"no range":                     {live: balancerWith("10.1.0.0/16")},
		"no range for one family":      {live: balancerWith("10.0.0.0/8", "fd00::/8"), wanted: "10.1.0.0/16"},
		"IPv4 in the notation of IPv6": {live: balancerWith("10.0.0.0/8", "::/0"), wanted: "10.0.0.0/8 ::ffff:0:0/96"},
		"a shorter deny list":          {live: annotated(ciliumPolicy, "Deny", "10.0.0.0/8"), wanted: "10.1.0.0/16"},
		"in place of an annotation":    {live: annotated(corev1.AnnotationLoadBalancerSourceRangesKey, "10.1.0.0/16"), wanted: "10.0.0.0/8"},
		"the first ranges of a class":  {live: withClass, wanted: "10.1.0.0/16"},
	} {
		if got := narrows(row.live, strings.Fields(row.wanted)); got != row.want {
			t.Errorf("%s: got %t, want %t", name, got, row.want)
		}
	}
}

// The oracle tries each address of a small network, as two kinds of provider read the ranges.
func TestNarrowerRangesAdmitNoAddressThatWasRefused(t *testing.T) {
	admits := func(ranges []string, address net.IP, isPerFamily bool) bool {
		isRestricted := false
		for _, text := range ranges {
			_, network, err := net.ParseCIDR(text)
			if err != nil {
				t.Fatal(err)
			}
			if network.Contains(address) {
				return true
			}
			isRestricted = isRestricted || !isPerFamily || (network.IP.To4() == nil) == (address.To4() == nil)
		}
		return !isRestricted
	}
	addresses := []net.IP{net.ParseIP("192.0.2.1"), net.ParseIP("2001:db8::1")}
	for n := range 16 {
		addresses = append(addresses, net.ParseIP(fmt.Sprint("10.0.0.", n)), net.ParseIP(fmt.Sprintf("fd00::%x", n)))
	}

	random := rand.New(rand.NewPCG(1, 0))
	someRanges := func() (ranges []string) {
		for range random.IntN(4) {
			host, bits := random.IntN(16), random.IntN(5)
			forms := []string{
				fmt.Sprintf("10.0.0.%d/%d", host, 28+bits), fmt.Sprintf("fd00::%x/%d", host, 124+bits),
				fmt.Sprintf("::ffff:10.0.0.%d/%d", host, 124+bits), "0.0.0.0/0", "::/0",
			}
			ranges = append(ranges, forms[random.IntN(len(forms))])
		}
		return ranges
	}

	narrower := 0
	for range 5000 {
		before, after := someRanges(), someRanges()
		if !narrows(balancerWith(before...), after) {
			continue
		}
		narrower += min(len(before), 1)
		for _, address := range addresses {
			for _, isPerFamily := range []bool{false, true} {
				if admits(after, address, isPerFamily) && !admits(before, address, isPerFamily) {
					t.Fatalf("%q count as narrower than %q, but admit %s", after, before, address)
				}
			}
		}
	}
	if narrower < 100 {
		t.Errorf("only %d cases have narrowed existing ranges", narrower)
	}
}
