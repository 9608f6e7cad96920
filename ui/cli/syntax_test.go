package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
)

// The extension has every file that its manifest names, and can be regenerated until the user edits
// it.
func TestVSCodeExtensionIsComplete(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "extensions", "synod")
	mustRun(t, "syntax", "vscode", "-o", dir)
	mustRun(t, "syntax", "vscode", "-o", dir)
	read := func(name string, into any) {
		t.Helper()
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err == nil {
			err = json.Unmarshal(text, into)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	var manifest struct {
		Name, Version, Publisher string
		Engines                  struct{ VSCode string }
		Contributes              struct {
			Languages []struct {
				ID, Configuration string
				Extensions        []string
			}
			Grammars []struct{ Language, ScopeName, Path string }
		}
	}
	read("package.json", &manifest)
	c := manifest.Contributes
	if manifest.Name == "" || manifest.Version == "" || manifest.Publisher == "" || manifest.Engines.VSCode == "" || len(c.Languages) != 1 || len(c.Grammars) != 1 || c.Grammars[0].Language != c.Languages[0].ID {
		t.Fatalf("incomplete manifest: %+v", manifest)
	}
	var grammar struct{ ScopeName string }
	read(c.Grammars[0].Path, &grammar)
	if grammar.ScopeName != c.Grammars[0].ScopeName {
		t.Errorf("scopeName = %s, want %s", grammar.ScopeName, c.Grammars[0].ScopeName)
	}
	read(c.Languages[0].Configuration, &map[string]any{})
	if err := os.WriteFile(filepath.Join(dir, "package.json"), []byte("{}"), 0o600); err != nil {
		t.Fatal(err)
	}
	var out, errs bytes.Buffer
	if status := Main([]string{"syntax", "vscode", "-o", dir}, strings.NewReader(""), &out, &errs); status != 2 || !strings.Contains(errs.String(), "package.json' was not replaced") {
		t.Errorf("got status %d and %q, want 2 and a refusal to replace package.json", status, &errs)
	}
}

// The TextMate grammar matches every line of every scenario.
func TestGrammarMatchesEveryLine(t *testing.T) {
	var grammar struct {
		Patterns []struct{ Name, Match, Begin string }
	}
	if err := json.Unmarshal([]byte(mustRun(t, "syntax", "vscode")), &grammar); err != nil {
		t.Fatal(err)
	}
	var lines []*regexp.Regexp
	for _, p := range grammar.Patterns {
		if p.Begin != "" && p.Name != "" {
			lines = append(lines, regexp.MustCompile(p.Begin))
		}
		if p.Match != "" {
			match := strings.NewReplacer("(?!-)", "[^-]", "(?!=)", "[^=]", `(?=\()`, `\(`, `(?<=\w)`, `\w`, `(?=\w)`, `\w`).Replace(p.Match) // Go's regexp has no lookaround
			lines = append(lines, regexp.MustCompile(match))
		}
	}
	for _, p := range presets.All() {
		_, body, _ := strings.Cut(string(p.Source), "\n---\n")
		for line := range strings.Lines(body) {
			line = strings.TrimSpace(line)
			if line == "" {
				continue
			}
			known := false
			for _, re := range lines {
				known = known || re.MatchString(line)
			}
			if !known {
				t.Fatalf("%s: no pattern matches %q", p.Name, line)
			}
		}
	}
}

// The Vim syntax has every keyword. The man pages are reproducible, and ASCII within 80 columns.
func TestVimSyntaxAndManPagesAreComplete(t *testing.T) {
	vim := mustRun(t, "syntax", "vim")
	for _, words := range [][]string{script.HeadKeys(), script.Words(), collectKeywords().Functions, collectKeywords().Claims} {
		for _, w := range words {
			if !regexp.MustCompile(`[(|]` + w + `[\\)]`).MatchString(vim) {
				t.Errorf("the Vim syntax lacks %s", w)
			}
		}
	}
	escape := regexp.MustCompile(`\\(\(..|.)`)
	manual := strings.ReplaceAll(mustRun(t, "man"), "\n", " ")
	if again := strings.ReplaceAll(mustRun(t, "man"), "\n", " "); again != manual {
		t.Error("the man page is not reproducible")
	}
	for _, name := range allCommandNames() {
		for line := range strings.Lines(mustRun(t, "man", name)) {
			if strings.HasPrefix(line, "synod ") && len(escape.ReplaceAllString(strings.TrimSpace(line), "x")) > 80-7 {
				t.Errorf("the page of %s is wider than 80 columns: %s", name, line)
			}
			if i := strings.IndexFunc(line, func(r rune) bool { return r > '~' }); i >= 0 {
				t.Errorf("the page of %s is not plain ASCII: %s", name, line)
			}
		}
	}
}
