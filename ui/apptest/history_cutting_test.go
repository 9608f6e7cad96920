package apptest

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/userdata"
)

var (
	stepLine  = regexp.MustCompile(`(?m)^(?:you |scripted )?(?:deliver|drop|crash|call) `)
	backLine  = regexp.MustCompile(`(?m)^back .*\n(?:what-if|you )`)
	titleLine = regexp.MustCompile(`(?m)^title: .*$`)
)

// cut ends a sequence. The user changes the title and deletes the last steps in a text editor, comes back, and saves. The bits of n
// choose whether they restore a draft or resume, have a title of their own, delete the last branch, and delete three steps or one.
func (s *sittings) cut(n int) {
	h, m := s.trial, s.scene()
	restores, retitles, deletesBranch, steps := n&1 != 0, n&2 != 0, n&4 != 0, 1+n&8/4
	if retitles {
		header := h.session().Journal.Header()
		header.Title, m.isEdited = "On the screen", true
		_ = h.session().Journal.EditHeader(header)
	}

	var deleted []stepPath
	exported, isExported := "", false
	edit := func() {
		before := s.readSteps()
		_ = os.WriteFile(m.file(), []byte(cutText(m.read(), deletesBranch, steps)), 0o600)
		after := s.readSteps()
		deleted = slices.DeleteFunc(before, func(p stepPath) bool { return slices.Contains(after, p) })
		if !restores {
			exported, isExported = s.exportLast(), true
		}
	}
	if restores {
		s.reopen(false, edit)
	} else {
		s.resume(false, edit)
	}
	if deleted == nil {
		return
	}

	shown, own := slices.Collect(maps.Keys(contentOf(h.session().History.Doc()).notes)), slices.Collect(maps.Keys(m.added))
	h.judge(lawEditor, describeMissing("the run", shown, own))
	if isExported {
		h.judge(lawLast, describeMissing("the export", listNotesIn(exported), own))
		h.judge(lawLast, describeMissing("open --last", shown, listNotesIn(exported)))
	}

	h.press("r", "enter")
	h.judge(lawEditor, describeIfOther("the saved file", []string{m.load(h.t).Head.Title}, "the editor's", []string{"In the editor"}))
	back := slices.DeleteFunc(s.readSteps(), func(p stepPath) bool { return !slices.Contains(deleted, p) })
	if len(back) > 0 {
		h.judge(lawEditor, fmt.Sprintf("the saved file has %d deleted steps again", len(back)))
	}
}

// cutText returns a file with another title, and without its last branch or its last steps.
func cutText(text string, deletesBranch bool, steps int) string {
	lines := stepLine.FindAllStringIndex(text, -1)
	end := lines[max(0, len(lines)-steps)][0]
	if jumps := backLine.FindAllStringIndex(text, -1); deletesBranch && jumps != nil {
		end = jumps[len(jumps)-1][0]
	}

	const endMarker = "# the end of the recording\n"
	kept := titleLine.ReplaceAllString(text[:end], "title: In the editor")
	if strings.HasSuffix(text, endMarker) {
		kept += endMarker
	}
	return kept
}

// readSteps returns the steps of the scene's file.
func (s *sittings) readSteps() (steps []stepPath) {
	file, err := session.Open(s.scene().load(s.trial.t), presets.Protocols())
	if err != nil {
		s.trial.t.Fatal(err)
	}
	for _, v := range file.History.Doc().Visits() {
		steps = append(steps, pathOf(v.At))
	}
	return steps
}

func (s *sittings) exportLast() string {
	path, _ := filepath.Abs(s.scene().file())
	_ = userdata.KeepList(path) // as synod open does
	page, err := callCommand("last.html", "export", "--last", "-o", "last.html")
	if err != nil {
		s.trial.judge(lawLast, err.Error())
	}
	return inflate(page)
}

// describeMissing names the first of some notes that a thing lacks, or returns "".
func describeMissing(thing string, has, notes []string) string {
	for _, note := range notes {
		if !slices.Contains(has, note) {
			return thing + " lacks " + note
		}
	}
	return ""
}
