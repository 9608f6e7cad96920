package export_test

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/ui/canvas"
	"synod/ui/export"
)

func renderHTML(t *testing.T, film *export.Film) string {
	t.Helper()
	var out bytes.Buffer
	if err := film.HTML(&out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// textBetween returns the text between before, which must occur exactly once, and the next after.
func textBetween(t *testing.T, s, before, after string) string {
	t.Helper()
	if n := strings.Count(s, before); n != 1 {
		t.Fatalf("%q occurs %d times, want once", before, n)
	}
	_, rest, _ := strings.Cut(s, before)
	text, _, found := strings.Cut(rest, after)
	if !found {
		t.Fatalf("no %q after %q", after, before)
	}
	return text
}

// pageData is the data that an HTML export embeds for its script.
type pageData struct {
	W, H     int
	Chapters []struct {
		Title string
		At    int
	}
	Shapes map[string][][]any
	Lines  string
	frames []decodedFrame
}

type decodedFrame struct {
	MS       int64
	Cells    []cellChange
	Answered [][][]cellChange // indexed by question, then answer
}

// cellChange is [row, column, runs...].
type cellChange []json.RawMessage

func decodePage(t *testing.T, page string) (data pageData) {
	t.Helper()
	if err := json.Unmarshal([]byte(textBetween(t, page, `<script type="application/json" id="film">`, "</script>")), &data); err != nil {
		t.Fatal(err)
	}
	packed := base64.NewDecoder(base64.StdEncoding, strings.NewReader(textBetween(t, page, `<script type="text/plain" id="frames">`, "</script>")))
	lines, err := gzip.NewReader(packed)
	if err != nil {
		t.Fatal(err)
	}
	for d := json.NewDecoder(lines); d.More(); {
		var f decodedFrame
		if err := d.Decode(&f); err != nil {
			t.Fatal(err)
		}
		data.frames = append(data.frames, f)
	}
	return data
}

// applyChanges returns a copy of cells with changes applied.
func applyChanges(t *testing.T, cells []canvas.Glyph, w int, changes []cellChange) []canvas.Glyph {
	t.Helper()
	cells = slices.Clone(cells)
	for _, c := range changes {
		var y, x int
		if err := errors.Join(json.Unmarshal(c[0], &y), json.Unmarshal(c[1], &x)); err != nil {
			t.Fatal(err)
		}
		for _, run := range c[2:] {
			x += copy(cells[y*w+x:(y+1)*w], decodeRun(t, run))
		}
	}
	return cells
}

func decodeRun(t *testing.T, text json.RawMessage) (cells []canvas.Glyph) {
	t.Helper()
	var run []any
	if err := json.Unmarshal(text, &run); err != nil {
		t.Fatal(err)
	}
	st, chars := canvas.Style(run[0].(float64)), run[1].(string)
	if len(run) == 3 {
		w := uint8(run[2].(float64))
		return append([]canvas.Glyph{{Text: chars, Style: st, Width: w}}, slices.Repeat([]canvas.Glyph{{Style: st}}, int(w-1))...)
	}
	for _, r := range chars {
		cells = append(cells, canvas.Glyph{Text: string(r), Style: st, Width: 1})
	}
	return cells
}

// The embedded frames match the animation cell by cell, except for the key bar.
func TestHTMLEmbedsEveryFrame(t *testing.T) {
	film := randomFilm(120, 24, 9)
	film.Foot = 2
	data := decodePage(t, renderHTML(t, film))
	if data.W != 24 || data.H != 7 || len(data.frames) != film.Count || len(data.Chapters) != 12 || data.Chapters[1].Title != "Chapter 13 \"of\" <many> & more" || data.Chapters[1].At != 13 {
		t.Errorf("got %d×%d cells, %d frames, chapters %v; want 24×7, 120 frames, 12 chapters", data.W, data.H, len(data.frames), data.Chapters)
	}
	if data.Shapes["★"] == nil || data.Shapes["│"] == nil || data.Lines != "│" {
		t.Errorf("got shapes %v and lines %q, want shapes for ★ and │ and the line │", data.Shapes, data.Lines)
	}
	cells, at := slices.Repeat([]canvas.Glyph{{Text: " ", Width: 1}}, 24*7), 0
	for frame := range film.Frames {
		got := data.frames[at]
		cells = applyChanges(t, cells, 24, got.Cells)
		if got.MS != frame.Hold.Milliseconds() {
			t.Errorf("frame %d lasts %d ms, want %v", at, got.MS, frame.Hold)
		}
		if !slices.Equal(cells, frame.Cells[:24*7]) {
			t.Fatalf("decoded frame %d differs from the original", at)
		}
		at++
	}
}

// The page embeds the screen after each answer, and hides the correct answer, its reason and the
// later narration in a collapsed element.
func TestHTMLHidesAnswers(t *testing.T) {
	film := oneFrameFilm(canvas.Dark(), func(c *canvas.Canvas) { c.Text(0, 0, "2+2?", canvas.Plain) })
	frames, answered := film.Frames, make([]canvas.Shot, 2)
	for i, text := range []string{"wrong", "right"} {
		c := canvas.New(film.W, film.H, film.Theme, false)
		c.Text(0, 0, text, canvas.Good)
		c.Shoot(&answered[i])
	}
	film.Frames = func(yield func(*export.Frame) bool) {
		for f := range frames {
			f.Said = []string{"Think.", "What is 2+2?", "1) 3", "2) <4>", "Well done."}
			f.Asked = func() []export.Question {
				return []export.Question{{At: 1, Answers: []export.Answer{{Text: "3"}, {Text: "<4>", Right: true}}, Because: "Count & see.", Answered: answered}}
			}
			yield(f)
		}
	}
	page := renderHTML(t, film)
	want := `<p class="said">Think.</p><p class="question">What is 2+2?</p><div class="ask"><ol><li>3</li><li class="right">&lt;4&gt;</li></ol>` +
		`<details><summary>Answer</summary><p class="right">2) &lt;4&gt;</p><p class="because">Count &amp; see.</p><p class="said">Well done.</p></details></div></li>`
	if !strings.Contains(page, want) {
		t.Errorf("want %s in\n%s", want, textBetween(t, page, `<ol id="steps">`, "</main>"))
	}
	f := decodePage(t, page).frames[0]
	shown := applyChanges(t, slices.Repeat([]canvas.Glyph{{Text: " ", Width: 1}}, film.W*film.H), film.W, f.Cells)
	for i := range answered {
		if !slices.Equal(applyChanges(t, shown, film.W, f.Answered[0][i]), answered[i].Cells) {
			t.Errorf("the decoded screen after answer %d differs from the original", i+1)
		}
	}
}

var unsafeFeature = regexp.MustCompile(`(?i)https?:|//[a-z]|\b(src|href|action|srcset)\s*=|@import|url\(|\bimport\b|fetch|XMLHttp|WebSocket|sendBeacon|EventSource|Worker|\beval\b|innerHTML`)

// The page makes no network requests and allows only its own script.
func TestHTMLIsSelfContained(t *testing.T) {
	page := renderHTML(t, oneFrameFilm(canvas.Light(), func(c *canvas.Canvas) { c.Text(0, 0, "pear", canvas.Plain) }))
	if found := unsafeFeature.FindString(strings.Replace(page, textBetween(t, page, `id="frames">`, "</script>"), "", 1)); found != "" {
		t.Errorf("the page contains %q, which could load or run something", found)
	}
	policy := textBetween(t, page, `<meta http-equiv="Content-Security-Policy" content="`, `"`)
	for _, want := range []string{
		"default-src 'none';", "script-src '" + policyHash(textBetween(t, page, "<script>", "</script>")) + "';", "style-src '" + policyHash(textBetween(t, page, "<style>", "</style>")) + "';",
	} {
		if !strings.Contains(policy, want) {
			t.Errorf("the policy %s lacks %s", policy, want)
		}
	}
	if !strings.HasPrefix(page, `<!doctype html>`) || !strings.Contains(page, `<html lang="en" data-light>`) || strings.Contains(page, "{") && strings.Contains(textBetween(t, page, "</style>", "<script"), "{") {
		t.Error("the page template is not filled in")
	}
}

func policyHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

// The page describes the run in text, for screen readers and browsers without JavaScript.
func TestHTMLDescribesStepsInText(t *testing.T) {
	film := oneFrameFilm(canvas.Dark(), func(c *canvas.Canvas) { c.Text(0, 0, "</script>", canvas.Plain) })
	page := renderHTML(t, film)
	want := `<li value="3" data-at="step 3 of branch b"><p class="did">A1 &lt;promises&gt; &amp; &#34;waits&#34;.</p></li>`
	if !strings.Contains(page, want) || !strings.Contains(page, "<title>A &lt; B</title>") || !strings.Contains(page, `aria-live="polite"`) {
		t.Errorf("the page lacks its title, its live region or %s", want)
	}
	if n := strings.Count(page, "</script>"); n != 3 {
		t.Errorf("got %d closing script tags, want 3", n)
	}
	if page != renderHTML(t, film) {
		t.Error("two pages of one film differ")
	}
}
