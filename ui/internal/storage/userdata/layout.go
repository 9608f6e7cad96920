package userdata

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/adrg/xdg"
)

func layoutFile() string { return filepath.Join(xdg.DataHome, "synod", "layout") }

// KeepLayout saves the layout in which a run is being recorded. It replaces that of any other run.
func KeepLayout(recording, layout string) error {
	return Replace(layoutFile(), Text(layout+" "+filepath.Base(recording)+"\n"))
}

// KeptLayout returns the layout that KeepLayout or the latest Action has saved for a recording, or "".
func KeptLayout(recording string) string {
	text, _ := os.ReadFile(layoutFile()) // without the file there is no layout
	if layout, ok := strings.CutSuffix(string(text), " "+filepath.Base(recording)+"\n"); ok {
		return layout
	}
	if a := readAction(); a.isIn(recording) { // another run has begun meanwhile
		return a.Layout
	}
	return ""
}
