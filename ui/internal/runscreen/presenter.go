package runscreen

import (
	tea "charm.land/bubbletea/v2"

	"synod/ui/canvas"
	"synod/ui/internal/layout"
	"synod/ui/internal/overlay"
	"synod/ui/internal/runview"
	"synod/ui/pane"
)

// drawPresenter draws the run without frames or header: the narration on top, where the back row
// of a class can see it, and the picture below.
func (s *Screen) drawPresenter(f *runview.Frame) {
	s.layout = layout.Layout{Bar: layout.OneRowBar(f.W, f.H)}
	if s.IsPresenting() {
		s.layout.Bar.Keys.H = 0 // a class need not see the keys
	}
	if s.statusIsViolation() {
		s.host.SetStatus("") // the narration already shows the violation, with its reason
	}
	rows := f.H - max(1, s.host.StatusRows())
	if banner := s.bannerRows(f.W); banner > 0 {
		rows -= banner
		s.drawBanner(f.Canvas.In(canvas.Rect{Y: rows, W: f.W, H: banner}))
	}
	if s.mode != nil {
		s.mode.DrawPresenter(f, rows)
	} else {
		s.drawPresenterView(f, rows)
	}
	if s.IsPresenting() && s.host.Status() == "" && s.config.Follower == nil && s.mode == nil {
		s.layout.Timeline = s.layout.Bar.Status
		s.drawTimelineRow(f)
	}
	if follower := s.config.Follower; follower != nil && !follower.InSync() && s.host.Status() == "" {
		text := s.host.Expand(follower.SyncStatus() + " · {script}: the lecture")
		f.Canvas.Text(f.W-canvas.Width(text)-1, f.H-1, text, canvas.Select.Bold())
	}
	s.host.DrawStatusBar(f.Canvas, s.layout.Bar)
}

// bigNarrationRows is the height of a sentence, a word in large letters, and a row below them.
const bigNarrationRows = 2 + canvas.LettersHigh

// drawPresenterView draws the narration, the current view and the caption on so many rows.
func (s *Screen) drawPresenterView(f *runview.Frame, rows int) {
	v, captionRows := &s.run.View, s.reserveCaption(captionWidth(f.W), rows)
	rows -= captionRows
	var minPicture, idealPicture int
	showsNetwork := !s.prefersGrid() && s.mainView == pictureView
	if showsNetwork {
		minPicture, idealPicture = s.run.Network().Heights(f.W)
	} else {
		minPicture, idealPicture = pane.LeastLines(v, f.W-2), rows
	}
	narration := pane.StageHeight(v, f.W, rows, minPicture)
	if !s.zoomed {
		needed := narration
		if v.Big {
			needed = max(needed, bigNarrationRows)
		}
		narration = max(narration, s.reserveNarration(needed, f.H/4, func() int { return 2 }))
	}
	s.layout.SplitPresenter(rows, narration, s.zoomed)
	picture := s.layout.Main
	if spare := s.measureCaption(captionWidth(f.W)) + 2; s.captions == captionsIfRoom && !s.zoomed && spare > 2 && picture.H-spare >= idealPicture {
		picture.H -= spare // the network would fill the rows that a caption can have
	}
	showsText := captionRows > 0 || picture != s.layout.Main || s.run.Asks()
	if showsText && s.IsPresenting() && !s.run.IsCovered() && !s.run.Running {
		v.Subject = s.run.Subject()
	}
	area := f.Padded(picture)
	if showsNetwork {
		area = f.Canvas.In(picture)
	}
	s.currentView().draw(area, v)
	pane.Stage(f.Canvas.In(s.layout.Narration), v)
	runview.DrawCondition(f.Canvas.In(s.layout.Narration), s.clusterStatus())
	s.drawCaption(f, rows, captionRows)
}

// captionMode is when the presenter layout shows the script's text.
type captionMode uint8

const (
	captionsIfRoom captionMode = iota // only in rows that the picture leaves empty
	captionsAlways                    // the picture gives up rows for them
	captionsNever
)

// captionWidth limits captions to 100 cells, because longer lines are hard to read.
func captionWidth(windowW int) int { return min(windowW-2, 100) }

func (s *Screen) toggleCaptions() tea.Cmd {
	switch {
	case !s.IsPresenting():
		return s.Notify(msgCaptionsInPane)
	case s.captions == captionsAlways || s.run.Caption.Visible:
		s.captions = captionsNever
		return s.Notify(msgCaptionsOff)
	}
	s.captions = captionsAlways
	return s.Notify(msgCaptionsOn)
}

// reserveCaption returns how many of the rows are set aside for captions. The number is the same
// at every step, so that the picture does not move.
func (s *Screen) reserveCaption(w, rows int) int {
	if s.captions != captionsAlways || s.zoomed {
		return 0
	}
	return min(s.measureCaption(w), rows/4)
}

// measureCaption returns the rows of the script's longest caption at a width.
func (s *Screen) measureCaption(w int) int {
	caption := &s.run.Caption
	if caption.Width != w {
		caption.Width, caption.MaxRows = w, pane.CaptionMost(s.run.Script, w)
	}
	return caption.MaxRows
}

// drawCaption draws the caption in the reserved rows, which start at y. Without any, it uses empty
// rows of the picture, if there is also one to spare above and below.
func (s *Screen) drawCaption(f *runview.Frame, y, reserved int) {
	v, w := &s.run.View, captionWidth(f.W)
	needed := pane.CaptionHeight(v, w)
	s.run.Caption.Visible = false
	if needed == 0 || s.captions == captionsNever || s.zoomed {
		return
	}
	if reserved == 0 {
		y = findEmptyRows(f.Canvas, s.layout.Main, needed+2)
		if y < 0 {
			return
		}
		y, reserved = y+1, needed
	}
	s.run.Caption.Visible = true
	pane.Caption(f.Canvas.In(canvas.Rect{X: 1, Y: y, W: w, H: reserved}), v)
}

// findEmptyRows returns the top of the lowest n consecutive empty rows within r, or -1.
func findEmptyRows(c *canvas.Canvas, r canvas.Rect, n int) int {
	empty := 0
	for y := r.Y + r.H - 1; y >= r.Y; y-- {
		empty++
		if !c.Empty(y) {
			empty = 0
		}
		if empty == n {
			return y
		}
	}
	return -1
}

// toggleCover turns on or off that each new step is hidden until the presenter reveals it.
func (s *Screen) toggleCover() tea.Cmd {
	s.covering = !s.covering
	s.run.SetCover(s.coveredParts())
	if s.covering {
		return s.Notify(msgCoverOn)
	}
	return s.Notify(msgCoverOff)
}

// coveredParts returns what each step hides at first: those parts that the layout shows.
func (s *Screen) coveredParts() pane.Cover {
	switch {
	case !s.covering:
		return 0
	case s.IsPresenting():
		return pane.CoverSentence | pane.CoverObserver
	}
	return pane.CoverAll
}

func (s *Screen) revealNext() tea.Cmd {
	if !s.run.RevealNext() {
		return s.Notify(msgNothingCovered)
	}
	return s.Notify("")
}

// revealOrBlank reveals the next covered part or the answer. With neither, it blanks the screen.
func (s *Screen) revealOrBlank() tea.Cmd {
	s.Notify("")
	if s.run.RevealNext() || s.RevealAnswer() {
		return nil
	}
	return s.host.OpenOverlay(overlay.Blank{})
}

// RevealAnswer shows the audience's votes on the open question or, after those, the right answer.
// It reports whether there was anything to show.
func (s *Screen) RevealAnswer() bool {
	return (s.mode == nil || s.Pairing() != nil) && !s.config.Follower.IsPolling() && (s.config.Lecture.ShowVotes(s.run.Question()) || s.run.Tell())
}

// togglePredicting turns on or off that the user predicts each step before it is taken.
func (s *Screen) togglePredicting() tea.Cmd {
	s.predicting = !s.predicting
	s.run.AskFirst(s.predicting)
	if s.predicting {
		return s.Notify(msgPredictOn)
	}
	return s.Notify(msgPredictOff)
}
