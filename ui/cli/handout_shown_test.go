//go:build unix

package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// printedExport matches the command that hands out a lecture.
var printedExport = regexp.MustCompile(`synod export (\S+) -o (lecture-[\d-]+\.html)`)

func TestLectureWithAWhatIfCanBeHandedOut(t *testing.T) {
	expectHandOut(t, "", "Fault: A2 crashed.")
	expectHandOut(t, " --beside -prepare-first", "Other run")
}

// expectHandOut gives a lecture with a what-if in a scene that has options, and looks for a text on its page.
func expectHandOut(t *testing.T, options, onPage string) {
	folder := t.TempDir()
	for name, text := range map[string]string{
		"mine.synod": "synod: 1\ntitle: Mine\nprotocol: paxos\n---\n> Alpha.\ncall P1 propose pear\n> Bravo.\n",
		"monday.txt": "# Monday\nmine --with acceptors=5 # a secret\none-round" + options + "\nstale-read\n",
	} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	p := startInTerminal(t, "SYNOD_ASCII=false open", filepath.Join(folder, "monday.txt"), "--no-motion")
	p.readThrough("Alpha")
	p.send("l)lx2q").readThrough(".html")

	command := printedExport.FindStringSubmatch(p.allOutput())
	if command == nil {
		t.Fatalf("got %q, want a command that exports the lecture", p.allOutput())
	}
	text, err := os.ReadFile(command[1])
	want := regexp.MustCompile(`^# Monday\s+\S+[/\\]mine\.synod --with acceptors=5\s+[\d.-]+one-round\.synod` + options + `\s*# state: .*\n$`)
	if err != nil || !want.Match(text) {
		t.Fatalf("got the playlist %q (%v), want the first scene and the recording of the second", text, err)
	}

	page, err := synodProcess(t, "export", command[1], "-f", "html").Output()
	for _, want := range []string{"<title>Monday</title>", "Bravo.", onPage} {
		if err != nil || !strings.Contains(string(page), want) {
			t.Errorf("the page lacks %q (%v)", want, err)
		}
	}
}

func TestLectureWithoutAKeptWhatIfOffersNoHandOut(t *testing.T) {
	p := startInTerminal(t, "SYNOD_ASCII=false open paxos-lecture --no-motion")
	p.readThrough("First steps")
	p.send("lx2\x7fq").readThrough("synod replay")
	_ = p.cmd.Wait()
	if strings.Contains(p.allOutput(), "hand out") {
		t.Errorf("got %q, want no offer", p.allOutput())
	}
}

func TestEditedRecordingKeepsItsName(t *testing.T) {
	data := t.TempDir()
	recording := filepath.Join(data, "synod", "recordings", "20260101-120000.000-paxos.synod")
	if err := os.MkdirAll(filepath.Dir(recording), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(recording, []byte("synod: 1\nprotocol: paxos\nencoding: 9\n---\ncall P1 propose pear\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	p := startInTerminal(t, "XDG_DATA_HOME="+data, "SYNOD_ASCII=false replay --last")
	p.readThrough("PROPOSERS")
	p.send("\"Look.\rq").readThrough("synod replay ")
	if got := p.readThrough(".synod"); !regexp.MustCompile(`/\d{8}-[\d.]{10}-paxos(\.synod)?$`).MatchString(got) {
		t.Errorf("the edit is recorded in %q, want a date and the name paxos", got)
	}
}
