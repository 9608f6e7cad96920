package export

import (
	"bufio"
	"fmt"
	"image/png"
	"io"
	"iter"
	"strings"
	"time"

	"synod/internal/relay"
	"synod/ui/internal/feature/export/raster"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/fallback"
)

// Film is an animation: the sequence of screens that a run produces. It depends only on the run, so
// exports are reproducible.
type Film struct {
	Title  string // untrusted text
	W, H   int
	Foot   int // the number of key bar rows at the bottom, which HTML omits
	Theme  *canvas.Theme
	Auto   bool // no theme was requested, so HTML follows the reader's light or dark preference around the screens
	ASCII  bool
	Count  int                   // the number of frames; a note that is taller than the screen adds one for each further page
	Rest   time.Duration         // the maximum Hold of any frame
	Frames iter.Seq[*Frame]      // can be iterated repeatedly
	Fonts  *raster.Fonts         // for characters that the embedded font lacks; may be nil
	Run    *transcript.PlayedRun // lets HTML describe the outcome of each step; may be nil
}

// prefetchFrames yields the frames, rendering each in a goroutine while the caller handles the
// previous one.
func (f *Film) prefetchFrames() iter.Seq[*Frame] {
	return func(yield func(*Frame) bool) {
		drawn, stop := make(chan *Frame), make(chan struct{})
		var failure relay.Panic
		defer failure.Resume()
		go func() {
			defer close(drawn)
			defer failure.Catch()
			for frame := range f.Frames {
				select {
				case drawn <- frame:
				case <-stop:
					return
				}
			}
		}()
		for frame := range drawn {
			if !yield(frame) {
				close(stop)
				for range drawn {
					continue // drain until the goroutine exits
				}
				return
			}
		}
	}
}

// Frame is the screen at one moment. Its cells are reused for the third frame after it.
type Frame struct {
	canvas.Shot
	Step     int
	Branch   string
	Chapter  string   // the title of the last chapter that starts here, if any
	Chapters []string // the titles of all that do; nil means only Chapter
	Did      string   // describes the last step; empty at the start
	Why      string   // the reason for that step
	Said     []string // the narration at this moment
	Hold     time.Duration
	Asked    func() []Question // returns the open questions; valid only until the next frame is rendered; may be nil
}

// Question is a multiple-choice question in a frame's narration. The narration after it may reveal
// the answer, so it is hidden until the question is answered.
type Question struct {
	At       int // the index in Frame.Said of the question; its answers follow
	Answers  []Answer
	Because  string
	Answered []canvas.Shot // the screen after each answer, assuming that earlier questions were answered correctly
}

// Answer is one option of a Question.
type Answer struct {
	Text  string
	Right bool
}

// Text writes the frames as plain text. If there are several, a heading describes each step.
func (f *Film) Text(out io.Writer) error {
	w := bufio.NewWriter(out)
	first := true
	for frame := range f.Frames {
		if !first {
			fmt.Fprintln(w)
		}
		first = false
		if f.Count > 1 {
			fmt.Fprintln(w, f.maybeASCII(fmt.Sprintf("== %s", frame.caption())))
		}
		for y := range frame.H {
			fmt.Fprintln(w, rowText(frame.Row(y)))
		}
	}
	return w.Flush()
}

// maybeASCII transliterates s if f.ASCII is set.
func (f *Film) maybeASCII(s string) string {
	if f.ASCII {
		return fallback.Text(s)
	}
	return s
}

// chapterTitles returns the titles of the chapters that start at the frame.
func (f *Frame) chapterTitles() []string {
	if f.Chapters == nil && f.Chapter != "" {
		return []string{f.Chapter}
	}
	return f.Chapters
}

// caption returns the frame's position in the run and a description of its step.
func (f *Frame) caption() string {
	if f.Did == "" {
		return f.positionText()
	}
	return f.positionText() + ": " + f.Did
}

func (f *Frame) positionText() string {
	if f.Branch == "a" {
		return fmt.Sprintf("step %d", f.Step)
	}
	return fmt.Sprintf("step %d of branch %s", f.Step, f.Branch)
}

// rowText returns the text of a row without styles or trailing spaces.
func rowText(row []canvas.Glyph) string {
	var b strings.Builder
	for i := range row {
		b.WriteString(row[i].Text)
	}
	return strings.TrimRight(b.String(), " ")
}

// pngScale is the resolution of a PNG relative to a GIF, in each dimension.
const pngScale = 2

// PNG writes the last frame as a PNG image.
func (f *Film) PNG(out io.Writer) error {
	p, err := raster.New(f.W, f.H, pngScale, f.Theme)
	if err != nil {
		return err
	}
	p.UseFonts(f.Fonts)
	for frame := range f.Frames {
		p.Draw(&frame.Shot)
	}
	return png.Encode(out, p.Image)
}
