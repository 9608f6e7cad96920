package run

import (
	"cmp"
	"errors"
	"fmt"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
)

// Snapshot returns the whole run as a recording, wherever the cursor is: every step and branch, the part of the
// script that is still to come, and the user's edits. It ends where the trimmed line does, or else the current one.
//
// The snapshot of a lesson or an exercise has only what the student has done, and ends at the cursor. If the
// session is not being recorded, the snapshot has only the script.
func (s *Session) Snapshot() (*script.Script, error) {
	if isRecorded := s.Record.out != nil; !isRecorded {
		twin := s.beginTwin()
		twin.PlayTo(AtEnd)
		return twin.Snapshot()
	}

	text := s.Record.Text()
	unplayed, end, err := s.snapshotEnding()
	if err != nil {
		return nil, err
	}
	text += unplayed
	if end != "" {
		text += backLine(end) // EndAt removes it if the recording is there already
	}

	whole, err := s.parseLog(text)
	if err != nil {
		return nil, err
	}
	recfile.EndAt(whole, end)

	if isExercise := s.Script.Head.Lesson.Goal != ""; !isExercise {
		whole.Head.Begin = s.trim.begin
		whole.Head.End = s.trim.end
	}
	return whole, nil
}

// snapshotEnding returns the unplayed lines of the script that a snapshot appends to the recording, and the ID of
// the point at which the snapshot ends. An empty ID leaves that to recfile.EndAt.
func (s *Session) snapshotEnding() (unplayed, endID string, err error) {
	tip := s.trimmedLineEnd()
	tipID := s.Record.ID(tip)
	isOnScript := s.endsOnScript(tip)
	hasUnplayed := s.Coming() != nil
	isUntrimmedScenario := s.trim == (trimRange{}) && s.Script.Head.Encoding == 0

	switch {
	case s.isLessonOrExercise():
		return "", s.Record.ID(s.Time.Cursor()), nil

	case hasUnplayed && isOnScript:
		return s.recordRest()

	case hasUnplayed && !s.Script.BuiltIn:
		// The user has left their own script. It is kept whole, because it cannot be looked up later.
		unplayed, _, err = s.recordRest()
		return unplayed, tipID, err

	case isOnScript && isUntrimmedScenario: // it ends where its author says
		return "", s.Record.ID(s.Player.At()), nil
	}
	return "", tipID, nil
}

// trimmedLineEnd returns the end of the line that the trim applies to. Without a trim, that is the current line.
func (s *Session) trimmedLineEnd() *timeline.Point {
	switch {
	case s.isOnTrimmedLine():
		return s.keptEnd()
	case s.trimPoint != nil:
		return s.trimPoint.Branch.Tip()
	}
	return s.Player.At() // the script has yet to reach its trim
}

// SnapshotOfLine is Snapshot for an export of what the user sees: it ends on the current line, and
// leaves out a trim that belongs to another. If the cursor is on an undone branch, it keeps that.
func (s *Session) SnapshotOfLine() (*script.Script, error) {
	whole, err := s.Snapshot()
	if err != nil || s.Script.Head.Lesson.Goal != "" {
		return whole, err
	}

	if s.branches().IsHidden(s.Time.Cursor()) {
		recfile.EndAt(whole, s.Record.ID(s.lineEnd()))
		whole.Entries = append(whole.Entries, recfile.Kept.Entry())
	}
	if !s.isOnTrimmedLine() {
		whole.Head.Begin, whole.Head.End = 0, 0
		recfile.EndAt(whole, s.Record.ID(s.lineEnd()))
	}
	return whole, nil
}

func backLine(point string) string { return "back " + point + "\n" }

// parseLog parses the text of a recording that is still being written, as if it ended here.
func (s *Session) parseLog(text string) (*script.Script, error) {
	if len(text) > maxPartSize {
		return nil, fmt.Errorf("the run is too large for one file of %d MB; %s", script.MaxFileSize>>20, s.Recorded())
	}
	log, err := script.Parse(cmp.Or(s.Script.File, "the recording"), []byte(script.Ended(text)))
	if err != nil {
		return nil, err
	}

	log.Head.Config.PlayNames = s.Script.Head.Config.PlayNames // no header holds it
	return recfile.Resolve(log)
}

// beginTwin returns a new session of the same script, which is recorded in memory.
func (s *Session) beginTwin() *Session {
	twin := newSession(s.Script, s.Time.Start().World)
	twin.Record.Start(s.Script.Head, twin.Player.At(), nil)
	twin.Begin()
	return twin
}

// recordRest returns the lines that would be recorded if the user returned to the script and followed
// it, and the ID of the point at which it ends, or "" for a recording. It leaves the session as it is.
func (s *Session) recordRest() (lines, end string, err error) {
	log, err := s.parseLog(s.Record.Text())
	if err != nil {
		return "", "", err
	}
	twin := s.beginTwin()
	if !twin.Retake(log) {
		return "", "", errors.New("the rest of the script cannot be added to the recording; play it to its end first")
	}
	twin.Jump(twin.Player.At())
	twin.Record.Move(twin.Player.At())
	from, length := twin.Record.ID(twin.Player.At()), twin.Record.log.Len()
	for twin.Coming() != nil {
		twin.playEntry()
	}
	lines = twin.Record.Text()[length:]
	if from != s.Record.ID(s.Record.at) {
		lines = backLine(from) + lines
	}
	if twin.Script.Head.Encoding > 0 {
		return lines, "", nil // where the user left that recording does not matter
	}
	return lines, twin.Record.ID(twin.Player.At()), nil
}
