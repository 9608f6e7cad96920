// Package live lets an audience follow a presenter's run. The presenter's screen appends one JSON
// line per change to a Feed, and a follower reconstructs the state by reading from the start of the
// latest run. A Room counts the followers and their votes. Package server delivers both over HTTP.
package live

import (
	"bytes"
	"encoding/json"
	"strings"
)

// Event is one line of a feed: an addition to the recording and the presenter's position after it.
type Event struct {
	Run     string           `json:"run,omitempty"`    // starts the run with this name afresh; empty continues the current one
	Text    string           `json:"text,omitempty"`   // the text appended to the recording
	At      string           `json:"at,omitempty"`     // the point being shown, as the recording names it
	End     string           `json:"end,omitempty"`    // the end of the current branch
	Visits  []int            `json:"visits,omitempty"` // for each visit whose text is shown at At, the number of moves up to it
	Labels  string           `json:"labels,omitempty"` // the label set in use
	Results []QuestionResult `json:"told,omitempty"`   // the results of the questions asked so far, in order
	Ask     int              `json:"ask,omitempty"`    // the ID of the question open for voting, or 0
	Asked   bool             `json:"asked,omitempty"`  // the audience sees an open question at this point
	Seen    bool             `json:"seen,omitempty"`   // the audience sees the step's outcome
	Over    bool             `json:"over,omitempty"`   // the feed has ended
	Beside  *Beside          `json:"beside,omitempty"` // the second run of a comparison; part of the position

	// Right reveals the correct answers of questions, by index in Results and in script syntax. Until
	// then, the recording marks every answer as correct.
	Right map[int]string `json:"right,omitempty"`
	// Card is the same state rendered for pages that do not run the program. It is sent in a
	// separate feed. In the main feed, it has only the text of a conclusion that the presenter shows.
	Card json.RawMessage `json:"card,omitempty"`
}

// Beside is the second run of a comparison, as far as the audience has seen it.
type Beside struct {
	Text    string `json:"text"` // a script with the steps up to the point being shown, and the narration there
	Moment  int    `json:"moment,omitempty"`
	Moments int    `json:"moments,omitempty"`

	// Contrast is the question that the two runs answer differently, with each run's answer and reason.
	Contrast string    `json:"contrast,omitempty"`
	Words    [2]string `json:"words,omitzero"`
	Reasons  [2]string `json:"reasons,omitzero"`

	Asks     bool           `json:"asks,omitempty"`     // a question of either script is shown instead
	Question string         `json:"question,omitempty"` // that of the second script, masked until it is answered
	Result   QuestionResult `json:"told,omitzero"`
}

// QuestionResult is the displayed result of a question.
type QuestionResult struct {
	Answer int   `json:"answer,omitempty"` // the one-based answer that was given; 0 while the question is open
	Counts []int `json:"counts,omitempty"` // the votes per answer; nil if they are hidden
	Poll   int   `json:"poll,omitempty"`   // the ID of its latest poll, by which a page remembers its vote
}

// marshalLine encodes the event as one line of JSON.
func (e *Event) marshalLine() []byte {
	var text bytes.Buffer
	out := json.NewEncoder(&text)
	out.SetEscapeHTML(false) // most steps contain a >
	if err := out.Encode(e); err != nil {
		panic(err) // an Event always encodes
	}
	return text.Bytes()
}

// Read merges the events in lines into one. It skips malformed lines.
func Read(lines string) Event {
	var all Event
	for line := range strings.Lines(lines) {
		var e Event
		if json.Unmarshal([]byte(line), &e) == nil {
			all.Add(e)
		}
	}
	return all
}

// Add merges next into e, so that e has the effect of both.
func (e *Event) Add(next Event) {
	if next.Run == "" {
		next.Run, next.Text = e.Run, e.Text+next.Text
		for q, right := range e.Right {
			if next.Right == nil {
				next.Right = map[int]string{}
			}
			next.Right[q] = right
		}
	}
	if next.At == "" { // the event carries no position
		next.At, next.End, next.Labels, next.Results, next.Ask, next.Asked, next.Seen = e.At, e.End, e.Labels, e.Results, e.Ask, e.Asked, e.Seen
		next.Visits, next.Beside = e.Visits, e.Beside
	}
	*e = next
}
