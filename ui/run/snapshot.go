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
// script that is still to come, and the user's edits. It ends on the trimmed branch, or else on the current one.
//
// The snapshot of a lesson or an exercise has only what the student has done, and ends at the cursor. If the
// session is not being recorded, the snapshot has only the script.
func (s *Session) Snapshot() (*script.Script, error) {
	if s.Record.out == nil {
		scratch := s.newScratchSession() // this one is recorded
		scratch.PlayTo(AtEnd)
		return scratch.Snapshot()
	}

	recorded := s.Record.Text()
	unplayed, endID, err := s.snapshotEnding()
	if err != nil {
		return nil, err
	}
	whole, err := s.parseEndingAt(recorded+unplayed, endID)
	if err != nil {
		return nil, err
	}
	recfile.UndoSteps(whole, s.listUndoneInScript()) // the unplayed steps may have brought them back
	s.repeatPendingInputs(whole, endID)

	// The header gets the trim. An exercise keeps its recorded header.
	isExercise := s.Script.Head.Lesson.Goal != ""
	if !isExercise {
		whole.Head.Begin = s.editing.trim.begin
		whole.Head.End = s.editing.trim.end
	}
	return whole, nil
}

// repeatPendingInputs makes a snapshot end with the inputs that are pending at its final point. The recording may have
// left that point since, or have cancelled them in order to add the rest of the script.
func (s *Session) repeatPendingInputs(snapshot *script.Script, endID string) {
	tip := s.replayedBranchEnd()
	if pending := s.Inputs.PendingAt(tip).Lines; len(pending) > 0 && s.Record.ID(tip) == endID {
		recfile.EndWithInputs(snapshot, pending)
	}
}

// parseEndingAt parses the text of a recording, and makes it end at the point with the given ID, such as "b7".
// An empty ID means the tip of the branch on which the text stops.
func (s *Session) parseEndingAt(text, endID string) (*script.Script, error) {
	if endID != "" {
		text += backLine(endID)
	}
	recording, err := s.parseRecording(text)
	if err != nil {
		return nil, err
	}

	// The recording may now end in several jumps, or in a needless one. Reduce them to at most one.
	recfile.EndAt(recording, endID)
	return recording, nil
}

// snapshotEnding decides how a saved copy of the run ends. unplayed is the text of the script's remaining entries, if
// they must be appended. endID names the final point, such as "b7". It is "" if the copy should simply end on the last
// branch of unplayed.
func (s *Session) snapshotEnding() (unplayed, endID string, err error) {
	if s.isLessonOrExercise() { // a student resumes at the cursor
		return "", s.Record.ID(s.Time.Cursor()), nil
	}

	tip := s.replayedBranchEnd()
	if s.endsOnScript(tip) {
		return s.finishScriptedSnapshot(tip)
	}

	// The user has left the script, so the snapshot ends on their branch. The what-if has the script's remaining steps,
	// but not its text, which only a built-in script has elsewhere.
	endID = s.Record.ID(tip)
	if s.hasUnplayedEntries() && !s.Script.BuiltIn {
		unplayed, _, err = s.recordRestOfScript() // the script's own final point is not wanted
	}
	return unplayed, endID, err
}

// finishScriptedSnapshot decides how a snapshot ends if its branch, which ends at tip, still follows the script. It
// returns the script's unplayed lines, if any, and the ID of the final point.
func (s *Session) finishScriptedSnapshot(tip *timeline.Point) (unplayed, endID string, err error) {
	if s.hasUnplayedEntries() {
		return s.recordRestOfScript()
	}

	// The whole script has been played, but the user may since have switched to another of its branches. A
	// hand-written scenario still ends where its author ended it. The exception is a trim, which limits replays to
	// some steps of tip's branch: it is valid only if the file ends on that branch.
	if !s.isScriptARecording() && !s.editing.hasTrim() {
		endOfScript := s.Player.At()
		return "", s.Record.ID(endOfScript), nil
	}
	return "", s.Record.ID(tip), nil
}

// replayedBranchEnd returns the last point so far of the branch that replays show. That is the current branch, unless
// the trim is on another one.
func (s *Session) replayedBranchEnd() *timeline.Point {
	if !s.isTrimOnOtherBranch() {
		return s.savedLineEnd() // the current branch, without undone steps
	}
	if s.editing.trimAnchor != nil { // a point in the range
		return s.editing.trimAnchor.Branch.Tip()
	}

	// Only a range from the script's header can lack an anchor, and only until its steps are played. So the branch is
	// the script's, which so far ends at the last played step.
	return s.Player.At()
}

// SnapshotOfLine returns the whole run as a recording whose replay shows the branch that is on the screen, as an
// export should. A replay shows the branch on which its recording ends.
func (s *Session) SnapshotOfLine() (*script.Script, error) {
	snapshot, err := s.Snapshot()
	isExercise := s.Script.Head.Lesson.Goal != "" // its snapshot ends at the cursor already
	if err != nil || isExercise {
		return snapshot, err
	}

	// Snapshot avoids ending on undone or removed steps, but the user may be looking at them.
	if s.branches().IsHidden(s.Time.Cursor()) {
		endOnHiddenBranch(snapshot, s.Record.ID(s.lineEnd()))
	}

	// It also ignores a line that was selected only for reading, but the user may have read on past the fork.
	if end := s.Moments.ReplacedEnd(s.Time); end != nil && s.isScriptARecording() && !s.Time.Cursor().On(end.Line()) {
		recfile.EndAt(snapshot, s.Record.ID(s.lineEnd()))
	}

	// If the trim is on another branch, Snapshot has ended on that branch.
	if s.isTrimOnOtherBranch() {
		snapshot.Head.Begin, snapshot.Head.End = s.Trim()
		recfile.EndAt(snapshot, s.Record.ID(s.lineEnd()))
	}
	return snapshot, nil
}

// endOnHiddenBranch makes a recording end at a point that was undone or removed. It marks the steps to that point
// as kept, or an export would leave them out.
func endOnHiddenBranch(recording *script.Script, endID string) {
	recfile.EndAt(recording, endID)
	recording.Entries = append(recording.Entries, script.Entry{Kind: script.Keep})
}

func backLine(point string) string { return "back " + point + "\n" }

// parseRecording parses the text that the session has recorded so far, as if the recording ended there.
func (s *Session) parseRecording(text string) (*script.Script, error) {
	if len(text) > maxPartSize { // this is MaxFileSize, less some room for the user's additions
		whereSaved := s.Recorded()
		return nil, fmt.Errorf("the run is too large for one file of %d MB; %s", script.MaxFileSize>>20, whereSaved)
	}

	name := cmp.Or(s.Script.File, "the recording")
	recording, _, err := recfile.Load(name, []byte(script.Ended(text)))
	if err != nil {
		return nil, err
	}

	recording.Head.Config.PlayNames = s.Script.Head.Config.PlayNames // this setting is not written to files
	return recording, nil
}

// newScratchSession returns a new session of the same script, which is recorded in memory.
func (s *Session) newScratchSession() *Session {
	scratch := newSession(s.Script, s.Time.Start().World)
	scratch.Record.Start(s.Script.Head, scratch.Player.At(), nil)
	scratch.Begin()
	return scratch
}

// recordRestOfScript returns the lines that would be recorded if the user returned to the script and played it to
// the end. It works on a copy of the session. endID names the script's final point. It is "" if the script is
// itself a recording, whose final point is merely where the user quit.
func (s *Session) recordRestOfScript() (lines, endID string, err error) {
	scratch, err := s.copyAtScript()
	if err != nil {
		return "", "", err
	}
	startID := scratch.Record.ID(scratch.Player.At())
	lines = scratch.playRemainingEntries()

	// The lines will follow the real recording. If that stops at another point, they have to begin with a jump.
	if lastRecordedID := s.Record.ID(s.Record.at); lastRecordedID != startID {
		lines = backLine(startID) + lines
	}

	if scratch.isScriptARecording() {
		return lines, "", nil
	}
	return lines, scratch.Record.ID(scratch.Player.At()), nil
}

// playRemainingEntries plays the script to its end, and returns the lines that this adds to the recording.
func (s *Session) playRemainingEntries() (lines string) {
	oldLength := s.Record.log.Len()
	for s.Coming() != nil {
		s.playEntry()
	}
	return s.Record.Text()[oldLength:]
}

// copyAtScript copies the session by replaying its recording, and moves the copy to the point from which the script
// continues. Saving plays the rest of the script on this copy, to add it to the recording without disturbing the
// user's run.
func (s *Session) copyAtScript() (*Session, error) {
	recording, err := s.parseRecording(s.Record.Text())
	if err != nil {
		return nil, err
	}

	// Retake replays the recording from step 0.
	scratch := s.newScratchSession()
	isCopied := scratch.Retake(recording)
	if !isCopied {
		// A script that has been played to its end can be saved without a copy, hence the advice.
		return nil, errors.New("the rest of the script cannot be added to the recording; play it to its end first")
	}

	// The cursor and the recording each have their own position. Move both to where the script's player has stopped.
	scratch.Jump(scratch.Player.At())
	scratch.Record.Move(scratch.Player.At())
	return scratch, nil
}
