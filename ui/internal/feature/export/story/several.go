package story

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/session/whatif"
)

// This file closes a replay that has several endings.

// Side is one of the two endings of a run.
type Side struct {
	Last        string // the ID of its last point, which is valid in any session of the same script
	Title, Text string
	Reasons     string // sentences that follow Text if there is room, the most important first
}

// closeOnBoth returns the closing that sets two endings side by side, as a lecture does. The audience of a replay has no
// lecturer, so each side also says what has come of it. recording is that of the ending at the cursor, and may be nil.
func closeOnBoth(session *session.Session, begin int, both [2]pace.Ending, recording *whatif.Recording) *Closing {
	c := &Closing{}
	for _, ending := range both {
		var ownRecording *whatif.Recording
		if ending.Last == session.Timeline.Cursor() {
			ownRecording = recording
		}

		own := conclude(session, begin, ending.Last, ownRecording)
		note := quoteNote(narrate.Clean(strings.ReplaceAll(ending.Note, "\n", " ")))
		paragraphs := removeEmpty([]string{own.Headline, note, cmp.Or(own.faultLines...)})
		c.Both = append(c.Both, Side{
			Last:    ending.Last.ID(),
			Title:   ending.Title,
			Text:    strings.Join(paragraphs, "\n"),
			Reasons: joinSentences(own.reasons...),
		})
		c.others = append(c.others, narrate.Capitalize(ending.Title)+": "+joinSentences(paragraphs...))
	}

	c.Headline, c.others = c.others[0], c.others[1:]
	return c
}

// DescribeOutcome returns the headline for one of the endings of a session.
func DescribeOutcome(session *session.Session, end *timeline.Point) string {
	begin, _ := session.Journal.Trim()
	return conclude(session, begin, end, nil).Headline
}

// describeIn returns all that may follow the headline as a paragraph about the ending with a name, such as "ending 2".
func (c *Closing) describeIn(name string) string {
	text := c.Text()
	switch {
	case text == "":
		return ""
	case c.faultLines != nil:
		return "In " + name + ", " + c.faultSentences + strings.TrimPrefix(text, c.faultLines[0])
	case c.note != "":
		return narrate.Capitalize(name) + " has the note " + strings.TrimPrefix(text, noteLabel)
	}
	return narrate.Capitalize(name) + ": " + text
}

// addOtherEndings names the ending at a session's cursor, which c is about, and adds the headlines of the tour's others.
func (c *Closing) addOtherEndings(session *session.Session, begin int, tour *rundoc.Tour) {
	own := session.Timeline.Cursor()
	c.Headline = labelEnding(tour, own, c.Headline)
	for _, end := range tour.Endings[max(0, len(tour.Endings)-maxClosedEndings):] {
		if end != own {
			c.others = append(c.others, labelEnding(tour, end, conclude(session, begin, end, nil).Headline))
		}
	}
}

// nameEnding returns a title such as "Ending 2" if p is one of several endings of a tour, and otherwise "".
func nameEnding(tour *rundoc.Tour, p *timeline.Point) string {
	if len(tour.Endings) < 2 || !slices.Contains(tour.Endings, p) {
		return ""
	}
	return narrate.Capitalize(tour.NameEnding(p))
}

// labelEnding puts the name of the ending at p, if it has one, before its headline.
func labelEnding(tour *rundoc.Tour, p *timeline.Point, headline string) string {
	if name := nameEnding(tour, p); name != "" {
		return name + ": " + headline
	}
	return headline
}
