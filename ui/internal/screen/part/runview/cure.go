package runview

import (
	"synod/engine"
	"synod/ui/internal/narrate/outlook"
)

type cachedCure struct {
	state *engine.World
	cure  outlook.Cure
}

// Cure returns the repairs that a blocked cluster waits for. It is zero if the run goes on with steps of a script or a
// recording, or if the outcome is hidden.
func (r *Run) Cure() outlook.Cure {
	if !r.IsTimed() || r.HasStepsToReplay() || r.IsCovered() {
		return outlook.Cure{}
	}

	if state := r.Timeline.Cursor().State(); r.cure.state != state {
		r.cure = cachedCure{state, outlook.FindCure(state)}
	}
	return r.cure.cure
}
