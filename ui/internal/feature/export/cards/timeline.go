package cards

import (
	"cmp"
	"strconv"

	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/picture/webtimeline"
	"synod/ui/internal/session/pace"
)

// This file has the key moments of a running cluster: its caption, its timeline, and the moves
// between them.

// toneHeadline marks the first line of a caption.
const toneHeadline = "headline"

// timelineRow is the timeline of a running cluster. Programs can reach its fields, so it cannot embed a webtimeline.Row.
type timelineRow struct {
	Width  int             `json:"width"`
	Cursor int             `json:"cursor"`
	End    int             `json:"end"`
	Labels []timelineLabel `json:"labels"`
	Step   int             `json:"step"`
	Hold   float64         `json:"hold,omitempty"` // the part of a hold that is left
}

type timelineLabel struct {
	Remark
	X     int `json:"x"`
	Width int `json:"width"`
}

// layOutTimeline returns the timeline, and keeps it for seekColumn.
func (c *Cluster) layOutTimeline(landscape bool) *timelineRow {
	width := webtimeline.PortraitWidth
	if landscape {
		width = webtimeline.LandscapeWidth
	}
	outline, step := c.pacer.Outline(), c.session.Timeline.Cursor().Step
	outline.FaultsFirst = true
	c.row = outline.LayOut(width)
	row := webtimeline.Of(&c.row)
	t := &timelineRow{Width: row.Width, Cursor: c.row.Column(step), End: row.End, Step: step, Labels: []timelineLabel{}}
	for _, l := range row.Labels {
		t.Labels = append(t.Labels, timelineLabel{Remark{l.Text, l.Tone}, l.X, l.Width})
	}
	if c.running {
		_, t.Hold = c.pacer.Holding()
	}
	return t
}

// captionMoment returns the key moment that the caption tells, or nil. hasCaption is false if captions are off, there has
// been none, or the notes are newer.
func (c *Cluster) captionMoment() (m *moments.Moment, hasCaption bool) {
	m = c.session.Moments.Caption(c.session.Timeline.Cursor())
	if m == nil || (!c.captions && !c.isDemo) || (c.notes != nil && m.Step < c.notesUntil) {
		return nil, false
	}
	if c.running && c.holds && c.speed <= 1 {
		m = c.pacer.Caption(c.speed)
	}
	return m, true
}

// caption returns the headline and the reason of captionMoment, or nil without a caption.
func (c *Cluster) caption() []Remark {
	m, hasCaption := c.captionMoment()
	if !hasCaption {
		return nil
	}
	if m == nil { // no caption could be read in time, and the notes are outdated
		return []Remark{{}}
	}

	tone := toneHeadline
	if m.Kind == explain.Violation {
		tone += " " + toneBad
	}
	if m.Reason == "" {
		return []Remark{{m.Headline, tone}}
	}
	return []Remark{{m.Headline, tone}, {Text: m.Reason}}
}

// seekColumn goes to the step at a column of the last frame's timeline.
func (c *Cluster) seekColumn(column string) {
	x, err := strconv.Atoi(column)
	if err == nil && c.row.Width > 0 {
		c.seekStep(c.row.StepAt(x))
	}
}

func (c *Cluster) seekStep(step int) {
	c.running = false
	c.session.Seek(step)
	c.noteResult("", true)
}

// seekNextMoment goes to the next key moment, and takes new steps if it must.
func (c *Cluster) seekNextMoment() {
	step, known := c.pacer.NextStop()
	if known || step-c.session.Timeline.Cursor().Step > pace.MaxSearchSteps {
		c.seekStep(step)
		return
	}
	c.running = false
	c.runAction(func() string {
		result, _ := c.pacer.PlayToNext()
		return cmp.Or(result.Text, msgIdle)
	})
}
