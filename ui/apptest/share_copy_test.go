package apptest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/ui/tui"
)

// copyToClipboard submits a line at the copy prompt and returns what it sends to the clipboard.
func (p *program) copyToClipboard(line string) string {
	p.t.Helper()
	p.t.Setenv("TMUX", "")
	p.press("Y").press("ctrl+u").typeText(line)
	_, cmd := p.m.Update(keyMsg("enter"))
	if cmd == nil {
		p.t.Fatalf("nothing was copied:\n%s", p.screenText())
	}
	return fmt.Sprint(cmd())
}

func TestCopyScreenPictureAndDiagram(t *testing.T) {
	p := openSample(t, 120, 40).press("right", "right")
	want := p.screenText()
	if got := p.copyToClipboard("screen"); strings.TrimSpace(got) != strings.TrimSpace(want) {
		t.Errorf("copied\n%s\nwant the screen\n%s", got, want)
	}
	p.expect("The screen was sent to the clipboard")
	if got := p.copyToClipboard("picture"); strings.Contains(got, "step 2") || !strings.Contains(got, "ACCEPTORS") {
		t.Errorf("want only the picture, got\n%s", got)
	}
	if got := p.copyToClipboard("diagram"); !strings.Contains(got, "● propose pear") || strings.Contains(got, "\x1b") {
		t.Errorf("want the diagram as plain text, got\n%s", got)
	}
	if got := p.copyToClipboard("screen ansi"); !strings.Contains(got, "\x1b[") {
		t.Error("the ansi copy has no escape sequences")
	}
	name := filepath.Join(t.TempDir(), "picture.txt")
	p.press("Y").press("ctrl+u").submit("picture to " + name)
	p.expect("The picture is in")
	if text, err := os.ReadFile(name); err != nil || !strings.Contains(string(text), "ACCEPTORS") {
		t.Errorf("file = %q, %v; want the picture", text, err)
	}
	p.press("Y").press("ctrl+u").submit("picture to " + name).expect("already exists").press("esc")
	p.press("Y").press("ctrl+u").submit("everything").expect("cannot be copied; expected").press("esc")
	p.press("Y").press("ctrl+u").submit("screen to ").expect("to which file?").press("esc")
}

func TestCopiedLinkClaimsOnlyWhatIsKnown(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, site := range []string{"", "https://example.org/"} {
		p := openPresetWith(t, 80, 24, "basic-paxos", Options{NoRecord: true, Site: site})
		p.copyToClipboard("link")
		p.expectWrapped("The link was sent to the clipboard. Not all terminals support that; 'link to FILE' writes a file.")
		if site == "" {
			p.expectWrapped("An HTML export needs no site.")
		}

		file := fmt.Sprint(len(site), ".txt")
		p.press("Y", "ctrl+u").submit("link to " + file).expect("The link is in " + file).expectNot("clipboard")
	}
}

func TestCopiedDiagramHasEveryStep(t *testing.T) {
	p := openSample(t, 80, 24).press("right", "right", "right", "right", "2", nextPage, "right", "right", "right")
	got := p.copyToClipboard("diagram")
	for n := 1; n <= p.session().Timeline.Cursor().Step; n++ {
		if !strings.Contains(got, fmt.Sprintf("\n %d ", n)) && !strings.Contains(got, fmt.Sprintf("  %d ", n)) {
			t.Errorf("step %d is not in\n%s", n, got)
		}
	}
}

// This also holds off the script. A damaged link leaves the screen unchanged.
func TestLinkOpensTheSameStep(t *testing.T) {
	copied := ""
	o := Options{NoRecord: true, Site: "https://example.org/synod/", Shell: &tui.Shell{Copy: func(text string) { copied = text }}}
	p := start(t, 120, 40, o)
	if err := p.m.Visit("chosen-but-unknown@3"); err != nil {
		t.Fatal(err)
	}
	link := func() string {
		t.Helper()
		p.press("Y").press("ctrl+u").submit("link")
		address, found := strings.CutPrefix(copied, o.Site+"#")
		if !found {
			t.Fatalf("copied %q, want a URL on the site\n%s", copied, p.screenText())
		}
		return address
	}
	if to := link(); to != "chosen-but-unknown@3" {
		t.Errorf("link = %s, want chosen-but-unknown@3", to)
	}
	p.press("right", "down", "enter", "down", "enter", "left")
	here := p.session().Timeline.Cursor()
	to := link()
	other := start(t, 120, 40, Options{NoRecord: true})
	if err := other.m.Visit(to); err != nil {
		t.Fatal(err)
	}
	there := other.session().Timeline.Cursor()
	if there.World.Fingerprint() != here.World.Fingerprint() || there.ID() != here.ID() {
		t.Errorf("%s leads to %s, want %s\n%s", to, there.ID(), here.ID(), other.screenText())
	}
	other.press("left")
	if other.m.Address() == to || !strings.HasPrefix(other.m.Address(), "run1=") {
		t.Errorf("address of the previous step = %s, want another one with the same link", other.m.Address())
	}
	before := other.screenText()
	if err := other.m.Visit(to[:40]); err == nil || other.screenText() != before {
		t.Errorf("truncated link: got error %v, want an error and an unchanged screen", err)
	}
}
