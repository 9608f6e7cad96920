package naive

import (
	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

// proposeOnce has each client propose one value, and again only if a crash ended the attempt.
func proposeOnce(t engine.Turn) string {
	if t.Succeeded() {
		return ""
	}
	return "propose " + t.Value
}
