package pane

import (
	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/picture/canvas"
)

// Cover is a set of screen parts that a presenter hides from the audience.
type Cover uint8

// The parts that can be covered, in the order in which they are revealed.
const (
	CoverSentence   Cover = 1 << iota // the description of the last step
	CoverObserver                     // global facts, which no node knows
	CoverProperties                   // the status of the properties
	CoverPreview                      // the preview of the selected choice
	CoverAll        = CoverSentence | CoverObserver | CoverProperties | CoverPreview
)

// Topmost returns the part to reveal next, or 0 if nothing is covered.
func (c Cover) Topmost() Cover { return c & -c }

func (v *View) isCovered(what Cover) bool { return v.Covered&what != 0 }

// Placeholders for covered parts.
const (
	coverSentence   = "What just happened, and why?"
	coverObserver   = "what does the observer know that no node does?"
	coverProperties = "Which properties were exercised?"
	coverPreview    = "if taken: what will happen?"
)

// hiddenStep returns the placeholder for the description of a covered step.
func (v *View) hiddenStep() stepText {
	return stepText{Did: v.coverText(coverSentence)}
}

// coverText returns a placeholder followed by the key that reveals the part.
func (v *View) coverText(what string) string {
	if v.OmitsKeys {
		return what
	}
	return what + "  · " + v.keyOf("show") + " reveals it"
}

func drawCovered(c *canvas.Canvas, text string) { c.Text(0, 0, text, canvas.Select.Bold()) }

// observedWorld returns the state whose global facts are shown: the previous one while the step's
// outcome is withheld.
func (v *View) observedWorld() *engine.World {
	if v.HidesOutcome && v.Before != nil {
		return v.Before
	}
	return v.World
}

// hidesStep reports whether the step that led to p is covered or withheld.
func (v *View) hidesStep(p *timeline.Point) bool {
	return p == v.Point && (v.HidesOutcome || v.isCovered(CoverSentence))
}

// visibleName returns the name of a point, or "" if it could give a hidden step away.
func (v *View) visibleName(p *timeline.Point) string {
	if v.hidesStep(p) {
		return ""
	}
	return p.Name
}
