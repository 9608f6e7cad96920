package pane

import (
	"slices"

	"synod/ui/canvas"
	"synod/ui/scene"
	"synod/ui/scene/cells"
)

// TaughtHeight returns the number of lines that a student must read at the cursor, at width w: a
// question with its explanation, or a lesson's narration, plus one for the overflow hint. It
// returns 0 if there is neither.
//
// Deprecated: Use Pages, which returns 0 for text that must be seen at once, and WhatHeight.
func TaughtHeight(v *View, w int) int {
	const hintLines = 1
	content := cachedWhatContent(v, w)

	// The student reads the explanation of the last answer, or else the lesson's narration.
	textLines := len(content.blocks[answeredBlock].lines)
	if textLines == 0 && content.favorsNarration {
		textLines = len(content.blocks[narrationBlock].lines)
	}

	if textLines == 0 && !v.hasOpenQuestion() {
		return 0
	}
	return textLines + len(content.blocks[questionBlock].lines) + hintLines
}

// Notable is What for a run that moves too fast to read each step: it draws the caption of v.Moment.
//
// Deprecated: Set View.Running and call What.
func Notable(c *canvas.Canvas, v *View) {
	running := *v
	running.Running = true
	What(c, &running)
}

// Compared draws the text of a comparison.
//
// Deprecated: Use DrawText, which also returns where the pictures go.
func Compared(c *canvas.Canvas, b *Beside) {
	w, h := c.Size()
	text := b.composeText(w, w, false, false)
	text.allocate(questionRank, rankCount, h)
	slices.Concat(text.both, text.runs[0], text.runs[1]).draw(c, &b.View[0])
}

// ComparedHeight returns the number of lines for Compared on a screen of height h.
//
// Deprecated: DrawText divides the screen itself.
func ComparedHeight(h int) int { return 1 + canvas.LettersHigh + min(2, max(0, (h-24)/8)) }

// QuestionHeight returns the number of lines that Question needs at width w.
//
// Deprecated: DrawText divides the screen itself.
func (b *Beside) QuestionHeight(w int) int {
	if b.Question == nil {
		return 0
	}
	return len(questionLines(&b.View[0], b.Question, w))
}

// LinesBelow returns the height of the picture from the footer of decided values down.
//
// Deprecated: Nothing in synod uses it. For a scene.Plan p, it is p.H - p.Feet.
func LinesBelow(v *View) int {
	p, _ := v.layOutScene(1<<10, 1<<10)
	return p.H - p.Feet
}

// Boxed reports whether all hosts fit, with frames, in a picture of w by h cells.
//
// Deprecated: Nothing in synod uses it. For a scene.Plan p, frames are drawn if p.Size <
// scene.Bare.
func Boxed(v *View, w, h int) bool {
	p, left := v.layOutScene(w, h)
	return left == 0 && p.Size < scene.Bare
}

// Spare returns how many of h lines the picture leaves empty.
//
// Deprecated: Use LeastLines. The picture adapts to any greater height.
func Spare(v *View, w, h int) int {
	p, _ := v.layOutScene(w, h)
	return max(0, h-p.H)
}

// StripLines returns the number of lines that the run's pictures can use at width w, and the
// minimum for the current one.
//
// Deprecated: Use LeastLines. The picture adapts to any greater height.
func StripLines(v *View, w int) (want, least int) {
	return v.maxHeights(w, v.currentScene())[0], LeastLines(v, w)
}

// Takes returns the number of lines, at most limit, that the run's pictures use at width w.
//
// Deprecated: Use LeastLines. The picture adapts to any greater height.
func Takes(v *View, w, limit int) int {
	for _, n := range v.maxHeights(w, v.currentScene()) {
		if n <= limit {
			return n
		}
	}
	return limit
}

// heights is the maximum height of a run's pictures, by scene.Size.
type heights [scene.Least + 1]int

func (h *heights) includeScene(s *scene.Scene, w int) {
	for size := range h {
		h[size] = max(h[size], s.Tall(cells.Ruler, w, scene.Size(size)))
	}
}

// maxHeights returns the maximum heights of the run's pictures at width w, including that of s.
func (v *View) maxHeights(w int, s *scene.Scene) *heights {
	p := v.sharedLayout()
	k := p.heights.get(w, func() *heights {
		k := &heights{}
		for _, s := range p.allScenes() {
			k.includeScene(s, w)
		}
		return k
	})
	if v.Cache == nil {
		k.includeScene(s, w)
	} else if now := &v.Cache.scene; !slices.Contains(now.measured, w) {
		k.includeScene(s, w)
		now.measured = append(now.measured, w)
	}
	return k
}

// Copy returns an independent copy.
//
// Deprecated: Assign the value.
func (s Still) Copy() Still { return s }

// Caption draws the narration at the cursor for a projector, unless anything is covered. Lines that
// do not fit are counted.
//
// Deprecated: Use Stage, which includes the narration.
func Caption(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	p := newPalette(v.World.System())
	lines := captionLines(v, w)
	for y, l := range lines[:min(h, len(lines))] {
		l.draw(c, &p, y)
	}
	if left := len(lines) - h; left > 0 && h > 0 {
		drawRightAligned(c, h-1, " "+moreText(left), canvas.Select.Bold())
	}
}

// CaptionHeight returns the number of lines that Caption needs at width w.
//
// Deprecated: Use StageHeight.
func CaptionHeight(v *View, w int) int { return len(captionLines(v, w)) }
