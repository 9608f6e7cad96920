package export

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/feature/export/raster"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/rulescenario"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/network"
)

// Figure is an illustration for a slide or a paper: one or more panels with a state each, or a
// sequence diagram. It uses the words of the network view, and ends with a legend.
type Figure struct {
	Run      *transcript.PlayedRun
	Panels   []Panel
	Time     *diagram.Sequence // if set, drawn instead of Panels
	Grid     bool              // the panels show the state grid, or the history, instead of the network
	Messages bool              // show all messages in flight, not only those that a panel's step has sent
	Dark     bool
	Bare     bool // omit the title and captions
	ASCII    bool // write non-ASCII characters as XML character references

	Fonts *raster.Fonts // for characters that the embedded fonts of a PNG lack; may be nil

	isDefault bool   // its panels are the key steps, since no steps were named
	history   string // the form of the history; "" selects it by the latest events
	algorithm string // the argument of the show line that replaces the grid by the algorithm, or ""
	summary   string // follows the title
	compact   bool   // grids have narrow columns, and only a host's state beside its row
}

// notCompared is the side of a panel that is not part of a comparison.
const notCompared = 0

// Panel is one state of a run with its caption.
type Panel struct {
	At, Since *timeline.Point // changes after Since are highlighted; nil means the previous step
	Title     string

	showsStep  bool            // the panel is about the step to At: its messages and effects are shown
	asks       bool            // a question about the state follows, so an observer's knowledge is hidden
	heading    string          // spans the panel's row
	note       string          // follows the title in regular type
	side       int             // in a comparison: 1 or 2; otherwise notCompared
	beside     *timeline.Point // in a comparison: the other run's point
	fromScreen *exhibit.Panel  // what a screen shows; nil if the figure chooses that
}

// Figure dimensions, in SVG units.
const (
	figureWidth = 1000 // the width at which text is legible when printed 160 mm wide
	margin      = 12
	panelGap    = 28
	lineHeight  = 21
	spaceBelow  = 10
)

// SVG writes the figure as an SVG document.
func (f *Figure) SVG(out io.Writer) error {
	title := f.Run.Script.Head.Title
	if sys := f.Run.End.State().System(); len(rulescenario.RulesOff(sys)) == 0 { // or else the real system would not behave so
		title = explain.TitleWithSystem(sys, title)
	}
	return f.writeScaled(out, title, false)
}

// PNG writes the figure as a PNG image with two pixels per SVG unit.
func (f *Figure) PNG(out io.Writer) error {
	var document bytes.Buffer
	if err := f.SVG(&document); err != nil {
		return err
	}
	return f.Fonts.PaintSVG(out, &document)
}

// writeScaled writes the figure as SVG. For a printed page it is scaled down, and time runs down.
func (f *Figure) writeScaled(out io.Writer, title string, forPage bool) error {
	ink, scale := vector.Light, 1.0
	if f.Dark {
		ink = vector.Dark
	}
	if forPage {
		scale = pageWidth / figureWidth
	}
	var body drawing
	var key legend
	if f.Time != nil {
		body = f.drawSequence(ink, &key, forPage)
	} else {
		body = f.drawPanels(ink, &key)
	}
	page := newColumn(ink, body.width)
	page.height = spaceBelow
	if !f.Bare && title != "" && !f.isComparison() {
		page.addText(title, ink.Black, true)
		page.addText(f.summary, ink.Faint, false)
		page.height += spaceBelow
	}
	if altered := f.describeAlteredRules(); altered != "" {
		page.addText(altered, ink.Bad, true)
		page.height += spaceBelow
	}
	page.add(0, body)
	key.appendTo(page)
	page.height += spaceBelow
	if f.isDefault && !f.Bare && !forPage {
		page = padToSlide(page)
	}
	return writeSVG(out, page.Writer, title, page.width, page.height, scale, f.ASCII)
}

// padToSlide centres a page in the smallest area of 16 by 9 that holds it.
func padToSlide(page *column) *column {
	slide := newColumn(page.Ink, max(page.width, page.height*16/9))
	height := max(page.height, slide.width*9/16)
	slide.placeAt((slide.width-page.width)/2, (height-page.height)/2, page.finish())
	slide.height = height
	return slide
}

// describeAlteredRules names the rules that are off or mutated. A network has that in its status line,
// and a comparison in the caption of each side.
func (f *Figure) describeAlteredRules() string {
	switch {
	case f.Time != nil && len(f.Time.Moments) > 0:
		return network.DescribeDepartures(f.Time.Moments[0].Point.State().System())
	case f.Time == nil && f.Grid && !f.isComparison():
		return network.DescribeDepartures(f.Panels[0].At.State().System())
	}
	return ""
}

// drawing is SVG elements with their top left corner at the origin.
type drawing struct {
	elements      string
	width, height int
	top           int // the y by which drawings in a row are aligned
}

// column stacks text and drawings from top to bottom.
type column struct {
	*vector.Writer
	width, height int
}

// minColumnWidth keeps the text around a narrow drawing from wrapping into many lines.
const minColumnWidth = 360

func newColumn(ink *vector.Ink, width int) *column {
	return &column{Writer: &vector.Writer{Ink: ink}, width: max(width, minColumnWidth)}
}

// The font weights for column.addText.
const regularType, boldType = false, true

// addText appends wrapped text, which may be empty.
func (c *column) addText(text, colour string, bold bool) {
	measure := vector.PlainWidth
	if bold {
		measure = vector.BoldWidth
	}
	for _, line := range diagram.Wrap(measure, narrate.Clean(text), c.width-2*margin) {
		c.Text(margin, c.height, line, colour, bold)
		c.height += lineHeight
	}
}

// place puts a drawing at x on the current line, without advancing.
func (c *column) place(x int, d drawing) { c.placeAt(x, 0, d) }

// placeAt is like place, but y below the current line.
func (c *column) placeAt(x, y int, d drawing) {
	c.Add("<g transform=\"translate(%d %d)\">\n%s</g>", x, c.height+y, d.elements)
}

func (c *column) add(x int, d drawing) {
	c.place(x, d)
	c.height += d.height
}

func (c *column) finish() drawing {
	return drawing{elements: c.String(), width: c.width, height: c.height}
}

// writeSVG wraps the drawing in w in an SVG document whose display size is multiplied by scale.
func writeSVG(out io.Writer, w *vector.Writer, title string, width, height int, scale float64, ascii bool) error {
	text := fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" width="%.0f" height="%.0f" font-family="Arial, Helvetica, 'Liberation Sans', sans-serif" font-size="16">`+
		"\n<title>%s</title>\n"+`<rect width="%d" height="%d" fill="%s"/>`+"\n%s</svg>\n",
		width, height, scale*float64(width), scale*float64(height), escapeXML(title), width, height, w.Paper, w.String())
	if ascii {
		text = prose.EscapeNonASCII(text, prose.CharacterReference)
	}
	_, err := io.WriteString(out, text)
	return err
}

// escapeXML escapes s for XML and removes control characters.
func escapeXML(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(narrate.Clean(s))) // writing to a strings.Builder cannot fail
	return b.String()
}

// setTimeRange makes the figure a sequence diagram of a step range such as 3..12.
func (f *Figure) setTimeRange(steps string) error {
	s, err := Find(f.Run, steps)
	if err != nil {
		return err
	}
	from, to := max(1, s.From), s.To
	switch {
	case s.Away != "":
		return fmt.Errorf("'%s' is not on the branch that leads to the end of the run; a sequence diagram shows only that branch", s.Away)
	case to < from:
		return fmt.Errorf("the range contains no step; the run has steps 1 to %d", f.Run.End.Step)
	}
	f.Time = diagram.SequenceOf(f.Run.Line(), from, to)
	return nil
}

// Chapters is the argument to FigureOf that selects one panel per chapter.
const Chapters = "chapters"

// FigureOf returns a figure of r. steps is a comma-separated list of steps, marks or chapter titles
// (a panel each), a range such as 3..12 (a sequence diagram), or Chapters (a panel for the end of
// each chapter). Empty means the key steps: those that the header names, or else the first violation, or
// else the last. The key steps show the history or the state grid. Of other steps, several show the
// grid, and a single one the picture that the terminal shows.
func FigureOf(r *transcript.PlayedRun, steps string) (f *Figure, err error) {
	f = &Figure{Run: r}
	m := newMomentIndex(r)
	switch {
	case steps == "":
		return f, f.addKeyPanels(m)
	case steps == Chapters:
		err = f.addChapterPanels(m)
	case strings.Contains(steps, ".."):
		err = f.setTimeRange(steps)
	default:
		err = f.addNamedPanels(m, strings.Split(steps, ","))
	}
	f.Grid = len(f.Panels) > 1
	if len(f.Panels) == 1 {
		f.setPicture(scriptedPicture(r, f.Panels[0].At))
	}
	return f, err
}

// pictureWords are the arguments of show, and the first words of the header's figure, that select a picture.
var pictureWords = []string{"network", "grid", "versions", "operations"}

// setPicture selects one of pictureWords or the algorithm, or the network if word is empty.
func (f *Figure) setPicture(word string) {
	f.Grid, f.history, f.algorithm = word != "" && word != "network", "", ""
	if isAlgorithm(word) {
		f.algorithm = word
	} else if f.Grid && word != "grid" {
		f.history = word
	}
}

// selectsPicture reports whether e, which may be nil, is a show line that replaces the picture.
func selectsPicture(e *script.Entry) bool {
	return e != nil && e.Kind == script.Show && (slices.Contains(pictureWords, e.Text) || isAlgorithm(e.Text))
}

// scriptedPicture returns the picture that the script asks for at a point, or "".
func scriptedPicture(r *transcript.PlayedRun, at *timeline.Point) (word string) {
	current := ""
	for _, ev := range r.Events {
		if e := ev.Entry; selectsPicture(e) {
			current = e.Text
		}
		if ev.Point == at {
			word = current
		}
	}
	return word
}

// addNamedPanels adds a panel for each name, with the note there as its caption. The narration of a built-in
// scenario is too long for several panels.
func (f *Figure) addNamedPanels(m *momentIndex, names []string) error {
	for _, name := range names {
		p, err := m.findEndpoint(strings.TrimSpace(name))
		if err != nil {
			return err
		}
		f.addPanel(m, p)
		if last := &f.Panels[len(f.Panels)-1]; last.showsStep && (len(names) == 1 || !f.Run.Script.BuiltIn) {
			last.note = cmp.Or(noteAt(f.Run, last.At), last.note)
		}
	}
	return nil
}

// addChapterPanels adds a panel for each chapter that has steps.
func (f *Figure) addChapterPanels(m *momentIndex) error {
	if len(m.chapters) == 0 {
		return errors.New("the run has no chapters; name steps, such as 3,7,12")
	}
	for i := range m.chapters {
		if p := m.chapterEndpoint(i); p.last > p.first {
			f.addPanel(m, p)
		}
	}
	if f.Panels == nil {
		return errors.New("no chapter of the run has a step")
	}
	return nil
}

// addPanel adds a panel for the last moment of p, highlighting what changed since the previous
// panel.
func (f *Figure) addPanel(m *momentIndex, p endpoint) {
	panel := Panel{At: m.points[p.last], Title: p.name, showsStep: !p.isChapter}
	if n := len(f.Panels); n > 0 {
		panel.Since = f.Panels[n-1].At
	} else if p.isChapter {
		panel.Since = m.points[p.first]
	}
	if !p.isChapter {
		panel.Title = "Step " + strconv.Itoa(panel.At.Step)
		if panel.At.Parent != nil {
			panel.note = describeStep(panel.At)
		}
	}
	f.Panels = append(f.Panels, panel)
}
