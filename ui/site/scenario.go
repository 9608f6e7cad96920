package site

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"html"
	"io"
	"net/url"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/feature/export/story"
	"synod/ui/internal/narrate"
	"synod/ui/internal/storage/link"
)

// scenario is a script that has a card page.
type scenario struct {
	name string
	head *script.Head   // at least the fields for lists
	own  *script.Script // nil for a built-in scenario, which is parsed when its page is written

	beside *Scene // the run that it is compared with, or nil
}

// script returns the scenario's whole script.
func (s *scenario) script() *script.Script {
	if s.own != nil {
		return s.own
	}
	p, _ := presets.Find(s.name)
	return p.Script
}

// parse returns the scene's script, or nil if it names no valid one.
func (s *Scene) parse() *script.Script {
	if p, ok := presets.Find(s.Name); ok && s.Text == "" {
		return p.Script
	}
	parsed, err := script.Parse(s.Name, []byte(s.Text))
	if err != nil {
		return nil
	}
	return parsed
}

func (s *scenario) address() string { return url.PathEscape(s.name) + ".html" }
func (s *scenario) title() string   { return narrate.Clean(cmp.Or(s.head.Title, s.name)) }
func (s *scenario) family() string  { return narrate.Clean(cmp.Or(s.head.Group, "Other")) }

// siteScenarios returns the scenarios that get card pages. Parts of lessons and exercises get none:
// their addresses open the full program, where they can be solved.
func siteScenarios(s Settings) (all []scenario) {
	if s.Live != "" {
		return nil
	}
	if len(s.Scenes) == 0 {
		for _, p := range presets.Cards() {
			all = append(all, scenario{name: p.Name, head: &p.Script.Head})
		}
	}
	for _, scene := range s.Scenes {
		parsed := scene.parse()
		isListed := slices.ContainsFunc(all, func(o scenario) bool { return strings.EqualFold(o.name, scene.Name) })
		if parsed != nil && !isListed && parsed.Head.Lesson.ID == "" && parsed.Head.Lesson.Goal == "" && !strings.ContainsAny(scene.Name, `/\`) {
			all = append(all, scenario{scene.Name, &parsed.Head, parsed, scene.Beside})
		}
	}
	return all
}

// scenarioFiles returns the scenario pages and their index.
func (b *builder) scenarioFiles() []File {
	if len(b.scenarios) == 0 {
		return nil
	}
	files := []File{{scenarioIndexPage, generated.Site(), b.writeScenarioIndex}}
	for i, s := range b.scenarios {
		files = append(files, File{
			"scenario/" + s.name + ".html",
			generated.Site(),
			func(out io.Writer) error { return b.writeScenario(out, i) },
		})
	}
	return files
}

// writeScenarioIndex writes the list of scenarios by family. The whole list begins with the introductions.
func (b *builder) writeScenarioIndex(out io.Writer) error {
	var families []string
	lists := map[string]string{}
	add := func(family string, s *scenario) {
		if lists[family] == "" {
			families = append(families, family)
		}
		lists[family] += fmt.Sprintf("<li><a href=\"scenario/%s\"><b>%s</b> <small>%s</small></a></li>\n",
			html.EscapeString(s.address()), html.EscapeString(s.title()), html.EscapeString(narrate.Clean(s.head.Summary)))
	}
	for _, listed := range catalog.BrowseOrder() {
		if listed.Topic == catalog.StartTopic && len(b.settings.Scenes) == 0 {
			add(listed.Topic, &scenario{name: listed.Name, head: &listed.Script.Head})
		}
	}
	firstID := 1 - len(families) // the introductions do not shift the addresses of the families
	for _, s := range b.scenarios {
		add(s.family(), &s)
	}

	var sections strings.Builder
	for i, family := range families {
		open := ""
		if len(families) == 1 || len(b.scenarios) <= maxUnfolded || family == catalog.StartTopic {
			open = " open"
		}
		fmt.Fprintf(&sections,
			"<details id=\"family%d\"%s><summary><h2>%s</h2> <span>%d</span></summary>\n<ul class=\"list\">\n%s</ul></details>\n",
			firstID+i, open, html.EscapeString(family), strings.Count(lists[family], "\n"), lists[family])
	}
	return b.writePage(out, page{
		title:   "Scenarios",
		body:    "scenarios.html",
		scripts: []string{"search.js"},
		parts:   map[string]string{"families": sections.String()},
	})
}

// maxUnfolded is the number of scenarios up to which the index opens with all families unfolded.
const maxUnfolded = 20

// writeScenario writes the page of b.scenarios[i], which embeds all its cards.
func (b *builder) writeScenario(out io.Writer, i int) error {
	s := &b.scenarios[i]
	shown, err := clip.ForPage(s.script())
	if err != nil {
		return err
	}
	played, err := cards.OpenScenario(s.name, shown)
	if err == nil && s.beside != nil {
		err = played.Compare(s.beside.Name, s.beside.parse())
	}
	if err != nil {
		return err
	}
	illustrated := played.Illustrated()
	parts := firstCardParts(illustrated)
	t, err := story.Tell(shown, illustrated, story.Options{IsCompared: s.beside != nil})
	if err != nil {
		return err
	}

	t.Next, t.Then = "../"+scenarioIndexPage, "All scenarios"
	if i+1 < len(b.scenarios) {
		t.Next, t.Then = b.scenarios[i+1].address(), "Next scenario"
	}
	parts["uplink"] = `<a class="up" href="../` + scenarioIndexPage + `">All scenarios</a>`
	parts["terminallink"] = `<a id="program" href="../all.html#` + parts["at"] + `">Terminal view</a>`
	return b.writePage(out, page{
		title:   s.title(),
		root:    "../",
		body:    "scenario.html",
		scripts: []string{"scenario.js"},
		data:    t,
		parts:   parts,
	})
}

// writeLinkPage writes the page that opens links to runs. The program draws its cards.
func (b *builder) writeLinkPage(out io.Writer) error {
	parts := map[string]string{
		"uplink": `<a class="up" href="index.html">synod</a>`,
		"terminallink": `<a id="program" href="all.html#" data-dictionary="` +
			base64.StdEncoding.EncodeToString([]byte(link.Dictionary)) + `">Terminal view</a>`,
	}
	return b.writePage(out, page{
		title:   "A shared run",
		body:    "scenario.html",
		scripts: []string{"storage.js", "program.js", "scenario.js"},
		parts:   parts,
	})
}
