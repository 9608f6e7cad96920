package engine

import (
	"errors"
	"slices"

	"synod/engine/panel"
	"synod/internal/relay"
)

// A protocol's code may panic. The engine turns the panic into an error with its source location,
// so that it does not terminate the UI, a search or a recording.

// recoverPanic converts a panic into a *Refusal in *err. It must be deferred directly.
func (s *Step) recoverPanic(err *error) {
	if p := recover(); p != nil {
		*err = refusalf(s.Choice, "%s", relay.Panicked(p))
	}
}

// recoverPanic records a panic in the phase what and stores all errors in *err. It must be deferred
// directly.
func (v *validator) recoverPanic(err *error, what string) {
	if p := recover(); p != nil {
		v.errorf("%s ends in %s", what, relay.Panicked(p))
		*err = errors.Join(v.errs...)
	}
}

// withPanicRecovery returns a copy of the setup whose panels and needs report a panic as text,
// because the UI calls them on every frame.
func (s Setup) withPanicRecovery() Setup {
	s.Panels, s.Needs = slices.Clone(s.Panels), slices.Clone(s.Needs)
	for i := range s.Panels {
		draw := s.Panels[i].Draw
		s.Panels[i].Draw = func(w *World, selected NodeID) (doc panel.Doc) {
			defer func() {
				if why := recover(); why != nil {
					doc = panel.Doc{panel.Paragraph("This cannot be drawn: " + relay.Panicked(why))}
				}
			}()
			return draw(w, selected)
		}
	}
	for i := range s.Needs {
		missing := s.Needs[i].Missing
		s.Needs[i].Missing = func(w *World) (lines []string) {
			defer func() {
				if why := recover(); why != nil {
					lines = []string{"cannot be checked: " + relay.Panicked(why)}
				}
			}()
			return missing(w)
		}
	}
	return s
}

// Legible calls Fields on each node that the step changed, and returns a *Refusal if one panics.
// It skips large [Growing] nodes.
func (s *Step) Legible() (err error) {
	defer s.recoverPanic(&err)
	for _, c := range s.changed {
		if c.slot.deferred == nil {
			c.slot.node.Fields()
		}
	}
	return nil
}
