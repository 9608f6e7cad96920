package apptest

import (
	"fmt"
	"html"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
)

var markup = regexp.MustCompile(`<title>.*</title>|<[^>]*>`)

// onlyWords returns a text without what depends on its layout.
func onlyWords(text string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(text, "│", "")), "")
}

// exportFigure returns the SVG that the export menu makes of the screen.
func (p *program) exportFigure() string {
	p.t.Helper()
	path := filepath.Join(p.t.TempDir(), "figure.svg")
	p.press("ctrl+x", "f").typeText(path).pressAndWait("enter")
	return readFile(p.t, path)
}

func TestEveryViewIsSharedWithItsHeadline(t *testing.T) {
	testenv.NeedLong(t, "it exports every view")
	views := []string{"", "F", "v", "T", "x 1", "x 1 B"}
	for name, layout := range map[string]string{"promise-lost": "presenter", "stale-read": "network", "raft-basic": "network"} {
		preset, _ := presets.Find(name)
		seen := map[string]string{}

		for _, keys := range views {
			p := startLecture(t, Options{Open: preset.Script, Name: name, Layout: layout, At: "3"})
			p.press("esc").press(strings.Fields(keys)...)

			for _, picture := range p.expectSharedAlike() {
				if other, isRepeated := seen[picture]; isRepeated {
					t.Errorf("%s: the keys %q and %q share the same picture", name, keys, other)
				}
				seen[picture] = keys
			}
		}
	}
}

// expectSharedAlike checks that the screen, the phone, the figure and the copy have one headline, and
// returns the last three.
func (p *presenter) expectSharedAlike() []string {
	p.t.Helper()
	headline := p.m.app.RunScreen.Exhibit().Headline
	screen := p.screenText()
	card := p.latestCard()
	figure := p.exportFigure()
	copied := p.m.app.CopyPicture()

	start, _, _ := strings.Cut(headline, ". ") // the screen may have the rest on another page
	for medium, text := range map[string]string{
		"screen": screen,
		"phone":  card.Title + card.Text + strings.Join(card.Says, ""),
		"figure": html.UnescapeString(markup.ReplaceAllString(figure, "")),
		"copy":   copied,
	} {
		if headline == "" || !strings.Contains(onlyWords(text), onlyWords(start)) {
			p.t.Errorf("the %s lacks the headline %q:\n%s", medium, headline, text)
		}
	}
	return []string{fmt.Sprint(card.Shapes, card.Sides[1].Shapes), figure, copied}
}

func TestFollowersGetEveryConclusion(t *testing.T) {
	entry := builtInEntry(t, "present-quorum-1")
	p := startLecture(t, Options{Open: entry.Script, Name: entry.Name, Layout: "presenter"})
	p.press("esc", "G")
	p.expectSharedAlike()

	contrast := p.m.app.CurrentRun().Concluded().Contrast
	p.press("pgdown")
	p.expectSharedAlike()
	if sides := p.latestCard().Sides; sides[0].Title != contrast.Before || sides[1].Title != contrast.After {
		t.Errorf("the runs are called %q and %q, want %q and %q", sides[0].Title, sides[1].Title, contrast.Before, contrast.After)
	}

	p.press("pgup", "pgup", "x", "1", "B")
	card := p.latestCard()
	if len(card.Status) == 0 {
		t.Error("the phone does not say that this is a what-if")
	}
	p.join("ann").expectWrapped(card.Title)
}
