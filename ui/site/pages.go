package site

import (
	"embed"
	"fmt"
	"html"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"

	"synod/presets"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/export/generated"
)

//go:embed *.html *.js *.css
var sources embed.FS

// source returns the concatenation of embedded files, which are the site's own or the card page's.
func source(names ...string) string {
	var all strings.Builder
	for _, name := range names {
		text, err := sources.ReadFile(name)
		if err != nil {
			text, err = cardpage.Assets.ReadFile(name)
		}
		if err != nil {
			panic(err) // the names are constants
		}
		all.Write(text)
	}
	return all.String()
}

// bundle returns embedded scripts as one, in the form in which it is served.
func bundle(names ...string) string { return cardpage.Compact(source(names...)) }

// The pages and files that others link to.
const (
	lessonIndexPage   = "lessons.html"
	scenarioIndexPage = "scenarios.html"
	assetFolder       = "lesson/"
	courseFile        = "course.bin" // the WebAssembly program for exercises, play and links
)

// builder writes the pages that work without the full program.
type builder struct {
	program   *Program
	settings  Settings
	lessons   []presets.Lesson
	scenarios []scenario
	demo      func() (*cards.Demo, error) // records it once
}

// cardFiles returns the front page, the play page, the card pages with their indexes, and their
// assets. A live lecture has none, because cards contain the answers.
func cardFiles(p *Program, s Settings) []File {
	if s.Live != "" {
		return nil
	}
	b := &builder{program: p, settings: s, lessons: siteLessons(s), scenarios: siteScenarios(s), demo: sync.OnceValues(cards.RecordDemo)}
	script := func(name, text string) File { return File{assetFolder + name, generated.Beside(), stringWriter(text)} }
	return slices.Concat([]File{
		{assetFolder + courseFile, generated.Known("site", "packed program", isGzippedWasm), stringWriter(string(p.Course))},
		script("storage.js", bundle("storage.js", "progress.js")),
		script("program.js", bundle("disk.js")+p.Runner+bundle("load.js", "host.js")),
		script("lesson.js", bundle("card.js", "question.js", "lesson.js")),
		script("scenario.js", bundle("card.js", "question.js", "scenario.js")),
		script("play.js", bundle("card.js", "play.js")),
		script("start.js", bundle("start.js")),
		{"index.html", generated.Site(), b.writeFrontPage},
		{"play.html", generated.Site(), b.writePlayPage},
		{"run.html", generated.Site(), b.writeLinkPage},
	}, b.lessonFiles(), b.scenarioFiles())
}

// page is the content of one page.
type page struct {
	title   string
	root    string   // the way from the page's folder to the site's
	body    string   // the name of its template
	head    string   // more HTML for the head
	scripts []string // in assetFolder
	data    any      // for the scripts, or nil
	parts   map[string]string
}

// writePage writes a complete document.
func (b *builder) writePage(out io.Writer, p page) error {
	parts := map[string]string{
		"title": html.EscapeString(p.title), "site": html.EscapeString(b.settings.Title), "root": p.root, "head": p.head,
		"program": p.root + assetFolder + courseFile, "size": fmt.Sprint(len(b.program.Course)), "version": html.EscapeString(b.settings.Version),
	}
	for _, name := range p.scripts {
		parts["head"] += fmt.Sprintf("<script src=\"%s\" defer></script>\n", p.root+assetFolder+name)
	}
	if p.data != nil {
		var err error
		if parts["data"], err = cardpage.Pack(p.data); err != nil {
			return err
		}
	}
	maps.Copy(parts, p.parts)
	return fillTemplate(out, source("head.html", p.body, "foot.html"), parts)
}

// staticPicture returns a drawing as an svg element, for browsers without JavaScript.
func staticPicture(d cards.Drawing, shapes []string, description string) string {
	var b strings.Builder
	fmt.Fprintf(&b, `<svg role="img" aria-label="%s" viewBox="0 0 %d %d">`, html.EscapeString(description), d.Wide, d.High)
	for _, n := range d.Picture {
		b.WriteString(shapes[n])
	}
	return b.String() + "</svg>"
}

// stringWriter returns a File.Write function that writes text.
func stringWriter(text string) func(io.Writer) error {
	return func(out io.Writer) error {
		_, err := io.WriteString(out, text)
		return err
	}
}
