package abd

import (
	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

func nextWrite(t engine.Turn) string { return "write " + t.Value }

func nextRead(engine.Turn) string { return "read" }
