package takeover

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Control is the relation between an existing object and an owner.
type Control int

const (
	// Controlled means that the owner controls the object.
	Controlled Control = iota
	// Terminating means that the owner controls the object, which is being deleted.
	Terminating
	// Adoptable means that the object has no controller and is not being deleted.
	Adoptable
	// Foreign means that the object has another controller and is not being deleted.
	Foreign
	// ForeignTerminating means that the object is being deleted, and the owner does not control it.
	ForeignTerminating
)

// ControlOf returns the relation between an object and an owner. An earlier owner with the same name is another owner.
func ControlOf(live, owner metav1.Object) Control {
	controller, deleting := metav1.GetControllerOfNoCopy(live), !live.GetDeletionTimestamp().IsZero()
	controlled := controller != nil && controller.UID == owner.GetUID()
	if controlled && controller.UID == "" {
		// A fake client assigns no UIDs, so only the names distinguish its owners.
		controlled = controller.Name == owner.GetName()
	}
	switch {
	case controlled && deleting:
		return Terminating
	case controlled:
		return Controlled
	case deleting:
		return ForeignTerminating
	case controller == nil:
		return Adoptable
	default:
		return Foreign
	}
}
