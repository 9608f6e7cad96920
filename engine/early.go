package engine

import "slices"

// IsEarly reports whether the timer that c fires would wrongly suspect a node; see Role.Early. It
// is false for a timer with a deadline, which the protocol itself postpones, and if the fault model
// bans a step that may carry the signs of life.
func (w *World) IsEarly(c Choice) bool {
	role := w.sys.Role(c.From)
	if role == nil || role.Early == nil || !slices.Contains(w.Timers(c.From), Timer{c.Kind, anyTime}) {
		return false
	}
	maySilence := func(b Ban) bool {
		return b.Choice.Verb == DeliverMsg || (b.Choice.Verb == FireTimer && b.Choice.Kind != c.Kind)
	}
	return !slices.ContainsFunc(w.sys.cfg.Menu.Never, maySilence) && role.Early(w, c.From, c.Kind)
}
