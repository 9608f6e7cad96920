package userdata

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/adrg/xdg"
)

// playlistFile returns the file that names the playlist or script opened last, so that resuming a run
// also resumes those.
func playlistFile() string { return filepath.Join(xdg.DataHome, "synod", "playlist") }

// KeepList saves the name of the current playlist or script. An empty name clears it.
func KeepList(name string) error {
	if name == "" {
		if err := os.Remove(playlistFile()); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(playlistFile()), 0o700); err != nil {
		return err
	}
	return Replace(playlistFile(), Text(name+"\n"))
}

// KeptList returns the name that the latest Action has saved for a recording, or else the one saved by KeepList, or "".
func KeptList(recording string) string {
	if a := readAction(); a.isIn(recording) && a.Source != "" {
		return a.Source
	}

	text, _ := os.ReadFile(playlistFile()) // without the file there is no playlist
	return strings.TrimSuffix(string(text), "\n")
}
