// Package webtimeline is the timeline of a run on a web page. Free play and the page of a recording share it.
package webtimeline

import "synod/ui/internal/narrate/moments"

// The widths of the timeline in characters, on a phone and on a laptop.
const PortraitWidth, LandscapeWidth = 46, 96

// Row is a moments.Row for a page. Positions are in characters.
type Row struct {
	Width  int     `json:"width"`
	End    int     `json:"end"`
	Labels []Label `json:"labels"`
}

// Label is a word or a symbol on the timeline.
type Label struct {
	Text  string `json:"text"`
	Tone  string `json:"tone,omitempty"` // a class of the page's style sheet
	X     int    `json:"x"`
	Width int    `json:"width"`

	// On the page of a recording, the label leads to Card. On a card before From, it would give away what happens.
	Card int `json:"card,omitempty"`
	From int `json:"from,omitempty"`
}

var tones = map[moments.Class]string{
	moments.Violation: "bad", moments.Fault: "bad", moments.Refusal: "bad", moments.Fork: "warning",
	moments.Recovery: "good", moments.Decision: "good", moments.Repetition: "good",
}

// Of returns a row for a page, with its labels in the same order.
func Of(row *moments.Row) Row {
	out := Row{Width: row.Width, End: row.Column(row.End), Labels: []Label{}}
	for _, l := range row.Labels {
		out.Labels = append(out.Labels, Label{Text: l.Text, Tone: tones[l.Class], X: l.X, Width: l.Width})
	}
	return out
}
