package message

// OfUnread returns the message for an Application that cannot be read whole.
func OfUnread(cause string) string { return "The children are not updated, because " + cause }
