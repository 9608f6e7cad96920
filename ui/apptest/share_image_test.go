package apptest

import (
	"strings"
	"testing"
)

func TestExportedImagesHaveTheNoteAndNoControls(t *testing.T) {
	withOwnFile(t, commentedRecording, func(p *program) {
		p.stepTo(3).expect("next:", "save")
		p.press("ctrl+x", "enter").expect("mine.png").submit("figure.svg").waitFor("Exported to figure.svg")
		p.press("Y").submit(" to screen.svg").waitFor("Exported to screen.svg")
		for _, path := range []string{"figure.svg", "screen.svg"} {
			for text, want := range map[string]bool{"careful": true, "next:": false, "save": false} {
				if got := strings.Contains(readFile(t, path), text); got != want {
					t.Errorf("%s has %q = %t, want %t", path, text, got, want)
				}
			}
		}
	})
}
