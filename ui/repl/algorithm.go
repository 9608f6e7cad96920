package repl

import (
	"synod/engine/timeline"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/session"
)

// algorithmNarrator follows the lines "show algorithm" of a script or of the user. It quotes the listing once, and then
// the lines of each step, until another picture is shown.
type algorithmNarrator struct {
	shows    algorithm.ShowLines
	scripted string          // the argument of the script's line that applied last
	picture  string          // the argument of the last show line, scripted or typed
	quoted   *timeline.Point // the last point whose lines were quoted
}

// showPicture changes to the picture of a show line. If that is the algorithm, it returns the sentences that list it.
func (n *algorithmNarrator) showPicture(s *session.Session, picture string) []string {
	n.picture = picture
	n.quoted = nil

	listing := algorithm.RequestedListing(picture, s.Timeline.Cursor())
	switch {
	case listing == nil:
		return nil
	case !listing.HasCode():
		return []string{"This protocol has no pseudocode. The command why explains a step."}
	}
	return listing.At(nil).DescribeAllLines()
}

// followScript is like showPicture for the picture that the script asks for at the cursor, if that has changed.
func (n *algorithmNarrator) followScript(s *session.Session) []string {
	scripted := n.shows.Current(s.Script, s.Lesson.HasRevealedPane)
	if scripted == n.scripted {
		return nil
	}

	n.scripted = scripted
	return n.showPicture(s, scripted)
}

// quoteStep returns the lines that the step to p has marked, unless it has just done so, or they might answer a question.
func (n *algorithmNarrator) quoteStep(s *session.Session, p *timeline.Point) []string {
	if n.quoted == p || s.Lesson.HasOpenQuestion() || s.Lesson.HasDeferredQuestion() {
		return nil
	}

	n.quoted = p
	if listing := algorithm.RequestedListing(n.picture, p); listing != nil {
		return listing.At(p.Explain()).DescribeMarkedLines()
	}
	return nil
}

// printAlgorithm prints what is new about the algorithm at p.
func (r *repl) printAlgorithm(p *timeline.Point) {
	if r.reader != nil { // a lesson's cards have their own pictures
		return
	}

	r.printLines(r.algorithm.followScript(r.session)...)
	r.printLines(r.algorithm.quoteStep(r.session, p)...)
}
