package cli

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/clip"
)

// An export that would take minutes is refused up front, and the error suggests a range that fits.
func TestOversizedExportIsRefused(t *testing.T) {
	testenv.NeedLong(t, "it plays very long runs")
	var src strings.Builder
	src.WriteString("synod: 1\ntitle: A flood\nprotocol: paxos\nnetwork: set\nparams: {proposers: 1, acceptors: 9, learners: 1}\n---\ncall P1 propose a\n")
	for range 3200 {
		src.WriteString("fire P1 retry\n")
	}
	file := filepath.Join(t.TempDir(), "flood.synod")
	if err := os.WriteFile(file, []byte(src.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := script.Parse(file, []byte(src.String()))
	if err != nil {
		t.Fatal(err)
	}
	r, err := playScript(s)
	if err != nil {
		t.Fatal(err)
	}
	budgets := map[string]*exportBudget{"cast": &renderBudget, "html": &renderBudget, "itf": &traceBudget}
	for _, format := range testenv.Sample(t, []string{"cast", "html", "itf"}, 3) {
		var errs bytes.Buffer
		status := Main([]string{"export", file, "--format", format}, strings.NewReader(""), &bytes.Buffer{}, &errs)
		output := regexp.MustCompile(`^synod: 3,201 steps of this size are too many for one file; export a part of the run, such as --steps 1\.\.([0-9]+)\n$`).FindStringSubmatch(errs.String())
		if status != exitUsage || output == nil {
			t.Errorf("%s: got status %d and %q, want a usage error that suggests a range", format, status, &errs)
			continue
		}
		var to int
		fmt.Sscan(output[1], &to)
		if err := budgets[format].checkRange(r, export.Stretch{From: 1, To: to}); err != nil || to < 300 {
			t.Errorf("%s: suggested steps 1 to %d (error: %v), want at least 300 steps within the budget", format, to, err)
		}
	}
}

// A diagram that is too large for Mermaid is still written, with a warning that suggests a range
// that fits.
func TestOversizedMermaidDiagramWarns(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "long.synod")
	src := "synod: 1\ntitle: Long\nprotocol: paxos\nmenu: {crashes: any}\n---\n" + strings.Repeat("crash A1\nrestart A1\n", 600)
	if err := os.WriteFile(file, []byte(src), 0o600); err != nil {
		t.Fatal(err)
	}
	draw := func(more ...string) string {
		t.Helper()
		var out, errs bytes.Buffer
		args := append([]string{"export", file, "-o", filepath.Join(dir, "long.mmd")}, more...)
		if status := Main(args, strings.NewReader(""), &out, &errs); status != 0 {
			t.Fatalf("%v: status %d, %s", args, status, &errs)
		}
		return errs.String()
	}
	told := regexp.MustCompile(`^synod: the diagram has [0-9,]+ characters, and Mermaid draws at most 50,000; export a part of the run, such as --steps (1..[0-9]+)\n$`).FindStringSubmatch(draw())
	if told == nil {
		t.Fatalf("stderr = %q, want a warning that suggests a range", draw())
	}
	if output := draw("--steps", told[1]); output != "" {
		t.Errorf("steps %s: stderr = %q, want none", told[1], output)
	}
}

// Every format reports the violated property and the client's response. The questions are removed,
// because an open one hides both on the screen.
func TestEveryFormatReportsTheOutcome(t *testing.T) {
	const broke, answer = "C1 was told value1, but C2 is told value2", "propose(value2) returns value2"
	preset, _ := presets.Find("naive-paxos")
	preset.Script.Entries = slices.DeleteFunc(preset.Script.Entries, func(e script.Entry) bool { return e.Kind == script.Ask })
	file := filepath.Join(t.TempDir(), "naive.synod")
	if err := os.WriteFile(file, []byte(preset.Script.Print()), 0o600); err != nil {
		t.Fatal(err)
	}
	commands := [][]string{{"run", file}, {"run", file, "--why"}, {"run", file, "--json"}, {"handout", file}, {"handout", file, "--no-answers"}}
	for _, fm := range clip.Formats {
		args := []string{"export", file, "--format", fm.Name}
		switch {
		case fm.Binary:
			continue // images of what txt has as text
		case fm.WriteFilm != nil && fm.WriteRun == nil:
			args = append(args, "--size", "220x60", "--steps", "10") // a single frame is written whole
		}
		commands = append(commands, args)
	}
	for _, args := range commands {
		var out, errs bytes.Buffer
		if status := Main(args, strings.NewReader(""), &out, &errs); status != 0 {
			t.Fatalf("%v: status %d, %s", args, status, &errs)
		}
		want := []string{broke, answer}
		if slices.Contains(args, "itf") { // ITF has states, not descriptions
			want = []string{`"broken": { "#set": [ "LEARN", "LEARN-AGREE" ] }`, `"call": "propose value2", "outcome": "ok", "value": "value2"`}
		}
		text := strings.Join(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(regexp.MustCompile(`\\u001b\[[0-9;]*m`).ReplaceAllString(out.String(), ""), " ")), " ")
		text = strings.NewReplacer("#40;", "(", "#41;", ")").Replace(text) // Mermaid's escapes
		for _, w := range want {
			if !strings.Contains(text, w) {
				t.Errorf("%v: output lacks %q", args, w)
			}
		}
	}
}

func TestMarkdownOfAnUntitledFileIsHeadedByItsProtocol(t *testing.T) {
	file := filepath.Join(t.TempDir(), "untitled.synod")
	if err := os.WriteFile(file, []byte("synod: 1\nprotocol: quorum\n---\ncall c1 put lunch pear\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	if _, page := runMain("export", file, "--format", "md"); !strings.HasPrefix(page, "# Quorum store\n") {
		t.Errorf("got\n%s\nwant the heading Quorum store", page)
	}
}
