package runview

import (
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
)

// Pairing is what a comparison shows at one moment. A presenter's screen reports it, and a follower's
// screen reproduces it.
type Pairing struct {
	Second          *session.SecondRun
	Right           *timeline.Point // the point of the second run
	Moment, Moments int             // see pane.ComparisonView

	Question *script.Entry      // the question of either script that is on the screen, or nil
	Contrast narrate.AnswerPair // what the runs answer differently; empty while Question is set
}
