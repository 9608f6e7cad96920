package story

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/text/textwidth"
)

// Closing is the screen on which the replay of a recording ends. Only its headline is never empty.
type Closing struct {
	Headline string           // what the users of the cluster got
	Ink      canvas.Style     // its colour; green only if no request is blocked
	Picture  *history.Picture // nil for the cluster
	Earlier  *timeline.Point  // the point at which the cluster is drawn; nil for the last one

	Lead       recap.Statement   // what the headline says first
	Statements []recap.Statement // the findings that it words, in order

	// Both is set if the run has exactly two endings. They are then shown side by side, in place of all else.
	Both []Side

	cited          []*timeline.Point // the steps that it speaks of
	explained      pace.StepRange    // the steps that lead to the result in Picture
	others         []string          // the headlines of the other endings; they are never left out
	faultLines     []string          // what was done to the cluster, in several lengths, longest first
	faultSentences string            // the longest of those without labels, to complete "In ending 2, …"
	note           string            // the author's last one; it is never left out
	reasons        []string          // how the one led to the other, most important first
}

// listRemarks returns all that may follow the headline.
func (c *Closing) listRemarks() []string {
	return removeEmpty(slices.Concat(c.faultLines[:min(1, len(c.faultLines))], []string{c.note}, c.reasons, c.others))
}

// Text returns all that may follow the headline as one paragraph.
func (c *Closing) Text() string { return joinSentences(c.listRemarks()...) }

// Lines returns what follows the headline, so that both have at most so many rows of a width. The faults are shortened
// only if they would leave no row for a reason. The reasons share rows, and the last ones give way.
func (c *Closing) Lines(width, rows int) (lines []string) {
	var others []string
	for _, headline := range c.others {
		others = append(others, textwidth.Wrap(headline, width)...)
	}

	rows -= len(textwidth.Wrap(c.Headline, width)) + len(others)
	for _, form := range c.faultLines {
		lines = textwidth.Wrap(form, width)
		if len(lines)+min(1, len(c.reasons)) <= rows {
			break
		}
	}
	if c.note != "" {
		lines = append(lines, textwidth.Wrap(c.note, width)...)
	}

	sentences := prose.FormatEach(slices.Collect(prose.Sentences(joinSentences(c.reasons...))), strings.TrimSpace)
	fits := func(line string) bool { return textwidth.Cells(line) <= width && !falseDecimal.MatchString(line) }
	for _, text := range prose.Fill(sentences, fits) {
		longer := append(lines, textwidth.Wrap(text, width)...)
		if len(longer) > rows {
			break
		}
		lines = longer
	}
	return append(lines, others...)
}

// falseDecimal matches two sentences that must not share a row, as in "R = 2. 5 of 8 requests failed."
var falseDecimal = regexp.MustCompile(` \d+\. \d`)

// maxRepeatedNote is the width of the longest note that a closing repeats. A longer one is the run's conclusion.
const maxRepeatedNote = 140

// Close returns the closing of a recording that ends at a session's cursor, with its other endings. It returns nil for any
// other script, and if nothing has been decided or broken.
func Close(session *session.Session) *Closing {
	end := session.Timeline.Cursor()
	if !recfile.IsUsersRun(session.Script) {
		return nil
	}

	note, isNarrated := findLastNote(session)
	recording := session.Inputs.OpenRecording(session.Sim, session.Timeline)
	hasFaults := endsOnFaults(session, end, recording)
	mayBeScripted := session.Script.Head.From != "" && (isNarrated || !end.Timing.Timed())
	if !hasFaults && mayBeScripted && !slices.ContainsFunc(end.Line(), session.Inputs.InvolvesUser) { // it has its own conclusion
		return nil
	}

	tour := session.History.Tour(rundoc.Replay)
	begin, _ := session.Journal.Trim()
	hasOthers := nameEnding(tour, end) != ""
	isNoteLong := textwidth.Cells(note) > maxRepeatedNote
	switch both, isPair := pace.NewSchedule(tour).TwoEndings(); {
	case hasOthers && isPair:
		return closeOnBoth(session, begin, both, recording)
	case !hasOthers && (isNoteLong || (!hasFaults && !hasResult(session, end))):
		return nil
	}

	c := conclude(session, begin, end, recording)
	if !isNoteLong {
		c.note = quoteNote(note)
	}
	c.reasons = removeEmpty(append(c.reasons, describeExtent(c.Picture, end)))
	if hasOthers {
		c.addOtherEndings(session, begin, tour)
	}
	return c
}

const noteLabel = "Note: "

// quoteNote returns an author's note as a sentence of a closing, or "" if there is none.
func quoteNote(note string) string {
	if note == "" {
		return ""
	}
	return noteLabel + "“" + note + "”"
}

// hasResult reports whether a run has a violation, a response, a leader or a decision by end.
func hasResult(session *session.Session, end *timeline.Point) bool {
	w := end.State()
	hasResponse := w.History().Last() != nil && w.System().Role(w.History().Last().Client).Client
	return hasResponse || narrate.Violations(end) != nil || recap.CountElections(w) > 0 || findLastDecision(session, end) != ""
}

// describeExtent returns a sentence if a picture, which may be nil, has only one of the keys, or stops before end.
func describeExtent(picture *history.Picture, end *timeline.Point) string {
	switch {
	case picture != nil && picture.Chart().HasOtherKeys:
		return "The picture is the history of the key " + narrate.Clean(picture.Chart().Key) +
			" up to step " + narrate.FormatCount(picture.At.Step) + "."
	case picture != nil && picture.At != end:
		return "The picture is the history up to step " + narrate.FormatCount(picture.At.Step) + "."
	}
	return ""
}

// findLastNote returns the author's note at a session's cursor, and whether a built-in script has narration there.
func findLastNote(session *session.Session) (note string, isNarrated bool) {
	recorded, own := pace.Paragraphs(session.Script), pace.OwnNotes(session.Script)
	for paragraph := range strings.SplitSeq(session.Journal.Annotation(script.Narrate), "\n") {
		paragraph = narrate.Clean(paragraph)
		if recorded[paragraph] && !own[paragraph] {
			isNarrated = true
		} else {
			note = joinSentences(note, paragraph)
		}
	}
	return note, isNarrated
}

// The time for a look at the picture of a closing, and the most for the whole of it.
const pictureTime, maxClosingTime = 6 * time.Second, 15 * time.Second

// holdTime returns how long an animation shows the closing. It is 0 for nil.
func (c *Closing) holdTime() time.Duration {
	if c == nil {
		return 0
	}
	return min(maxClosingTime, pictureTime+moments.ReadingTime(joinSentences(c.Headline, c.Text())))
}

// IsToldInAnimation reports whether the GIF and the cast of a script have an introduction and a closing.
func IsToldInAnimation(s *script.Script) bool { return recfile.IsUsersRun(s) && !s.Head.NoPauses }

// Animate returns the schedule of a cast or a GIF, and its closing, which may be nil. It plays the whole run.
func Animate(steps *pace.Schedule, isGIF bool) (*pace.Schedule, *Closing, error) {
	if !IsToldInAnimation(steps.Script()) {
		return steps, nil, nil
	}
	session, err := session.Open(steps.Script(), presets.Protocols())
	if err != nil {
		return nil, nil, err
	}

	// The script has exactly the stops of the schedule's tour, after the steps that precede its trim.
	session.Begin()
	tour := session.History.Tour(rundoc.View{Verbatim: true})
	session.GoToStop(tour, len(tour.Stops)-1-steps.CountStopsAfter())
	closing := Close(session)
	if isGIF {
		return steps.ForGIF(closing.holdTime(), cmp.Or(closing, &Closing{}).explained), closing, nil
	}
	return steps.ForCast(closing.holdTime()), closing, nil
}
