package session

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"strings"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
)

// Journal is a session's run as a file: what is wrong with the one that was opened, the user's edits, the copies, and the log.
// It keeps the log in memory from the start, and in a file from the user's first step. Retry and Close repeat a failed write.
type Journal struct {
	session    *Session
	made       script.Head // has the keys that say where a recording comes from
	Resumed    string      // the path of the recording that RestoreRecording has restored, or ""
	LacksEdit  bool        // RestoreRecording may have had to leave out an edit of that recording
	closedPath string      // that of the run's own, once it is closed

	source *userdata.Source // for a variant, that of the run which it was made from; otherwise nil

	problem      string // the first error of the entries that have been revealed since it was reported
	failures     int    // how many of all revealed entries have failed
	notice       string // their first notice
	isNoticeNew  bool
	scriptNotice string // about the whole script

	log       bytes.Buffer
	Create    func() (*os.File, error) // creates the file; nil: record in memory only
	Disk      *userdata.Journal        // nil until the file is created
	OnDemand  bool                     // only a step, an input or an edit of the user's own creates the file
	headerLen int                      // length of the header, without which the log is unreadable
	WriteErr  error                    // the error of the last write; nil if the file is complete
	reported  bool                     // TakeSaveNotice has reported WriteErr

	partEnds []int  // the offsets in log at which a file is full
	part     int    // the index of the file that Disk writes
	partText []byte // the text of that file, unless it is the first
	partFrom int    // the offset in log up to which partText has been filled
}

// ReadRecording parses a recording, even one that was truncated, with its earlier files and its edits.
func ReadRecording(path string) (*script.Script, error) {
	s, _, err := recfile.Read(path)
	return s, err
}

// Start starts recording the run. program identifies the writer, and name is the scenario
// or file. If create is nil, no file is written.
func (j *Journal) Start(program, name string, create func() (*os.File, error)) {
	j.StartWithHeader(recordingHeader(program, j.session.Script, name), create)
}

// StartWithHeader is Start with a header that has the keys "made" and "from".
func (j *Journal) StartWithHeader(made script.Head, create func() (*os.File, error)) {
	j.made, j.Create = made, create
	j.session.History.HasEditableFile = j.session.hasEditableFile()
	j.session.History.StartLog(made, create != nil, j)
}

// recordingHeader returns the header for a recording of s. It names the program and, if s is built in, its origin.
// That tells the script's narration from the notes that the user adds.
func recordingHeader(program string, s *script.Script, name string) script.Head {
	h := s.Head
	h.Made = program
	if p, ok := presets.Find(name); ok && isOfScenario(s, p.Script) {
		h.From = p.Name + " " + p.Digest()
	} else if isNarratedGuide(s, name) {
		h.From = name + " " + recfile.DigestNarration(s)
	}
	return h
}

// isOfScenario reports whether s is a built-in scenario, with or without overrides. A lesson with overrides is not,
// since it cannot be rejoined.
func isOfScenario(s, scenario *script.Script) bool {
	if s.BuiltIn && s.Changed() {
		return s.Head.Lesson.ID == ""
	}
	return scenario.Head.Title == s.Head.Title && haveSameSystem(&scenario.Head, &s.Head)
}

// isNarratedGuide reports whether s is the guided scenario with the given name, and has its narration. A user's file, a
// recording or a run that the model checker has found may have that name too.
func isNarratedGuide(s *script.Script, name string) bool {
	g, ok := playbook.FindGuided(name)
	isBuiltIn := s.BuiltIn || (s.File == "" && s.Head.Encoding == 0 && !s.Head.Guided)
	return ok && isBuiltIn && strings.HasPrefix(s.Head.Title, g.Title()) && len(recfile.OfKind(s.Entries, script.Narrate)) > 0
}

// Write appends complete lines, or at first the header. After a disk
// error it writes to memory only, until Journal.Retry succeeds.
func (j *Journal) Write(line []byte) (int, error) {
	if j.log.Len()+len(line)-j.lastPartStart() > maxPartSize {
		j.partEnds = append(j.partEnds, j.log.Len())
	}
	j.log.Write(line)
	j.headerLen = cmp.Or(j.headerLen, j.log.Len())
	if j.WriteErr == nil {
		j.syncFile()
	}
	return len(line), nil
}

// maxPartSize is the number of bytes of the log in one file. It leaves room below the parser's limit
// for a header and for the user's additions. Tests lower it.
var maxPartSize = script.MaxFileSize - 4<<20

// lastPartStart returns the offset in the log at which its last file starts.
func (j *Journal) lastPartStart() int {
	if n := len(j.partEnds); n > 0 {
		return j.partEnds[n-1]
	}
	return 0
}

// fileText returns what the file that Disk writes should hold.
func (j *Journal) fileText() []byte {
	log := j.log.Bytes()
	if j.part < len(j.partEnds) {
		log = log[:j.partEnds[j.part]]
	}
	if j.part == 0 {
		return log
	}
	j.partText = append(j.partText, log[j.partFrom:]...)
	j.partFrom = len(log)
	return j.partText
}

// syncFile writes to the file whatever it lacks. It continues in a new file if that one is full.
func (j *Journal) syncFile() {
	if j.Disk == nil {
		return
	}
	for j.part < len(j.partEnds) {
		j.WriteErr = j.Disk.Close(j.fileText(), j.headerLen)
		if j.WriteErr != nil {
			return
		}
		j.partText = recfile.ContinuationHeader(j.log.Bytes()[:j.headerLen], j.Disk.Path())
		j.partFrom = j.partEnds[j.part]
		j.part++
		j.Disk = userdata.NewJournal(j.withSource(j.Create))
	}
	j.WriteErr = j.Disk.Keep(j.fileText())
}

// retrySync syncs the file if the last write failed.
func (j *Journal) retrySync() {
	if j.WriteErr != nil {
		j.syncFile()
	}
}

// ensureFile creates the recording's file, and writes everything recorded so far to it. It does nothing if the file
// exists already, or if Create is nil, which means that the recording is kept only in memory.
func (j *Journal) ensureFile() {
	if j.Create == nil || j.Disk != nil {
		return
	}
	j.Disk = userdata.NewJournal(j.withSource(j.Create))
	j.syncFile()
}

// withSource returns a function that calls create, and saves what the new recording is a run of.
func (j *Journal) withSource(create func() (*os.File, error)) func() (*os.File, error) {
	return func() (*os.File, error) {
		f, err := create()
		if err == nil {
			j.findSource().Keep(f.Name())
		}
		return f, err
	}
}

// findSource returns the file or the built-in scenario that the session is a run of.
func (j *Journal) findSource() userdata.Source {
	s := j.session.Script
	switch {
	case j.source != nil:
		return *j.source
	case s.BuiltIn:
		return userdata.Source{IsKnown: true}
	}

	source := userdata.SourceAt(s.File)
	if source.File == "" && j.Resumed != "" { // the script may be a variant, which has no file
		return userdata.SourceAt(j.Resumed)
	}
	return source
}

// ensureFileForProgress is ensureFile for whatever moves a run on without being the user's own work.
func (j *Journal) ensureFileForProgress() {
	if !j.OnDemand {
		j.ensureFile()
	}
}

// RecordOnDemand sets OnDemand until restore is called.
func (j *Journal) RecordOnDemand() (restore func()) {
	was := j.OnDemand
	j.OnDemand = true
	return func() { j.OnDemand = was }
}

// TakeSaveNotice returns a message, once, if saving has failed or recovered. Otherwise
// it returns "".
func (j *Journal) TakeSaveNotice() string {
	switch {
	case j.WriteErr != nil && !j.reported:
		j.reported = true
		return fmt.Sprintf(msgNotKept, j.WriteErr)
	case j.WriteErr == nil && j.reported:
		j.reported = false
		return fmt.Sprintf(msgKeptAgain, j.Disk.Path())
	}
	return ""
}

// Path returns the path of the file, or "" if there is none.
func (j *Journal) Path() string {
	if j.Disk == nil {
		return ""
	}
	return j.Disk.Path()
}

// LatestPath returns the path of the recording that has the whole run, or "". Until its next step, a resumed run has the old one.
func (j *Journal) LatestPath() string { return cmp.Or(j.Path(), j.closedPath, j.Resumed) }

// Len returns the size of the recording so far.
func (j *Journal) Len() int { return j.log.Len() }

// Close closes the file. If that fails, it tries to save the run in
// another folder, and returns what happened.
func (j *Journal) Close() *SaveError {
	if j.Disk == nil {
		return nil
	}
	end := script.End()
	_, _ = j.Write([]byte(end.String() + "\n")) // j.WriteErr has any error
	j.retrySync()
	err := j.WriteErr
	if j.part == len(j.partEnds) {
		err = j.Disk.Close(j.fileText(), j.headerLen)
	}
	begun := j.Disk.Path()
	j.Disk, j.Create, j.WriteErr = nil, nil, nil
	j.reported, j.closedPath = false, begun
	if err == nil {
		return nil
	}
	if path, err2 := userdata.Rescue(j.Text()); err2 == nil {
		return &SaveError{What: "the run", Why: err, Path: path, IsComplete: true}
	}
	return &SaveError{What: "the run", Why: err, Path: begun}
}

// HasBegun reports whether the run is being recorded, if only in memory.
func (j *Journal) HasBegun() bool { return j.headerLen > 0 }

// Text returns the recording so far.
func (j *Journal) Text() string { return j.log.String() }

// CompleteText returns the recording so far as a complete file, with its end marker.
func (j *Journal) CompleteText() string { return script.Ended(j.Text()) }

// Describe describes whether and where the run is being saved.
func (j *Journal) Describe() string {
	switch name, err := j.Path(), j.WriteErr; {
	case err != nil && name != "":
		return fmt.Sprintf("part of this run is missing in %s: %s; synod keeps trying to write it", name, err)
	case err != nil:
		return fmt.Sprintf("this run is not being recorded: %s; synod keeps trying", err)
	case name != "":
		return "this run is being recorded in " + name
	}
	return "this run is not being recorded yet"
}

// SaveError is an error that describes data that could not be saved in its usual place.
type SaveError struct {
	What       string // such as "the run"
	Why        error
	Path       string // where all or part of it is; may be empty
	IsComplete bool   // no step of a run is lost
}

// Error describes the failure and where the data is.
func (u *SaveError) Error() string {
	switch {
	case u.Path == "":
		return fmt.Sprintf("%s could not be saved: %s", u.What, u.Why)
	case u.IsComplete:
		return fmt.Sprintf("%s is not among your recordings: %s; all of it is in %s", u.What, u.Why, u.Path)
	}
	return fmt.Sprintf("%s could not be saved: %s; only its beginning is in %s", u.What, u.Why, u.Path)
}

// Retry repeats any failed writes of the recording and the progress.
func (j *Journal) Retry() {
	j.retrySync()
	j.session.Lesson.Progress.flush()
}
