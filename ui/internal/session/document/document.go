// Package document saves a run to the file that it was opened from, and keeps the list of the files that
// the user has saved. Saving adds lines, and changes only those that the user has edited. It never prints
// the file again from the run, so it cannot lose what the run lacks.
//
// Suppose that the user opens a hand-written file with comments, adds a note at step 3, and saves.
//
//   - [Open] has kept the text of the file. The note belongs to one of the visits of the run's [rundoc.Doc].
//   - [Document.Prepare] divides the text among those visits, and inserts the note after step 3. The comments stay as they are.
//   - Prepare then reads its own result, and fails unless that is the intended run. Only [Document.Write]
//     changes the file.
//   - The user crashes a node at step 5 and saves again. This starts from the original text. A recording would get the
//     crash as a new branch. A hand-written file takes no new steps, so the [Update] says that they need a copy.
package document

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
	"synod/ui/internal/text/shellword"
)

// Origin is where a run comes from.
type Origin uint8

// The origins. Only a UserFile is saved in place.
const (
	BuiltIn   Origin = iota // also any other run without a file of its own, such as a link or an exercise
	Automatic               // a recording in synod's own folder
	UserFile
)

// Document is the origin of a run and, for a user's file, its content.
type Document struct {
	Origin  Origin
	Path    string
	Warning string // names the line at which a UserFile stops before its end, or is ""

	source      []byte      // the text that the run was opened from: the file or a draft; nil if the file is a copy of the run
	onDisk      []byte      // the file as it was last read or written
	storedDraft string      // the path of the one whose edits the run has, or ""
	draftLog    string      // the recording of a restored draft, as long as that has the edits as unsaved
	original    *Document   // nil unless the run has been saved under this name, and began as another script
	inPlaceErr  error       // see checkInPlace
	hasOtherRun func() bool // reports whether the file did not have the run that was opened; may be nil
}

// Open returns the document of a script, which has been loaded as run. Built-in scripts, lessons and exercises have
// no file to save to, and get the zero Document.
func Open(s *script.Script, run *rundoc.Doc) Document {
	info, err := os.Stat(s.File)
	hasFile := !s.BuiltIn && err == nil && info.Mode().IsRegular()
	isLessonOrExercise := s.Head.Lesson.ID != "" || s.Head.Lesson.Goal != ""
	if !hasFile || isLessonOrExercise {
		return Document{}
	}
	if IsAutomatic(s.File) {
		return Document{Origin: Automatic, Path: s.File, inPlaceErr: errors.New("an automatic recording stays as it is")}
	}

	text, _ := os.ReadFile(s.File) // if this fails, so does parseScript below
	d := Document{Origin: UserFile, Path: s.File, source: text, onDisk: text}

	// Saving in place edits the file's text, so that text must describe the same run as s. Checking that would slow the
	// opening of a long recording, which is rarely saved.
	opened := *s
	d.hasOtherRun = sync.OnceValue(func() bool {
		stored, err := parseScript(opened.File, text)
		return err != nil || printRun(stored) != printRun(&opened)
	})

	if failure := run.Failure(); failure != nil && !d.hasOtherRun() {
		d.inPlaceErr = fmt.Errorf("line %d of the file cannot be played", failure.Line)
		d.Warning = fmt.Sprintf("This run is incomplete: %s. For the reason: synod run %s", d.inPlaceErr, shellword.QuotePath(d.Path))
	}
	return d
}

// checkInPlace returns why the file cannot be saved in place, or nil.
func (d *Document) checkInPlace() error {
	if d.inPlaceErr == nil && d.hasOtherRun != nil && d.hasOtherRun() {
		return errors.New("the run is not the one in the file")
	}
	return d.inPlaceErr
}

// CopiedTo returns the document of a copy of the run that has just been written. A later save writes it again.
func (d *Document) CopiedTo(path string, text []byte) Document {
	return Document{Origin: UserFile, Path: path, onDisk: text, original: new(*d.Original())}
}

// IsScriptsFile reports whether the document is the user's file from which the run was opened, and with which it is resumed.
func (d *Document) IsScriptsFile() bool { return d.Origin == UserFile && d.original == nil }

// Original returns the document that the run had before it was saved under another name, or else d.
func (d *Document) Original() *Document {
	if d.original != nil {
		return d.original
	}
	return d
}

// printRun prints a script without the parts that depend on how it is opened.
func printRun(s *script.Script) string {
	bare := script.Script{Head: script.Head{Title: s.Head.Title, Protocol: s.Head.Protocol, Config: s.Head.Config}}
	config := &bare.Head.Config
	config.Labels, config.Menu, config.Settings = "", engine.Menu{}, nil
	isBackOrComment := func(e script.Entry) bool { return e.Kind == script.Back || e.Kind == script.Comment }
	bare.Entries = slices.DeleteFunc(slices.Clone(s.Entries), isBackOrComment)
	return fmt.Sprint(s.Head.Config.Settings) + bare.Print() // opening splits a setting into its words
}

// Script returns the script in the file.
func (d *Document) Script() (*script.Script, error) {
	return parseScript(d.Path, d.onDisk)
}

func parseScript(path string, text []byte) (*script.Script, error) {
	s, _, err := recfile.Load(path, text)
	return s, err
}

// Update is the next content of a document.
type Update struct {
	NeedsCopy bool // the file is hand-written, and does not take the run's new steps
	IsEmpty   bool // the file has this content already

	text       []byte
	omitsEdits bool // a note, a mark or the trim is on the steps that need a copy
}

// RunState is what a document needs of a session.
type RunState struct {
	History  *rundoc.Editor
	Position rundoc.Position // where a saved file should end
	Snapshot func() (*script.Script, error)
}

// Prepare returns the file's new content with the changes to a run, without writing it. An error says why the file
// cannot be saved in place, so that the user has to save a copy.
func (d *Document) Prepare(r RunState) (*Update, error) {
	if err := d.checkInPlace(); err != nil {
		return nil, err
	}
	if target := (userdata.Target{Path: d.Path, Force: true}); target.Check() != nil {
		return nil, errors.New("the file is not writable")
	}
	return d.withChanges(r)
}

// withChanges returns the document's text with the changes to a run. To be safe, it parses the new text again, and
// fails unless that describes the intended run.
func (d *Document) withChanges(r RunState) (*Update, error) {
	if d.source == nil {
		snapshot, err := r.Snapshot()
		if err != nil {
			return nil, err
		}
		return &Update{text: []byte(snapshot.Print())}, nil
	}

	opened, edited := r.History.Opened(), r.History.Doc()
	f, err := parseFile(d.source, opened)
	if err != nil {
		return nil, err
	}
	addition := edited.Addition(r.Position)
	f.update(opened, edited, addition)

	// Shorthand lines such as "deliver all" are kept if possible. If a new note splits such a line, it may deliver
	// more messages than before. Then the second attempt writes one line per step.
	u := &Update{NeedsCopy: addition.Omitted, omitsEdits: addition.OmitsEdits}
	for _, style := range []splitStyle{keepShorthand, expandShorthand} {
		u.text = encodeLike(f.source, f.lines(style))
		u.IsEmpty = bytes.Equal(u.text, d.onDisk)
		if isReadAs(u.text, edited, addition) {
			return u, nil
		}
	}
	return nil, errEditsDoNotFit
}

// isReadAs reports whether a text plays, and has the header of an addition and the visits that precede it.
func isReadAs(text []byte, want *rundoc.Doc, addition rundoc.Addition) bool {
	s, err := parseScript("", text)
	if err != nil {
		return false
	}

	got := rundoc.Open(s, want.Start().State())
	if got.Failure() != nil || len(got.Visits()) != addition.Total || !slices.Equal(formatKeys(&s.Head), formatKeys(&addition.Head)) {
		return false
	}
	return slices.EqualFunc(got.Visits()[:addition.Visits], want.Visits()[:addition.Visits], func(a, b *rundoc.Visit) bool {
		hasSameText := func(kind script.EntryKind) bool {
			return slices.Equal(listParagraphs(a, kind), listParagraphs(b, kind))
		}
		return a.At.Step == b.At.Step && a.At.Choice == b.At.Choice && hasSameText(script.Chapter) && hasSameText(script.Narrate)
	})
}

// IsAt reports whether path names the document's file.
func (d *Document) IsAt(path string) bool { return path == d.Path || userdata.IsSameFile(path, d.Path) }

// IsRewritten reports whether saving has changed the file since it was opened.
func (d *Document) IsRewritten() bool { return !bytes.Equal(d.source, d.onDisk) }

// HasChangedOnDisk reports whether another program has changed the file. One that is gone has nothing to lose.
func (d *Document) HasChangedOnDisk() bool {
	text, err := os.ReadFile(d.Path)
	return err == nil && !bytes.Equal(text, d.onDisk)
}

// Write replaces the file's content.
func (d *Document) Write(u *Update) error {
	err := userdata.Replace(d.Path, userdata.Text(string(u.text)))
	if err == nil {
		d.onDisk = u.text
		d.settleDraftLog()
	}
	return err
}
