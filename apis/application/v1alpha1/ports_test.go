package v1alpha1_test

import "testing"

const (
	exposed  = "expose: NodePort, "
	withMain = exposed + "port: 80, "
	unnamed  = "each port of a Service with several ports needs a name of its own"
)

var badPortLists = []badSpec{
	{"protocol: UDP", "spec.protocol needs spec.port"},
	{withMain + "protocol: UDP, route: {parentRefs: [{name: a}]}", "spec.protocol must be TCP"},
	{"port: 80, servicePortName: a", "set spec.expose and spec.port"},
	{"port: 80, appProtocol: a", "set spec.expose and spec.port"},
	{"port: 80, targetPortsByNumber: true", "need spec.expose"},
	{"port: 80, expose: ClusterIP, nodePort: 30080", "has no node ports"},
	{withMain + "servicePortName: A", "spec.servicePortName must be lower case"},
	{exposed + "additionalPorts: [{port: 1}]", "spec.expose needs spec.port"},
	{"additionalPorts: [{port: 1, servicePort: 1}]", "a servicePort in spec.additionalPorts needs spec.expose"},
	{"additionalPorts: [{port: 1, appProtocol: a}]", "set servicePort in this entry"},
	{"additionalPorts: [{port: 1, name: '1'}]", "contain at least one letter"},
	{"expose: ClusterIP, additionalPorts: [{port: 1, servicePort: 1, nodePort: 30080}]", "has no node ports"},
	{"additionalPorts: [{port: 1}, {port: 1, protocol: TCP}]", "have the same port and protocol"},
	{"additionalPorts: [{port: 1, name: a}, {port: 2, name: a}]", "have the same name"},
	{"port: 1, additionalPorts: [{port: 1}]", "has the number and protocol of spec.port"},
	{"port: 1, additionalPorts: [{port: 2, name: app}]", "has the name of spec.port"},
	{withMain + "additionalPorts: [{port: 1, name: a, servicePort: 80}]", "the same servicePort or nodePort as spec.port"},
	{withMain + "nodePort: 30080, additionalPorts: [{port: 1, name: a, servicePort: 1, nodePort: 30080}]", "the same servicePort or nodePort as spec.port"},
	{exposed + "additionalPorts: [{port: 1, name: a, servicePort: 1}, {port: 2, name: b, servicePort: 1}]", "have the same servicePort or nodePort"},
	{withMain + "additionalPorts: [{port: 1, servicePort: 1}]", unnamed},
	{withMain + "portName: '', additionalPorts: [{port: 1, name: a, servicePort: 1}]", unnamed},
	{withMain + "servicePortName: a, additionalPorts: [{port: 1, name: a, servicePort: 1}]", unnamed},
	{exposed + "additionalPorts: [{port: 1, name: a, servicePort: 1}, {port: 2, servicePort: 2}]", unnamed},
	{exposed + "additionalPorts: [{port: 1, name: a, servicePort: 1}, {port: 2, servicePort: 2, servicePortName: a}]", unnamed},
}

func TestValidationAcceptsPorts(t *testing.T) {
	c := readCRD(t)
	for _, spec := range []string{
		"additionalPorts: [{port: 1}, {port: 2}]",
		exposed + "additionalPorts: [{port: 1, servicePort: 1}, {port: 2}]",
		withMain + "portName: '', additionalPorts: [{port: 1}]",
		withMain + "portName: '', servicePortName: a, additionalPorts: [{port: 1, servicePort: 1, servicePortName: b}]",
		withMain + "nodePort: 30053, additionalPorts: [{port: 80, protocol: UDP, name: udp, servicePort: 80, nodePort: 30053, appProtocol: dns}]",
	} {
		if got := c.validate(t, "web", "{image: a, "+spec+"}"); len(got) > 0 {
			t.Errorf("%s: %q", spec, got)
		}
	}
}
