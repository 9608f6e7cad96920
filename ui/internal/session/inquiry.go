package session

import (
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/session/debugger"
	"synod/ui/internal/session/whatif"
)

// Inquiry asks about a session's run: the model checker's queries, the runs to compare with, the run under other settings,
// the debugger and the text search. It changes the run only by adding one that the checker has found.
type Inquiry struct {
	session *Session

	Query      *Search // the last one for the model checker, or nil
	Yield      func()  // called by searches every few states; may be nil
	SearchText string  // what MatchesText looks for

	loops    map[*timeline.Point]*timeline.Point // maps the end of a cycle to its start
	debug    *debugger.Debugger
	origin   *script.Script             // the script before its rules were changed, or nil
	outlines map[*timeline.Point]string // a cache of searchplan.Outline, for FindEffectOfRule
}

func newInquiry(s *Session) *Inquiry {
	return &Inquiry{session: s, loops: map[*timeline.Point]*timeline.Point{}, debug: debugger.New(s.Timeline, s.Script.Head.Never)}
}

// findRun returns the run to the tip of the named branch or to the named point, or nil if there is
// neither.
func (in *Inquiry) findRun(name string) []*timeline.Point {
	for _, b := range in.session.Timeline.Branches() {
		if b.Name == name {
			return b.Tip().Line()
		}
	}
	if p := in.session.Timeline.Find(name); p != nil {
		return p.Line()
	}
	return nil
}

// MatchesText reports whether the user's search text, SearchText, occurs in the narration, caption, description, choice
// or name of p.
func (in *Inquiry) MatchesText(p *timeline.Point) bool {
	for _, note := range in.session.History.TextAt(p) {
		if in.containsQuery(note.Text) {
			return true
		}
	}
	return in.matchesStep(p)
}

// matchesStep reports whether the user's search text occurs in any text that describes the step to p, or in p's name.
func (in *Inquiry) matchesStep(p *timeline.Point) bool {
	story := explain.StoryAt(p)
	if story.Step == nil { // as for the initial state
		return false
	}

	texts := []string{story.Caption(), story.Did, story.Why, story.Details, story.Moment.Headline, story.Moment.Mark, p.Choice.Line(), p.Name}
	for _, e := range story.Events {
		texts = append(texts, e.String())
	}
	return slices.ContainsFunc(texts, in.containsQuery)
}

func (in *Inquiry) containsQuery(text string) bool {
	return strings.Contains(strings.ToLower(text), strings.ToLower(in.SearchText))
}

// CompareWithoutFaults compares the run with the one that has none of the user's recent faults. It returns
// nil if no fault of the user leads to the cursor.
func (in *Inquiry) CompareWithoutFaults() *whatif.ComparedRuns {
	s := in.session
	lastFault := s.LastIntervention().ComparedPoint()
	if lastFault == nil {
		return nil
	}

	// In a reopened recording, what the user did after the fault belongs to the experiment, even if it has
	// not been replayed yet.
	s.playAhead(lastFault.Step + whatif.MaxRequestSteps)
	if s.Mode.Audience == Class {
		return s.Inputs.Compare(s.Sim, s.Timeline, whatif.ForAudience)
	}
	return s.Inputs.Compare(s.Sim, s.Timeline, whatif.ForAuthor)
}

// VisitBranchEnds plays the script from its start, and yields at the end of each branch.
func (in *Inquiry) VisitBranchEnds(yield func() bool) {
	s := in.session
	for s.Begin(); s.NextUnrevealedMove() != nil; s.FollowScript() {
		if s.NextUnrevealedMove().Kind == script.Back && !yield() {
			return
		}
	}
	yield()
}
