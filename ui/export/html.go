package export

import (
	"bufio"
	"crypto/sha256"
	_ "embed" // for go:embed
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"slices"
	"strconv"
	"strings"

	"synod/ui/canvas"
	"synod/ui/glyph"
	"synod/ui/show"
)

var (
	//go:embed page.html
	playerTemplate string
	//go:embed page.css
	playerStyle string
	//go:embed page.js
	playerScript string
)

// HTML writes a self-contained page that plays the frames by keyboard, by touch or automatically,
// with a text description of each. It makes no network requests, and its Content Security Policy
// allows only its own script.
func (f *Film) HTML(out io.Writer) error {
	p := htmlWriter{Writer: bufio.NewWriterSize(out, 1<<16), film: f}
	style, light := p.themeCSS()+playerStyle, ""
	if f.Theme.IsLight() {
		light = " data-light"
	}
	parts := map[string]string{
		"light": light, "title": p.escapeText(f.Title), "style": style, "style hash": cspHash(style), "script": playerScript, "script hash": cspHash(playerScript),
		"width": fmt.Sprint(f.W * glyph.W), "height": fmt.Sprint((f.H - f.Foot) * glyph.H),
	}
	for rest, found := playerTemplate, true; found; {
		var text, name string
		text, rest, found = strings.Cut(rest, "{")
		p.WriteString(text)
		name, rest, _ = strings.Cut(rest, "}")
		switch name {
		case "frames":
			p.writeFrames()
		case "film":
			p.Write(p.playerJSON())
		case "steps":
			p.WriteString(p.steps.String())
		default:
			p.WriteString(parts[name])
		}
	}
	return p.Flush()
}

// cspHash returns the Content Security Policy hash of an inline script or style sheet.
func cspHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

// htmlWriter holds the state of Film.HTML.
type htmlWriter struct {
	*bufio.Writer
	film     *Film
	steps    strings.Builder
	chapters []pageChapter
	symbols  map[string]bool // the non-ASCII characters that appear on the screen
}

type pageChapter struct {
	Title string `json:"title"`
	At    int    `json:"at"`
}

// escapeText sanitizes s and escapes it for HTML.
func (w *htmlWriter) escapeText(s string) string {
	return html.EscapeString(w.film.maybeASCII(show.Clean(s)))
}

// writeFrames writes the encoded frames, and collects their descriptions and chapters for later
// parts of the page.
func (w *htmlWriter) writeFrames() {
	encoder, at := newFrameEncoder(w.Writer, w.film.W, w.film.H-w.film.Foot), 0
	captureQuestions := func(f *Frame) {
		f.questions = nil
		if f.Asked != nil {
			f.questions = f.Asked()
		}
	}
	for frame := range w.film.prefetchFrames(captureQuestions) {
		encoder.encodeFrame(frame)
		w.describeFrame(frame)
		for _, title := range frame.chapterTitles() {
			w.chapters = append(w.chapters, pageChapter{w.film.maybeASCII(title), at})
		}
		at++
	}
	encoder.close()
	w.symbols = encoder.symbols
}

// playerJSON returns the data that the player needs besides the frames: their size, the chapters,
// and outlines for the graphic characters used.
func (w *htmlWriter) playerJSON() []byte {
	shapes, lines := map[string][][]any{}, ""
	for _, text := range glyph.Has() {
		if w.symbols[text] {
			shapes[text] = pathSegments(glyph.Of(text))
			if glyph.Joins(text) {
				lines += text
			}
		}
	}
	return marshalForScript(struct {
		H        int                `json:"h"`
		W        int                `json:"w"`
		Auto     bool               `json:"auto"`
		Chapters []pageChapter      `json:"chapters"`
		Shapes   map[string][][]any `json:"shapes"`
		Lines    string             `json:"lines"`
	}{w.film.H - w.film.Foot, w.film.W, w.film.Auto, append([]pageChapter{}, w.chapters...), shapes, lines})
}

// marshalForScript returns v as JSON that is safe inside a script element.
func marshalForScript(v any) []byte {
	text, err := json.Marshal(v) // Marshal escapes <, > and &
	if err != nil {
		panic(err) // v holds only strings and numbers
	}
	return text
}

// describeFrame adds the list item that describes f. Narration after a question goes inside the
// question's collapsed answer.
func (w *htmlWriter) describeFrame(f *Frame) {
	fmt.Fprintf(&w.steps, `<li value="%d"`, f.Step)
	if f.Branch != "a" {
		fmt.Fprintf(&w.steps, ` data-at="%s"`, w.escapeText(f.positionText()))
	}
	w.steps.WriteByte('>')
	for _, title := range f.chapterTitles() {
		w.addParagraph("chapter", title)
	}
	w.addParagraph("did", f.Did)
	w.describeOutcomes(f)
	w.addParagraph("why", f.Why)
	at := 0
	for _, q := range f.questions {
		w.addNarration(f.Said[at:q.At])
		w.addParagraph("question", f.Said[q.At])
		w.openQuestion(&q)
		at = q.At + 1 + len(q.Answers)
	}
	w.addNarration(f.Said[at:])
	w.steps.WriteString(strings.Repeat("</details></div>", len(f.questions)) + "</li>\n")
}

// describeOutcomes adds the outcomes of the step that led to f.
func (w *htmlWriter) describeOutcomes(f *Frame) {
	if w.film.Run == nil {
		return
	}
	if at := w.film.Run.Find(f.Branch + strconv.Itoa(f.Step)); at != nil {
		report := show.Tell(at)
		for _, e := range report.BesideWhy() {
			w.addParagraph("came "+e.Kind.String(), e.String())
		}
	}
}

func (w *htmlWriter) addParagraph(class, text string) {
	if text != "" {
		fmt.Fprintf(&w.steps, `<p class="%s">%s</p>`, class, w.escapeText(text))
	}
}

func (w *htmlWriter) addNarration(all []string) {
	for _, s := range all {
		w.addParagraph("said", s)
	}
}

// openQuestion adds the options of q and opens the collapsed answer element. describeFrame closes
// it.
func (w *htmlWriter) openQuestion(q *Question) {
	w.steps.WriteString(`<div class="ask"><ol>`)
	for _, a := range q.Answers {
		right := ""
		if a.Right {
			right = ` class="right"`
		}
		fmt.Fprintf(&w.steps, `<li%s>%s</li>`, right, w.escapeText(a.Text))
	}
	w.steps.WriteString(`</ol><details><summary>Answer</summary>`)
	for i, a := range q.Answers {
		if a.Right {
			w.addParagraph("right", fmt.Sprintf("%d) %s", i+1, a.Text))
		}
	}
	w.addParagraph("because", q.Because)
}

// pathSegments returns an outline as JSON arrays, each with an SVG command and its coordinates.
func pathSegments(p glyph.Path) (out [][]any) {
	for i := range p {
		part := []any{string(p[i].Verb)}
		for _, q := range p[i].Points() {
			part = append(part, json.Number(appendNumber(nil, q.X)), json.Number(appendNumber(nil, q.Y)))
		}
		out = append(out, part)
	}
	return out
}

// themeCSS returns the CSS for the film's theme and its light or dark counterpart. Printing uses
// the light one.
func (w *htmlWriter) themeCSS() string {
	own, other := w.film.Theme, w.film.Theme.Other()
	themes := []*canvas.Theme{own, other}
	if own.IsLight() {
		slices.Reverse(themes)
	}
	dark, light := cssVariables(themes[0]), cssVariables(themes[1])
	var b strings.Builder
	fmt.Fprintf(&b, ":root { %s }\n:root[data-light] { %s }\n@media print { :root { %[2]s } }\n", dark, light)
	for _, role := range canvas.Roles() {
		fmt.Fprintf(&b, "#screen .r%d { fill: var(--r%[1]d) }\n", role)
	}
	return b.String()
}

// cssVariables returns a theme's colours as CSS custom properties.
func cssVariables(t *canvas.Theme) string {
	all := "--ground: " + hexColour(t.Ground())
	for _, role := range canvas.Roles() {
		all += fmt.Sprintf("; --r%d: %s", role, hexColour(t.Ink(role)))
	}
	return all
}
