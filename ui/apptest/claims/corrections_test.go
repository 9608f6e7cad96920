package claims

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"synod/engine"
)

// A misspelt name would count as a correction that every edition has, and so change stored runs.
func TestHandlersAskForDeclaredCorrectionsByName(t *testing.T) {
	question := regexp.MustCompile(`(?:[cC]orrections|[eE]dition)\.Has\(([^)]*)\)`)
	asked := 0
	visit := func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return err
		}

		source, err := os.ReadFile(path)
		for _, m := range question.FindAllStringSubmatch(string(source), -1) {
			asked++
			if rule := readNearestRules(t, path).Find(strings.Trim(m[1], `"`)); rule.Corrected == 0 {
				t.Errorf("%s: got %s, want the ID of a rule with the line 'corrected:'", path, m[0])
			}
		}
		return err
	}

	for _, folder := range []string{"paxos", "quorum", "presets/internal"} {
		if err := filepath.WalkDir("../../../"+folder, visit); err != nil {
			t.Fatal(err)
		}
	}
	if asked < 30 {
		t.Errorf("got %d conditions, want at least 30", asked)
	}
}

// readNearestRules returns the catalogue in the folder of a file, or in the nearest one above it.
func readNearestRules(t *testing.T, path string) engine.Catalogue {
	for folder := filepath.Dir(path); filepath.Base(folder) != ".."; folder = filepath.Dir(folder) {
		if text, err := os.ReadFile(filepath.Join(folder, "rules.txt")); err == nil {
			return engine.MustRules(string(text))
		}
	}
	t.Fatalf("%s: got no rules.txt above it", path)
	return nil
}
