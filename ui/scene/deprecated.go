package scene

import "strings"

// Called is like ShortName, but takes any value that starts with "-@" for a no-op.
//
// Deprecated: Use ShortName, which asks the protocol.
func (a *Axis) Called(value string) string {
	guessing := *a
	guessing.isNoOp = func(value string) bool { return strings.HasPrefix(value, "-@") }
	return guessing.ShortName(value)
}
