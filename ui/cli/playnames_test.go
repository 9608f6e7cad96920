package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/ui/internal/feature/export/clip"
)

func TestSavedExportsForReadersNameNodesAsTheScreenDoes(t *testing.T) {
	folder := t.TempDir()
	source := filepath.Join(folder, "lunch.synod")
	if err := os.WriteFile(source, []byte("synod: 1\ntitle: Lunch\nprotocol: quorum\n---\ncall c1 put lunch pear via dev2\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, format := range clip.Formats {
		if format.Binary {
			continue
		}
		file := filepath.Join(folder, format.Name)
		status, output := runMain("export", source, "--format", format.Name, "-o", file)
		saved, err := os.ReadFile(file)
		if status != 0 || err != nil {
			t.Fatalf("%s: got status %d and the error %v\n%s", format.Name, status, err, output)
		}

		text, _, _ := strings.Cut(string(saved), "```synod") // the script keeps the IDs
		isForPrograms := format.Name == "json" || format.Name == "itf" || format.Name == "shiviz"
		if got := strings.Contains(text, "dev2"); got != isForPrograms {
			t.Errorf("%s has the ID dev2: got %t, want %t", format.Name, got, isForPrograms)
		}
	}
}
