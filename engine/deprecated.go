package engine

// OnAxis reports whether the role has a Strip with a named axis and takes part in agreement on it.
//
// Deprecated: Nothing uses it. Read Role.Strip instead.
func (r *Role) OnAxis() bool { return r.Strip != nil && r.Strip.Axis != "" && !r.Strip.Apart }
