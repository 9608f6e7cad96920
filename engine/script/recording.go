package script

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/engine/variant"
)

// RecordingHead returns a header with the configuration of a run that starts in w, as today's recordings have it.
func RecordingHead(head Head, w *engine.World) Head {
	head.Version, head.Encoding = LanguageVersion, variant.EncodingVersion
	head.Protocol = w.System().Protocol().Name
	head.Config = w.System().Config()
	return head
}

// Record returns a recording of the steps that lead to end.
func Record(head Head, end *timeline.Point) *Script {
	line := end.Line()
	s := &Script{Head: RecordingHead(head, line[0].State())}
	for _, p := range line[1:] {
		s.Entries = append(s.Entries, EntriesFor(p)...)
	}
	return s
}

// EntriesFor returns the entries that a recording has for the step to p: the delays that precede it, and the step
// with its fingerprint and timing. They name no author.
func EntriesFor(p *timeline.Point) (entries []Entry) {
	step := stepEntry(p)
	for _, delivery := range step.delays {
		entries = append(entries, DelayEntry(p.Parent, delivery))
	}
	entries = append(entries, step)
	attachDelays(entries)
	return entries
}

// stepEntry returns the entry for the step to p.
func stepEntry(p *timeline.Point) Entry {
	e := Entry{Kind: Choose, Choice: p.Choice, Print: p.State().Fingerprint(), Printed: true, timing: timingOf(p)}
	if p.Choice.Verb.OfMessage() && len(p.Choice.Text) > maxRecordedText {
		e.Choice = shortChoice(p.Parent.State(), p.Choice)
	}
	e.noteDelays(p)

	// A program may put anything in a timing, and so may a damaged file. The comment of earlier releases holds that.
	hasOddDraws := e.timing.hasDraws && p.Timing.Keyed != "" && !validDraws.MatchString(p.Timing.Keyed)
	if hasOddDraws || e.listDelayed(p.Parent) != p.Timing.Delayed {
		e.delays, e.EndsDelay, e.timing.hasDraws, e.timing.hasSchedulerComment = nil, false, false, true
	}
	return e
}

// DelayEntry returns the entry that delays a delivery at p.
func DelayEntry(p *timeline.Point, delivery engine.Choice) Entry {
	if len(delivery.Text) > maxRecordedText || strings.ContainsAny(delivery.Text, "#;") {
		delivery = shortChoice(p.State(), delivery) // no fingerprint marks the end of the text
	}
	return Entry{Kind: Delay, Choice: delivery}
}

// maxRecordedText is the length above which a recording omits the text of a message.
const maxRecordedText = 512

// shortChoice returns a choice that identifies the message of c by its ordinal instead of its text. A line thus stays
// within maxLine even if the text is a whole log.
func shortChoice(w *engine.World, c engine.Choice) engine.Choice {
	short := c
	for short.Text = ""; short.N <= w.InFlight(); short.N++ {
		if full, err := findDelivery(w, asDelivery(short)); err == nil && full == asDelivery(c) {
			return short
		}
	}
	return c
}

// Salvage returns the intact part of a recording whose writer was killed, dropping a truncated last
// line. A valid last line stays, and gets its newline.
func Salvage(src []byte) []byte {
	text := strings.TrimRight(string(src), "\x00")
	end := strings.LastIndexByte(text, '\n') + 1
	if end == len(text) || isLastLineTruncated(text) {
		return []byte(text[:end])
	}
	return []byte(text + "\n")
}

// isLastLineTruncated reports whether a recorder was interrupted in the last line of text, which has
// no newline. The line is then invalid, a step that lacks its fingerprint, or an input that may lack its end.
func isLastLineTruncated(text string) bool {
	if strings.Contains(text, "\n# "+endMark+"\n") {
		return false // the user added the line to a complete recording
	}
	s, err := Parse("", []byte(text))
	if err != nil || len(s.Entries) == 0 {
		return err != nil
	}
	last := &s.Entries[len(s.Entries)-1]
	byRecorder := s.CutOff() || slices.ContainsFunc(s.Entries, func(e Entry) bool { return e.Printed })
	isInput := last.Kind == Delay || last.Kind == Queue || last.Kind == WhatIf
	return byRecorder && (isInput || (last.Kind == Choose && !last.Printed))
}

// A complete recording ends with endMark, and endPromise in its header says so. A file with the
// promise but without the mark was truncated. Older recordings have neither. Both are comments, so
// that every version of the program can read them.
const (
	endMark    = "the end of the recording"
	endPromise = "the last line of a complete recording is a comment that marks its end"
	// oldEndPromise is endPromise in the recordings of earlier releases.
	oldEndPromise = "without its last line, which is a comment that says so, this recording was cut off"
)

// PromiseEnd adds a comment to a recording's header which says that the file ends with End, so that
// truncation can be detected.
func (h *Head) PromiseEnd() {
	h.Comments = append(slices.DeleteFunc(slices.Clone(h.Comments), isEndPromise), headComment{Text: endPromise})
}

func isEndPromise(c headComment) bool { return c.Text == endPromise || c.Text == oldEndPromise }

// End returns the comment that ends a complete recording.
func End() Entry { return Entry{Kind: Comment, Text: endMark} }

// Ended returns the text of a recording with the end mark appended, if its header promises one and
// it is missing.
func Ended(text string) string {
	promised := strings.Contains(text, endPromise) || strings.Contains(text, oldEndPromise)
	if end := "# " + endMark + "\n"; promised && !strings.HasSuffix(text, end) {
		return text + end
	}
	return text
}

// CutOff reports whether a recording is truncated: it lacks the end mark that its header promises.
func (s *Script) CutOff() bool {
	return slices.ContainsFunc(s.Head.Comments, isEndPromise) &&
		!slices.ContainsFunc(s.Entries, func(e Entry) bool { return e.Kind == Comment && e.Text == endMark })
}
