package command

import (
	"synod/engine/timeline"
	"synod/ui/internal/session"
)

// ClientSwitch switches the automatic clients off at the user's first request, and on again if that is undone.
type ClientSwitch struct {
	hasRequest bool            // the user has made a request by hand
	offAt      *timeline.Point // where that has switched the clients off; nil if it has not, or the user has set them since
}

// NoteRequest notes a request that the user has made at a point, and reports whether it switches the clients off.
func (c *ClientSwitch) NoteRequest(s *session.Session, at *timeline.Point) (switchesOff bool) {
	switchesOff = s.Sim.Clients && !c.hasRequest
	if switchesOff {
		s.Sim.Clients = false
	}
	isEarlierRequest := c.offAt != nil && at.Step < c.offAt.Step // the user has rewound the run
	if switchesOff || isEarlierRequest {
		c.offAt = at
	}
	c.hasRequest = true
	return switchesOff
}

// NoteUndo switches the clients on again if no request of the user is left, and reports whether it has done so.
func (c *ClientSwitch) NoteUndo(s *session.Session) (switchesOn bool) {
	isInChallenge := s.Lesson.Challenge().Challenge != nil // which keeps the clients off
	if c.offAt == nil || isInChallenge || len(s.Queued()) > 0 {
		return false
	}
	for p := s.Timeline.Cursor(); p.Step > c.offAt.Step; p = p.Parent {
		if s.Moments.IsOwnRequest(p) {
			return false
		}
	}
	s.Sim.Clients, *c = true, ClientSwitch{}
	return true
}

// IsOffByRequest reports whether the clients are off only because the user has made a request.
func (c *ClientSwitch) IsOffByRequest() bool { return c.offAt != nil }

// NoteSetting notes that the user has set the clients. That choice outlasts an undo.
func (c *ClientSwitch) NoteSetting() { c.offAt = nil }

// Inherit switches the clients off in a new run that begins with a request of an old one.
func (c *ClientSwitch) Inherit(s *session.Session, old ClientSwitch) {
	s.Sim.Clients, c.hasRequest = false, true
	if old.offAt != nil {
		c.offAt = s.Timeline.Cursor()
	}
}
