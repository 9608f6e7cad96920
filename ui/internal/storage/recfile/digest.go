package recfile

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"synod/engine/script"
)

// Digests identify those lines of a script's file that a log does not tell from the user's. If they have changed, repeating what
// the user did may undo that change. A digest is "" if the file has no such line.
type Digests struct {
	Marks   string // one digest for each mark with its place, joined
	Actions string // the lines that IsAction accepts
}

// IsAction reports whether e is something that a user has done besides taking a step: a queued request or a delay, or a line
// that undoes, removes or restores steps.
func IsAction(e script.Entry) bool {
	return e.Kind == script.Queue || e.Kind == script.Keep || HidesBranch(e) || (e.Kind == script.Delay && IsByUser(e))
}

// DigestFile returns the digests of a script's file.
func DigestFile(file *script.Script) Digests {
	var actions []string
	for _, e := range file.Entries {
		if IsAction(e) {
			actions = append(actions, formatBare(e))
		}
	}

	const maxMarks = 100 // so that they fit a line; any others count as new
	marks := slices.Sorted(maps.Values(digestMarks(file)))
	return Digests{strings.Join(marks[:min(len(marks), maxMarks)], ""), digestLines(actions)}
}

// digestMarks returns the digest of each mark and its place, by name.
func digestMarks(file *script.Script) map[string]string {
	digests, moves := map[string]string{}, 0
	for _, e := range file.Entries {
		if e.Moves() {
			moves++
		}
		if e.Kind == script.Mark {
			digests[e.Text] = digestLines([]string{fmt.Sprint(moves, e.Text)})
		}
	}
	return digests
}

// FindNewMarks returns the set of the names that a file has added or moved since a log has recorded its digests.
func FindNewMarks(log, file *script.Script) map[string]bool {
	recorded, isNew := FindFileDigests(log).Marks, map[string]bool{}
	for name, digest := range digestMarks(file) {
		isNew[name] = !strings.Contains(recorded, digest)
	}
	return isNew
}

func digestLines(lines []string) string {
	if lines == nil {
		return ""
	}
	sum := sha256.Sum256([]byte(strings.Join(lines, "\n")))
	return fmt.Sprintf("%x", sum[:4])
}

var fileDigestsEdit = regexp.MustCompile(`^edit file marks=([0-9a-f]*) actions=([0-9a-f]*)$`)

// FileDigestsEdit returns the comment which says that the script's file has some digests.
func FileDigestsEdit(d Digests) script.Entry {
	return script.Entry{Kind: script.Comment, Text: "edit file marks=" + d.Marks + " actions=" + d.Actions}
}

// FindFileDigests returns the digests that a log has last recorded for its script's file.
func FindFileDigests(log *script.Script) (recorded Digests) {
	for _, e := range log.Entries {
		if !IsTrace(e) {
			continue
		}
		if m := fileDigestsEdit.FindStringSubmatch(e.Text); m != nil {
			recorded = Digests{m[1], m[2]}
		}
	}
	return recorded
}
