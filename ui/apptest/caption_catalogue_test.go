package apptest

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
)

var (
	update          = flag.Bool("update", false, "regenerate the caption catalogue, the counts of losses and the list of keys")
	catalogueFolder = flag.String("catalogue.dir", "testdata/captions", "the folder of the caption catalogue")
	catalogueSeed   = flag.Uint64("catalogue.seed", 1, "the first of the catalogue's eight seeds")
	catalogueFrames = flag.String("catalogue.frames", "", "a file for a frame of each shape, with the commands that lead to it")
)

// The place and size of a caption at 80×24.
const captionTop, captionWidth, captionRows = 19, 78, 3

// The catalogue records what a user reads at 80×24. Regenerate it, and read the diff:
//
//	SYNOD_LONG=1 go test ./ui/apptest -run CaptionCatalogue -update
func TestCaptionCatalogue(t *testing.T) {
	testenv.NeedLong(t, "the catalogue reads 10,000 captions")
	c := &catalogue{shapes: map[string]*shapeCount{}, shapeOf: map[string]string{}}
	for _, tr := range listTours(slices.Concat(paxosConfigs, storeConfigs), *catalogueSeed, 8) {
		fmt.Fprintf(&c.faults, "== %s\n", tr)
		c.comparisonsLeft = 1
		if tr.seed == *catalogueSeed+1 {
			c.comparisonsLeft = 3
		}

		checksPicture := slices.Contains(storeConfigs, tr.config) && tr.seed < *catalogueSeed+3
		tr.play(t, func(p *program, stop tourStop) {
			c.addFrame(p, stop)
			if checksPicture {
				p.expectTruePicture(stop.path)
			}
		})
	}
	watchOpening(t, *catalogueSeed, c.addFrame)
	watchPaxosOpening(t, c.addFrame)

	var shapes strings.Builder
	for _, shape := range slices.Sorted(maps.Keys(c.shapes)) {
		fmt.Fprintf(&shapes, "%-11s %s\n", c.shapes[shape], shape)
	}
	expectCatalogueFile(t, "shapes.txt", shapes.String())
	expectCatalogueFile(t, "faults.txt", c.faults.String())

	if size := shapes.Len() + c.faults.Len(); size > 400_000 {
		t.Errorf("got a catalogue of %d bytes, want at most 400,000", size)
	}
	if *catalogueFrames != "" {
		if err := os.WriteFile(*catalogueFrames, []byte(c.frames.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// catalogue collects captions. A shape is a sentence with placeholders for its names, values and numbers.
type catalogue struct {
	shapes         map[string]*shapeCount
	shapeOf        map[string]string // a cache, by sentence
	faults, frames strings.Builder

	comparisonsLeft int // in this tour; B costs as much as twenty frames, so only the first faults get it
}

// shapeCount is how often a shape occurs, how often on a later page, and how often it is cut.
type shapeCount struct{ total, paged, cut int }

// String has no number for a shape that is never cut, which keeps diffs short.
func (n *shapeCount) String() string {
	switch {
	case n.cut > 0:
		return fmt.Sprintf("CUT %d/%d", n.cut, n.total)
	case n.paged > 0:
		return "paged"
	}
	return "shown"
}

func (c *catalogue) addFrame(p *program, stop tourStop) {
	caption := readCaption(p)
	expectSoundCaption(p, stop.path, caption)

	var fresh []string
	for _, sentence := range caption.sentences {
		shape := c.findShape(sentence, p.world())
		if c.shapes[shape] == nil {
			c.shapes[shape] = &shapeCount{}
		}

		n := c.shapes[shape]
		n.total++
		isCut := !caption.shows(sentence)
		if isCut {
			n.cut++
		} else if !strings.Contains(caption.pages[0], sentence) {
			n.paged++
		}
		if n.total == 1 || (isCut && n.cut == 1) {
			fresh = append(fresh, shape)
		}
	}

	if fresh != nil && *catalogueFrames != "" {
		fmt.Fprintf(&c.frames, "== %s\n", stop.path)
		fmt.Fprintf(&c.frames, "shape: %s\n", strings.Join(fresh, "\nshape: "))
		fmt.Fprintf(&c.frames, "whole: %s\n%s\n", strings.Join(caption.sentences, " "), p.screenText())
	}
	if stop.command != "" {
		c.addIntervention(p, stop, caption)
	}
}

// addIntervention records the caption after a command. After a fault, it adds the status line and the headline of B.
func (c *catalogue) addIntervention(p *program, stop tourStop, caption screenCaption) {
	if stop.steps > 0 {
		fmt.Fprintf(&c.faults, "step %d; ", stop.steps)
	}
	fmt.Fprintf(&c.faults, "%s\n\t%s\n", stop.command, strings.Join(caption.pages, " ▸ "))
	verb, _, _ := strings.Cut(stop.command, " ")
	if verb == "call" {
		return
	}

	top, _, _ := strings.Cut(p.screenText(), "\n")
	_, status, _ := strings.Cut(top, "‖")
	fmt.Fprintf(&c.faults, "\ttop: %s\n", joinWords(strings.TrimPrefix(status, " paused")))
	if verb == "restart" || verb == "heal" || c.comparisonsLeft == 0 {
		return
	}

	c.comparisonsLeft--
	_, comparison, _ := strings.Cut(p.press("B").screenText(), "\n")
	headline, _, _ := strings.Cut(comparison, "\n\n")
	headline, _, _ = strings.Cut(headline, "\n the same requests") // a full window has no gap before the ledger
	fmt.Fprintf(&c.faults, "\tB: %s\n", joinWords(strings.ReplaceAll(headline, "▌", "")))
	p.press("esc")
}

// screenCaption is a caption as the screen shows it, beside its whole text.
type screenCaption struct {
	pages     []string // each on one line
	sentences []string // all, including those that are cut
}

func (c screenCaption) shows(sentence string) bool {
	return strings.Contains(strings.Join(c.pages, " "), sentence)
}

var (
	captionCanvas   = canvas.New(captionWidth, captionRows, canvas.Dark(), false)
	unlimitedCanvas = canvas.New(600, 6, canvas.Dark(), false)
)

// readCaption returns the caption of the current frame, which must have 80×24 cells.
func readCaption(p *program) (caption screenCaption) {
	rows := strings.Split(p.screenText(), "\n")
	if !strings.Contains(rows[captionTop-1], "█") {
		p.t.Fatalf("want the timeline above three rows of text, got:\n%s", p.screenText())
	}
	caption.pages = []string{joinWords(strings.Join(rows[captionTop:captionTop+captionRows], " "))}

	view := p.m.app.RunScreen.Run().View // as the frame has left it
	draw := func(c *canvas.Canvas, page int) string {
		view.Page = page
		c.Clear()
		pane.DrawCaption(c, &view)
		return c.String()
	}
	for page := 1; page < pane.CaptionPages(&view, captionWidth, captionRows); page++ {
		caption.pages = append(caption.pages, joinWords(draw(captionCanvas, page)))
	}

	whole, _, _ := strings.Cut(draw(unlimitedCanvas, 0), "Violation at step") // a reminder only fills spare rows
	for line := range strings.Lines(strings.ReplaceAll(whole, ". ", ".\n")) {
		if sentence := joinWords(line); sentence != "" {
			caption.sentences = append(caption.sentences, sentence)
		}
	}
	return caption
}

func joinWords(text string) string { return strings.Join(strings.Fields(text), " ") }

var (
	lowerCaseWord = regexp.MustCompile(`\b[a-z]\w*`)

	// shapeRules apply in order. One name stays distinct from several, and "1 acks" from "2 acks", so that
	// wrong agreement is visible.
	shapeRules = []struct {
		pattern *regexp.Regexp
		with    string
	}{
		{regexp.MustCompile(`^A (put|get|read|write|delete|value|v?node|replica|quorum|majority|command|decision|retry)\b`), "a $1"},
		{regexp.MustCompile(`^A (chosen|message|digest|silent|timeout|coordinator)\b`), "a $1"},
		{regexp.MustCompile(`\[[\w:* ]*\]|\(t=[^)]*\)|\b[0-9a-f]{8}\b`), "<ver>"},
		{regexp.MustCompile(`(is (down|cut), so) .* is lost`), "$1 <msg> is lost"},
		{regexp.MustCompile(`^(You \w+ \w+'s) .*`), "$1 <msg>."},
		{regexp.MustCompile(`( (suspect|trust)s? [^;]*);.*`), "$1; …"},
		{regexp.MustCompile(`\b\d+\.[PS]\d\b`), "<bal>"},
		{regexp.MustCompile(`\b([APLSc]\d|[A-F])\b( \(for [A-F]\))?`), "<n>"},
		{regexp.MustCompile(`<n>((, | and | or | )<n>)+`), "<ns>"},
		{regexp.MustCompile(`<v>((, | and | or | ?\| ?)<v>)+`), "<vs>"},
		{regexp.MustCompile(`\b(put|get|delete)\(<vs?>\)`), "<op>"},
		{regexp.MustCompile(`\b1 ((more )?(ack|vote|promise|replie|replica|message|slot)s)`), "one $1"},
		{regexp.MustCompile(`\d+`), "#"},
	}
)

// findShape returns the shape of a sentence about the state w, after the name of the protocol.
func (c *catalogue) findShape(sentence string, w *engine.World) string {
	shape, isKnown := c.shapeOf[sentence]
	if !isKnown {
		ops := w.History().Ops()
		shape = lowerCaseWord.ReplaceAllStringFunc(sentence, func(word string) string {
			isArgument := slices.ContainsFunc(ops, func(op *engine.Op) bool { return slices.Contains(op.Args, word) })
			if isArgument && word != "via" && word != "at" {
				return "<v>"
			}
			return word
		})
		for _, rule := range shapeRules {
			shape = rule.pattern.ReplaceAllString(shape, rule.with)
		}
		c.shapeOf[sentence] = shape
	}
	return w.Protocol().Name + ": " + shape
}

func expectCatalogueFile(t *testing.T, name, got string) {
	path := filepath.Join(*catalogueFolder, name)
	if *update {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if want, _ := os.ReadFile(path); got != string(want) {
		t.Errorf("%s has changed; run this test with -update, and review the diff", path)
	}
}
