package run

import (
	"cmp"
	"errors"
	"fmt"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
)

// Snapshot returns the whole run as a recording, wherever the cursor is: every step and branch, the
// part of the script that is still to come, and the user's edits. It ends where the trimmed line
// does, or else the current one. That of an exercise or a lesson has only what the student has done, and ends at the cursor.
// Of a session that is not being recorded, it has only the script.
func (s *Session) Snapshot() (*script.Script, error) {
	if s.Record.out == nil {
		twin := s.beginTwin()
		twin.PlayTo(AtEnd)
		return twin.Snapshot()
	}

	lesson := &s.Script.Head.Lesson
	text := s.Record.Text()
	tip := s.trimmedLineEnd()
	end := s.Record.ID(tip)
	switch {
	case lesson.ID != "" || lesson.Goal != "":
		end = s.Record.ID(s.Time.Cursor())
	case s.Coming() != nil && (s.endsOnScript(tip) || !s.Script.BuiltIn):
		// Even off the script, a user's own one is kept whole: unlike a built-in one, it cannot be looked up later.
		rest, scriptEnd, err := s.recordRest()
		if err != nil {
			return nil, err
		}
		text += rest
		if s.endsOnScript(tip) {
			end = scriptEnd
		}
	case s.endsOnScript(tip) && s.trim == (trimRange{}) && s.Script.Head.Encoding == 0:
		end = s.Record.ID(s.Player.At()) // a scenario ends where its author says
	}

	if end != "" {
		text += backLine(end) // EndAt removes it if the recording is there already
	}
	whole, err := s.parseLog(text)
	if err != nil {
		return nil, err
	}
	recfile.EndAt(whole, end)
	if lesson.Goal == "" {
		whole.Head.Begin, whole.Head.End = s.trim.begin, s.trim.end
	}
	return whole, nil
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

// parseLog returns the complete recording that has the given text so far.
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
		twin.playEntry("")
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
