package scenariolist

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/narrate"
	"synod/ui/internal/session/document"
	"synod/ui/internal/storage/userdata"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/internal/widget/prompt"
)

// This file lists the user's saved files, and renames and deletes them and recordings.

const (
	msgNotAFile     = "Only your own runs and files can be renamed or deleted."
	hintRenameFile  = "The file stays in its folder."
	hintRenameOfRun = "A run with a name moves to Your files."
)

// savedItems returns the files that the user has saved.
func savedItems() (items []item) {
	for _, path := range document.ListSaved() {
		if info, err := os.Stat(path); err == nil {
			name := narrate.Clean(strings.TrimSuffix(filepath.Base(path), document.Extension))
			it := recordingItem(userdata.Recording{Path: path, Name: name, Begun: info.ModTime()}, true)
			it.group = filesGroup
			items = append(items, it)
		}
	}
	return items
}

// path returns the path of an item's recording or saved file, or "".
func (it *item) path() string {
	if it.recording == nil {
		return ""
	}
	return it.recording.Path
}

// selectedFile returns the selected recording or saved file, or nil.
func (s *Screen) selectedFile() *recording {
	if it := s.selectedItem(); it != nil {
		return it.recording
	}
	return nil
}

func (s *Screen) hasSelectedFile() bool { return s.selectedFile() != nil }

func (s *Screen) promptRename() tea.Cmd {
	r := s.selectedFile()
	if r == nil {
		return s.host.Notify(msgNotAFile)
	}
	hint := hintRenameFile
	if document.IsAutomatic(r.Path) {
		hint = hintRenameOfRun
	}
	return s.host.OpenPrompt(prompt.Prompt{
		Label:     "rename to ",
		Value:     r.Name,
		Suggested: true,
		Hint:      hint,
		Submit: func(name string) prompt.Result {
			path, err := document.Rename(r.Path, name)
			if err != nil {
				return prompt.Reject(err)
			}
			s.reload(path)
			return prompt.Result{Status: "It is now " + narrate.Clean(path)}
		},
	})
}

func (s *Screen) confirmDelete() tea.Cmd {
	r := s.selectedFile()
	if r == nil {
		return s.host.Notify(msgNotAFile)
	}
	name := narrate.Clean(filepath.Base(r.Path))
	remove := func() tea.Cmd {
		if err := document.Delete(r.Path); err != nil {
			return showError(s.host, err)
		}
		s.removeRow(r)
		return s.host.Notify("Deleted " + name + ".")
	}
	w, h := s.host.Size()
	return s.host.OpenOverlay(&overlay.Menu{Title: "delete?", X: max(0, w/2-30), Y: h/2 - 3, Items: []keymap.Command{
		{Key: "n", Name: "keep it", Run: func() tea.Cmd { return nil }},
		{Key: "y", Name: "delete " + name + " for good", Run: remove},
	}})
}

// removeRow removes the row of a deleted file. That may bring back the recordings that a saved file has had, or an earlier one.
func (s *Screen) removeRow(r *recording) {
	i := slices.IndexFunc(s.all, func(it item) bool { return it.recording == r })
	if !s.config.Recordings || s.all[i].group != runsGroup {
		s.reload("")
		return
	}

	row := s.selected
	s.all = slices.Delete(s.all, i, i+1)
	s.reading.runsEnd--
	s.setFilter(s.filter)
	s.selectItem(row)
}

// reload lists the items again, and selects the file at path or else stays at the same row.
func (s *Screen) reload(path string) {
	row := s.selected
	s.loadItems()
	s.setFilter(s.filter)

	if i := slices.IndexFunc(s.items, func(it item) bool { return it.recording != nil && it.recording.Path == path }); i >= 0 {
		row = i
	}
	s.selectItem(row)
}
