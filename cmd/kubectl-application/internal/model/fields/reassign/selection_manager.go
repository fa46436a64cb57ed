package reassign

import (
	"cmp"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

// ManagerSearch validates the value of --manager for several Applications, of which only one needs to have that manager.
type ManagerSearch struct {
	Selection *children.Selection

	isFound bool
	// finding describes one Application without the manager, preferably one with a conflict or a similar name.
	finding string
}

// Check looks for the manager in one Application.
func (m *ManagerSearch) Check(s *snapshot.State) {
	if m.isFound {
		return
	}
	warning, err := CheckManager(s, m.Selection)
	if err != nil {
		m.finding = err.Error()
		return
	}
	m.isFound = warning == ""
	m.finding = cmp.Or(m.finding, warning)
}

// Warning returns "" if some Application has the manager. Its absence is no error, because an earlier run may have taken its fields.
func (m *ManagerSearch) Warning() string {
	if m.isFound {
		return ""
	}
	return m.finding
}
