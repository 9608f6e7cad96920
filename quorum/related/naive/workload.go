package naive

import (
	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

// nextRequest alternates between a put and a get of one key.
func nextRequest(t engine.Turn) string {
	if t.Last != nil && t.Last.Name == "put" {
		return "get lunch"
	}
	return "put lunch " + t.Value
}
