package apptest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
)

func TestExperimentWithTheMouseAlone(t *testing.T) {
	t.Chdir(t.TempDir())
	withCluster(t, "quorum", manualClients(), func(p *program) {
		p.resize(80, 24)
		p.click("n request").click("c1 put").click("enter ok").waitFor("→ ok")
		p.click("x crash").click("3 C").expectTaken("crash")
		p.click("n request").click("c2 get").click("enter ok").waitFor("→ pear")
		p.click("? menu").click("View").click("Compare").expect("without")
		p.click("? menu").click("Save…").click("enter ok")
	})

	files, _ := filepath.Glob("*.synod")
	if len(files) != 1 {
		t.Fatalf("got the files %q, want one", files)
	}
	saved, _ := os.ReadFile(files[0])
	for _, want := range []string{"c1 put lunch pear", "crash ", "c2 get lunch"} {
		if !strings.Contains(string(saved), want) {
			t.Errorf("the saved run lacks %q:\n%s", want, saved)
		}
	}
}

func TestOnlyItsButtonDiscardsTypedText(t *testing.T) {
	buttons := map[string]string{":": "esc cancel", "/": "esc cancel", "r": "esc cancel", "E": "esc close", "ctrl+p": "esc close"}
	for _, size := range [][2]int{{80, 24}, {48, 14}} {
		p := openPreset(t, size[0], size[1], "basic-paxos")
		for key, button := range buttons {
			for _, text := range []string{"kiwi", strings.Repeat("z", 70) + "kiwi"} {
				p.press(key).paste(text).click("kiwi").rightClick(p.locate(button))
				p.send(tea.MouseClickMsg{X: 0, Y: 3, Button: tea.MouseLeft})
				p.expect("kiwi").click(button).expectNot("kiwi", button)
			}
		}
	}
}

func TestRejectedLineKeepsItsButtons(t *testing.T) {
	p := openPreset(t, 80, 24, "basic-paxos")
	p.press(":").paste("crash A9").click("enter ok").expect(": crash A9")
	p.press("backspace", "1").click("enter ok").expectTaken("crash A1").expectNot("esc cancel")
}

func TestStrayClickKeepsAChangedSetup(t *testing.T) {
	withCluster(t, "quorum", manualClients(), func(p *program) {
		p.press("e", "right").send(tea.MouseClickMsg{Button: tea.MouseLeft})
		p.click("esc cancel").expectNot("esc cancel")
	})
}

func TestClickCancelsAnExport(t *testing.T) {
	t.Chdir(t.TempDir())
	p := openPreset(t, 80, 24, "basic-paxos").press("ctrl+x").click("GIF")
	x, y := p.locate("enter ok")
	p.m.Update(tea.MouseClickMsg{X: x, Y: y, Button: tea.MouseLeft}) // its command is not run, so the export stays pending
	p.click("export to").click("esc cancel").expect("The export is cancelled")
}
