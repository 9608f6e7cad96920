package manual

import (
	"crypto/sha256"
	_ "embed" // for go:embed
	"encoding/base64"
	"fmt"
	"html"
	"regexp"

	"github.com/yuin/goldmark/v2/parser"
	renderer "github.com/yuin/goldmark/v2/renderer/html"
)

//go:embed paper.css
var paperStyle string

// Paper renders untrusted Markdown as a self-contained HTML page for printing. pictures maps the
// image names used in text to SVG documents, which are inlined.
func Paper(title, text string, pictures map[string]string) string {
	body := toHTML(text, parser.New(), renderer.New())
	return Sheet(title, srcAttribute.ReplaceAllStringFunc(body, func(src string) string {
		svg, known := pictures[srcAttribute.FindStringSubmatch(src)[1]]
		if !known {
			return src
		}
		return `src="data:image/svg+xml;base64,` + base64.StdEncoding.EncodeToString([]byte(svg)) + `"`
	}))
}

var srcAttribute = regexp.MustCompile(`src="([^"]*)"`)

// Sheet wraps an HTML body in a page that is styled for printing.
func Sheet(title, body string) string {
	sum := sha256.Sum256([]byte(paperStyle))
	return fmt.Sprintf(`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'sha256-%s'; img-src 'self' data:; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>%s</title>
<style>%s</style>
</head>
<body>
%s</body>
</html>
`, base64.StdEncoding.EncodeToString(sum[:]), html.EscapeString(title), paperStyle, body)
}
