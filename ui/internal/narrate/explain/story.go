package explain

import (
	"slices"
	"strings"

	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate"
)

// Story is the one account of a step: its caption, and then what the caption leaves out. The algorithm's view,
// "why" in plain mode, --why and the text search all read it, so none of them can contradict the screen.
type Story struct {
	narrate.Account
	Moment           Moment // zero for an ordinary step
	Headline, Reason string // the caption
	Details          string // the sentences of the step's rules that the caption does not have
}

// StoryAt returns the story of the step that led to p. Its Step is nil at the start of a run.
func StoryAt(p *timeline.Point) Story {
	account := narrate.Tell(p)
	moment, _ := findMoment(p, account.Step)
	return buildStory(account, moment)
}

// Story returns the full explanation of the step that led to p: a headline, a reason, and the details that those two
// leave out. m is the step's key moment, or zero for an ordinary step.
func (m Moment) Story(p *timeline.Point) Story { return buildStory(narrate.Tell(p), m) }

// buildStory picks the caption of a step from its account and its moment, and keeps the rest as details.
func buildStory(account narrate.Account, m Moment) Story {
	s := Story{Account: account, Moment: m}
	if s.Step == nil {
		return s
	}

	narration := s.Account.Sentence
	faultEffect := s.Effect.String()
	// faultEffect has its text.
	s.Events = slices.DeleteFunc(s.EventsBesideReason(), func(e narrate.Event) bool { return e.Kind == narrate.Blocked })

	// Most moments only repeat the step's narration. A violation, or a headline by the protocol, adds to it.
	hasOwnCaption := m.Headline != "" && (m.IsDeclared || m.Kind == Violation)
	switch {
	case hasOwnCaption:
		s.Headline, s.Reason = m.Headline, m.Reason
	case faultEffect != "":
		s.Headline, s.Reason = FaultHeadline(narration), faultEffect
	default:
		headline, reason := SplitNarration(narration)
		s.Headline, s.Reason = headline, reason.String()
	}

	alreadySaid := s.Caption()
	fullText := []string{narration.Lead, narration.Rest, faultEffect}
	s.Details = omitSaid(alreadySaid, fullText...)
	return s
}

// Caption returns the headline and its reason.
func (s *Story) Caption() string { return strings.TrimSpace(s.Headline + " " + s.Reason) }

// SplitNarration divides the narration of an ordinary step into a headline, which is its first sentence, and a
// reason.
func SplitNarration(s narrate.Sentence) (headline string, reason ranked.Text) {
	return ranked.Join(s.Ranked()).CutFirst()
}

// omitSaid joins the sentences of the texts, except those that occur in said.
func omitSaid(said string, texts ...string) string {
	var fresh []string
	for _, text := range texts {
		for sentence := range prose.Sentences(text) {
			if !strings.Contains(said, strings.TrimSuffix(sentence, ".")) {
				fresh = append(fresh, sentence)
			}
		}
	}
	return strings.Join(fresh, " ")
}
