// Package manual renders the manual as web pages, with links that play its scenarios in the
// browser.
package manual

import (
	"crypto/sha256"
	_ "embed" // for go:embed
	"encoding/base64"
	"fmt"
	"html"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	renderer "github.com/yuin/goldmark/v2/renderer/html"

	"synod/docs"
	"synod/presets"
	"synod/ui/internal/feature/manual/licenses"
	"synod/ui/internal/storage/link"
)

//go:embed style.css
var style string

// Page is one rendered HTML page.
type Page struct {
	Name string // file name
	HTML string
}

// Pages renders the manual for a folder next to the web app's index.html. scenes lists the
// scenarios and lessons that the app offers; if it is empty, the app offers all of them.
func Pages(scenes []string) []Page {
	var out []Page
	var index strings.Builder
	for _, source := range docs.Pages {
		name, text := path.Base(source), readMarkdown(source)
		body := renderBody(outputMarker.ReplaceAllString(text, ""), scenes)
		out = append(out, Page{name + ".html", renderPage(pageTitle(text), name, body)})
		fmt.Fprintf(&index, "<dt><a href=\"%s.html\">%s</a></dt>\n<dd>%s</dd>\n", name, pageTitle(text), headingLinks(name, body))
	}
	return append(out,
		Page{
			"index.html",
			renderPage("The manual", "",
				"<h1>The manual</h1>\n<dl>\n"+index.String()+"<dt><a href=\"licenses.html\">Licences</a></dt>\n<dd></dd>\n</dl>\n"),
		},
		Page{"licenses.html", renderPage("Licences", "", "<h1>Licences</h1>\n<pre>"+html.EscapeString(licenses.Text)+"</pre>\n")},
	)
}

// readMarkdown returns the source of a page. It is embedded, so reading cannot fail.
func readMarkdown(name string) string {
	text, _ := docs.Files.ReadFile(name + ".md")
	return string(text)
}

// pageTitle returns the first heading of a Markdown page, escaped for HTML.
func pageTitle(text string) string {
	first, _, _ := strings.Cut(text, "\n")
	return html.EscapeString(strings.TrimPrefix(first, "# "))
}

var (
	manualParser   = parser.New(parser.WithExtensions(extension.NewTableParser()), parser.WithAutoHeadingID())
	manualRenderer = renderer.New(
		renderer.WithExtensions(
			extension.NewTableHTMLRenderer(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute)), // the policy forbids styles
		),
		renderer.WithUnsafe(), // the input is trusted: it is the embedded manual
	)
)

// toHTML converts Markdown to HTML.
func toHTML(text string, p parser.Parser, r renderer.Renderer) string {
	var out strings.Builder
	source := []byte(text)
	_ = r.Render(&out, source, p.Parse(source)) // writing to a builder cannot fail
	return out.String()
}

// renderBody converts a Markdown page to HTML. Links point to the other rendered pages, and the
// names of playable scenarios become links to the app.
func renderBody(text string, scenes []string) string {
	text = generatedBlock.ReplaceAllStringFunc(text, func(block string) string { return renderImage(block, scenes) })
	linked := pageLink.ReplaceAllString(toHTML(text, manualParser, manualRenderer), `<a href="$1.html`)
	linked = repoLink.ReplaceAllString(linked, "$1")
	return nameMention.ReplaceAllStringFunc(linked, func(text string) string {
		found := nameMention.FindStringSubmatch(text)
		if !isPlayable(found[2], scenes) {
			return text
		}
		return fmt.Sprintf(`%s<a class="play" href="../index.html#%s">%s</a>%s`, found[1], found[2], found[2], found[3])
	})
}

var (
	// pageLink matches a link to another page of the manual. On a site, all pages are in one folder.
	pageLink = regexp.MustCompile(`<a href="(?:\.\./)?(?:[a-z]+/)?([a-z-]+)\.md`)
	// repoLink matches a link to a repository file, which a site does not contain.
	repoLink = regexp.MustCompile(`<a href="\.\./[^"]*">([^<]*)</a>`)
	// generatedBlock matches the marker of generated output, and the image that follows it, if any.
	generatedBlock = regexp.MustCompile(`<!-- (?:synod|file) ([^\n]*) -->\n(?:!\[([^\n]*)\]\(([^)]*)\)\n)?`)
	// outputMarker matches the comments around the output of a command.
	outputMarker = regexp.MustCompile(`<!-- (?:output of synod [^\n]*|end of output) -->\n`)
	// lastStep matches the last step that a command exports.
	lastStep = regexp.MustCompile(`--steps [a-z0-9.,]*?([a-z]?[0-9]+)(?: |$)`)
	// nameMention matches a word that may name a scenario or a lesson.
	nameMention = regexp.MustCompile(`(<code>|synod (?:open|run|replay|course) )([A-Za-z0-9-]+)(</code>|[ \n])`)
)

// isPlayable reports whether name is a scenario or lesson that the app offers.
func isPlayable(name string, scenes []string) bool {
	_, preset := presets.Find(name)
	_, lesson := presets.FindLesson(name)
	return (preset || lesson) && (len(scenes) == 0 || slices.Contains(scenes, name))
}

// renderImage replaces a generatedBlock match with its inlined image, followed by a frame that
// plays the scenario shown. A marker without an image is dropped.
func renderImage(block string, scenes []string) string {
	found := generatedBlock.FindStringSubmatch(block)
	if found[3] == "" {
		return ""
	}
	svg, _ := docs.Files.ReadFile("pictures/" + path.Base(found[3]))
	alt := html.EscapeString(found[2])
	out := fmt.Sprintf("<p><img alt=\"%s\" src=\"data:image/svg+xml;base64,%s\"></p>\n", alt, base64.StdEncoding.EncodeToString(svg))
	words := strings.Fields(found[1]) // export NAME --steps 6..12 …
	if len(words) < 4 || !isPlayable(words[1], scenes) {
		return out
	}
	step := "end"
	if last := lastStep.FindStringSubmatch(found[1]); last != nil {
		step = last[1]
	}

	address := words[1]
	if at := slices.Index(words, "--beside"); at >= 0 { // only a link can name the second run
		p, _ := presets.Find(address)
		var err error
		if address, err = (link.Contents{Run: p.Script, Beside: words[at+1]}).Encode(); err != nil {
			return out
		}
	}

	// The style sheet shows one of the frames, and only that one loads. The front page forwards to the scenario's cards.
	// A page that finds the frame's name saves nothing.
	player := func(class, page string) string {
		return fmt.Sprintf(`<iframe name="synod-player" class="%s" loading="lazy" title="%s" src="../%s#%s@%s"></iframe>`,
			class, alt, page, address, step)
	}
	return out + "<details><summary>Play it here</summary>" + player("terminal", "all.html") + player("cards", "index.html") + "</details>\n"
}

var headingTag = regexp.MustCompile(`<h2 id="([^"]*)">(.*?)</h2>`)

// headingLinks returns links to the second-level headings of a rendered page.
func headingLinks(name, body string) string {
	var out []string
	for _, h := range headingTag.FindAllStringSubmatch(body, -1) {
		out = append(out, fmt.Sprintf(`<a href="%s.html#%s">%s</a>`, name, h[1], h[2]))
	}
	return strings.Join(out, " · ")
}

// renderPage wraps body in a complete HTML document with navigation. Its Content Security Policy
// allows only the inline style sheet, inlined images, and fonts, frames and the site's search from
// the same origin.
func renderPage(title, name, body string) string {
	var nav strings.Builder
	for _, source := range docs.Pages {
		page, here := path.Base(source), ""
		if page == name {
			here = ` aria-current="page"`
		}
		fmt.Fprintf(&nav, "<a href=\"%s.html\"%s>%s</a>\n", page, here, pageTitle(readMarkdown(source)))
	}
	sum := sha256.Sum256([]byte(style))
	return fmt.Sprintf(`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self'; style-src 'sha256-%s'; img-src data:; font-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>%s · synod</title>
<style>%s</style>
<script src="../lesson/search.js" defer></script>
</head>
<body>
<a class="skip" href="#content">Skip the menu</a>
<nav>
<a class="play" href="../index.html">synod</a>
<a href="index.html">Contents</a>
<input type="search" id="search" data-first="manual" aria-label="Search the manual, scenarios and lessons" placeholder="Search" autocapitalize="off" autocomplete="off" spellcheck="false">
<div class="pages">
%s</div>
</nav>
<main id="content" tabindex="-1">
<p id="found" role="status"></p>
<div id="results"></div>
%s</main>
</body>
</html>
`, base64.StdEncoding.EncodeToString(sum[:]), title, style, nav.String(), body)
}
