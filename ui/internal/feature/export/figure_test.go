package export_test

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"image/png"
	"io"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/picture/diagram/vector"
)

func renderFigure(t *testing.T, name, steps string, change func(*export.Figure)) (*transcript.PlayedRun, string) {
	t.Helper()
	p, _ := presets.Find(name)
	r, err := transcript.Play(p.Script, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	f, err := export.FigureOf(r, steps)
	if err != nil {
		t.Fatal(err)
	}
	change(f)
	var out bytes.Buffer
	if err := f.SVG(&out); err != nil {
		t.Fatal(err)
	}
	return r, out.String()
}

// svgWords returns the words of an SVG document, and fails the test unless it is well-formed XML.
func svgWords(t *testing.T, svg string) (words []string) {
	t.Helper()
	d := xml.NewDecoder(strings.NewReader(svg))
	for {
		token, err := d.Token()
		if err == io.EOF {
			return words
		}
		if err != nil {
			t.Fatal(err)
		}
		if text, ok := token.(xml.CharData); ok {
			words = append(words, strings.Fields(string(text))...)
		}
	}
}

// A panel names the violations at its step or, if there is an earlier panel, since that one.
func TestFigureNamesViolations(t *testing.T) {
	for steps, times := range map[string]int{"11": 1, "10": 0, "3,12": 1, "11,12": 1} {
		_, svg := renderFigure(t, "stale-read", steps, func(f *export.Figure) { f.Grid = false })
		if text := strings.Join(svgWords(t, svg), " "); strings.Count(text, "a stale read ") != times { // the note has "a stale read."
			t.Errorf("steps %s: want the stale read %d times in: %s", steps, times, text)
		}
	}
}

// A figure's grid has every vote so far, and a caption unless Bare is set.
func TestFigureShowsStateAndCaption(t *testing.T) {
	r, svg := renderFigure(t, "duelling-proposers", "28", func(f *export.Figure) { f.Grid = true })
	if got, want := strings.Count(svg, ">accepted "), r.Line()[28].World.Facts().Count("vote"); got != want {
		t.Errorf("got %d votes, want %d", got, want)
	}
	if text := strings.Join(svgWords(t, svg), " "); !strings.Contains(text, "Step 28 apple is chosen") {
		t.Errorf("the caption is missing: %s", text)
	}
	if _, bare := renderFigure(t, "duelling-proposers", "28", func(f *export.Figure) { f.Bare = true }); strings.Contains(bare, "is chosen") {
		t.Error("a bare figure has a caption")
	}
}

// There is a panel for each chapter that has steps, or for each step named.
func TestFigureHasPanelPerStepOrChapter(t *testing.T) {
	for steps, want := range map[string]int{"chapters": 5, "9,17,28": 3, "7": 1, "The way out": 1, "": 1} {
		_, svg := renderFigure(t, "duelling-proposers", steps, func(f *export.Figure) { f.Dark, f.ASCII = true, true })
		if n := strings.Count(svg, ">A1</text>"); n != want {
			t.Errorf("--steps %s: %d panels, want %d", steps, n, want)
		}
		if strings.IndexFunc(svg, func(r rune) bool { return r > 126 }) >= 0 {
			t.Errorf("--steps %s: not all is ASCII", steps)
		}
		svgWords(t, svg)
	}
}

// A figure of a range shows each operation with its response, and only the nodes involved.
func TestFigureOfRangeIsTimeDiagram(t *testing.T) {
	_, svg := renderFigure(t, "stale-read", "5..12", func(*export.Figure) {})
	text := strings.Join(svgWords(t, svg), " ")
	for _, want := range []string{"put(lunch, pasta) → ok", "get(lunch) → soup", "a stale read", "put pasta"} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing: %s", want, text)
		}
	}
	if strings.Contains(text, " B ") {
		t.Errorf("the figure shows the uninvolved B: %s", text)
	}
}

func figureText(t *testing.T, name, steps string, change func(*export.Figure)) string {
	t.Helper()
	_, svg := renderFigure(t, name, steps, change)
	return strings.Join(svgWords(t, svg), " ")
}

func TestLongRangeIsDrawnWhole(t *testing.T) {
	if text := figureText(t, "duelling-proposers", "1..28", func(*export.Figure) {}); !strings.Contains(text, " 28 ") {
		t.Errorf("got %s, want all steps up to 28", text)
	}
}

func TestFigureOmitsLeftoverMessages(t *testing.T) {
	for _, grid := range []bool{false, true} {
		for _, messages := range []bool{false, true} {
			text := figureText(t, "fast-collision", "", func(f *export.Figure) {
				f.Panels = []export.Panel{{At: f.Run.End}}
				f.Grid, f.Messages = grid, messages
			})
			if got := strings.Contains(strings.ToLower(text), "prepare") || strings.Contains(text, "Accept") || strings.Contains(text, "in flight"); got != messages {
				t.Errorf("grid %t, messages %t: got %s", grid, messages, text)
			}
		}
	}
}

func TestGridColoursEntriesByTerm(t *testing.T) {
	_, svg := renderFigure(t, "raft-figure-8", "", func(f *export.Figure) { f.Grid = true })
	for entry, term := range map[string]int{"a t1": 1, "b t2": 2, "c t3": 3} {
		if !regexp.MustCompile(`fill="` + vector.Light.Hues[term] + `"[^>]*>` + entry + "<").MatchString(svg) {
			t.Errorf("%s does not have the colour of term %d", entry, term)
		}
		if !strings.Contains(svg, ">term "+strconv.Itoa(term)+"<") {
			t.Errorf("the legend lacks term %d", term)
		}
	}
}

// internalNotation matches an entry with its term (b@2), an encoded command (put:x:b) and an
// operation ID (c1.2).
var internalNotation = regexp.MustCompile(`\S+@\d+|\b[a-z]+:[a-z]\S*|\bc\d\.x?\d+\b`)

func TestFiguresHaveNoInternalNotation(t *testing.T) {
	names := []string{"gap-and-no-op", "lock-paused-holder", "rmq-redelivery", "cut-to-high-watermark", "raft-old-entry", "sibling-dropped"}
	for _, name := range testenv.Sample(t, names, 3) {
		for _, steps := range []string{"", "chapters", "1..12", "10"} {
			if found := internalNotation.FindAllString(figureText(t, name, steps, func(*export.Figure) {}), -1); found != nil {
				t.Errorf("%s --steps %q: got %q, want none", name, steps, found)
			}
		}
	}
}

func TestFigureComparesTwoRuns(t *testing.T) {
	other, _ := presets.Find("paxos-old-entry")
	text := figureText(t, "raft-old-entry", "", func(f *export.Figure) {
		if err := f.Compare(other.Name, other.Script, presets.Protocols()); err != nil {
			t.Fatal(err)
		}
	})
	question, _ := other.Script.Head.Comparison()
	for _, want := range []string{question, other.Script.Head.Title, "Answer: c.", "Answer: b."} {
		if !strings.Contains(text, want) {
			t.Errorf("got %s, want %q in it", text, want)
		}
	}
}

func TestFigureAsPNGHasTwiceTheSizeOfItsSVG(t *testing.T) {
	var file bytes.Buffer
	_, svg := renderFigure(t, "two-phase-commit", "", func(f *export.Figure) {
		if err := f.PNG(&file); err != nil {
			t.Fatal(err)
		}
	})
	size, err := png.DecodeConfig(&file)
	if want := fmt.Sprintf(`viewBox="0 0 %d %d"`, size.Width/2, size.Height/2); err != nil || !strings.Contains(svg, want) {
		t.Errorf("got %.120s, %v; want %s", svg, err, want)
	}
}

func TestEveryScenarioHasTimeDiagram(t *testing.T) {
	for _, p := range testenv.Sample(t, allPresets(), 40) {
		r, err := transcript.Play(p.Script, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		n := len(r.Line()) - 1
		if n < 1 {
			continue
		}
		f, err := export.FigureOf(r, strconv.Itoa(max(1, n-9))+".."+strconv.Itoa(n))
		if err != nil {
			t.Fatal(p.Name, err)
		}
		var out bytes.Buffer
		if err := f.SVG(&out); err != nil {
			t.Fatal(err)
		}
		svgWords(t, out.String())
	}
}

// At 1,450 by 815 units, a figure's text is still larger than 10 points on a wide slide.
func TestChapterPanelsFitSlide(t *testing.T) {
	for _, name := range []string{"duelling-proposers", "gap-and-no-op", "rmq-redelivery"} {
		_, svg := renderFigure(t, name, export.Chapters, func(*export.Figure) {})
		var width, height int
		if _, err := fmt.Sscanf(svg[strings.Index(svg, "viewBox"):], `viewBox="0 0 %d %d`, &width, &height); err != nil || width > 1450 || height > 815 {
			t.Errorf("%s measures %d by %d (error: %v), want at most 1450 by 815", name, width, height, err)
		}
	}
}

func TestLegendOmitsSignsOfHiddenColumns(t *testing.T) {
	_, svg := renderFigure(t, "client-forgets-its-count", export.Chapters, func(*export.Figure) {})
	if text := strings.Join(svgWords(t, svg), " "); strings.Contains(text, "concurrent") || strings.Contains(text, "superseded") {
		t.Errorf("got %s, want no legend for versions that are not drawn", text)
	}
}

func TestDefaultFigureShowsKeyStep(t *testing.T) {
	for name, want := range map[string]string{
		"concurrent-siblings": "Concurrent: keep both", // the header names the step
		"two-phase-commit":    "in doubt",
		"shared-ballots":      "but ballot 1 proposes apple", // the violation of its invariant, before that of agreement
	} {
		if got := figureText(t, name, "", func(*export.Figure) {}); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q in it", name, got, want)
		}
	}
}

func TestDefaultFigureIsASlideWithItsArgument(t *testing.T) {
	for name, want := range map[string]string{"promise-lost": "A2 crashed and forgot its promise", "sloppy-quorum": "it counted the fallback nodes E and F"} {
		_, svg := renderFigure(t, name, "", func(*export.Figure) {})
		var width, height int
		_, err := fmt.Sscanf(svg[strings.Index(svg, "viewBox"):], `viewBox="0 0 %d %d`, &width, &height)
		if text := strings.Join(svgWords(t, svg), " "); err != nil || (width*9-height*16)/32 != 0 || !strings.Contains(text, want) {
			t.Errorf("%s: got %d by %d and %q, want 16 by 9 with %q", name, width, height, text, want)
		}
	}
}

func TestNamedKeyStepsExist(t *testing.T) {
	for _, p := range testenv.Sample(t, allPresets(), 12) {
		if p.Script.Head.Figure == "" {
			continue
		}
		r, err := transcript.Play(p.Script, presets.Protocols())
		if err == nil {
			_, err = export.FigureOf(r, "")
		}
		if err != nil {
			t.Errorf("%s: %v", p.Name, err)
		}
	}
}

func TestSequenceFigureLabelsLikeArrowsOfEachSender(t *testing.T) {
	got := figureText(t, "shared-ballots", "4..12", func(*export.Figure) {})
	for label, want := range map[string]int{"Prepare 1": 2, "Promise 1": 2, "Accept 1 pear": 2} {
		if n := strings.Count(got, label); n < want {
			t.Errorf("got %d labels %q, want at least %d in %q", n, label, want, got)
		}
	}
}

func TestPanelsUseNamesAndVectorsOfPicture(t *testing.T) {
	if got := figureText(t, "stale-leader-read", "4,9,14", func(*export.Figure) {}); regexp.MustCompile(`\bA[123]\b|result of c1`).MatchString(got) {
		t.Errorf("the captions name what is not drawn: %q", got)
	}
	if got := figureText(t, "concurrent-siblings", "7,15,23", func(*export.Figure) {}); strings.Contains(got, "lost") || !strings.Contains(got, "[A:2 B:1 C:0]") {
		t.Errorf("got %q, want vectors, and no merged sibling called lost", got)
	}
}

func TestFigureTitleBeginsWithTheSystem(t *testing.T) {
	const want = "Kafka · Every in-sync replica"
	if text := figureText(t, "in-sync-all", "8", func(*export.Figure) {}); !strings.Contains(text, want) {
		t.Errorf("got %s, want the title %q", text, want)
	}
}
