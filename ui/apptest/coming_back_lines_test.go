package apptest

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"synod/ui/internal/storage/userdata"
)

// These tests come back to a file whose marks, queued requests or undos have been changed in a text editor.

func TestMarkOfTheFileOutlivesAnUnsavedOne(t *testing.T) {
	for after, line := range map[string]string{"propose pear\n": "mark theirs\n", "deliver P1>A3\n": "mark mine\n"} {
		inEmptyHome(t, func(t *testing.T) {
			openTalk(t, writtenTalk).press("right", "m", "ctrl+u").submit("mine").quit()
			edited := strings.Replace(writtenTalk, after, after+line, 1)

			resumeTalk(t, edited).expect("Your mark mine is still in").press("r", "enter").quit()
			if got := readFile(t, "talk.synod"); got != edited {
				t.Errorf("got the file\n%s\nwant\n%s", got, edited)
			}
			openTalk(t, edited).press("r").expect("without any later changes").press("r").expect("This saves a copy")
		})
	}
}

func TestUnsavedMarkStillReplacesAnOldOne(t *testing.T) {
	for _, c := range []struct {
		step       int
		name, text string
	}{
		{1, "there", correctedTalk},
		{2, "mine", writtenTalk + "mark new\n"},
	} {
		inEmptyHome(t, func(t *testing.T) {
			openTalk(t, writtenTalk).repeat(c.step, "right").press("m", "ctrl+u").submit(c.name).quit()
			p := resumeTalk(t, c.text).expectNot("Your mark")
			if got := listMarks(p.session())[c.name]; got != c.step {
				t.Errorf("the mark %s is at step %d, want %d", c.name, got, c.step)
			}
		})
	}
}

func TestMarkThatWasMovedOffAWhatIfStaysInTheFile(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		p := openTalk(t, writtenTalk).press("right").runCommands("crash A1", "mark mine").press("left", "m", "ctrl+u").submit("mine")
		p.press("r", "enter").expect("Saved").quit()
		if got := listMarks(resumeTalk(t, readFile(t, "talk.synod")).session()); got["mine"] != 1 {
			t.Errorf("got the marks %v, want mine at step 1", got)
		}
	})
}

func TestDeletedUndoOrRequestStaysDeleted(t *testing.T) {
	const talk = "synod: 1\nprotocol: quorum\nmenu: {crashes: any}\n---\ncall c1 put k 1\n"
	for _, c := range []struct {
		name, line, steps string
		commands          []string
	}{
		{"undo", `undo 1`, "", []string{"crash dev1", "undo"}},
		{"request", `queue .*`, "you queue c1 put k 2\nyou crash dev1\n", nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			line := regexp.MustCompile(`(?m)^(you )?` + c.line + `\n`)
			for _, resumes := range []bool{false, true} {
				inEmptyHome(t, func(t *testing.T) {
					openTalk(t, talk+c.steps).press("end").runCommands(c.commands...).press("r", "ctrl+u").submit("recorded").quit()
					recorded := readFile(t, "recorded.synod")
					if !line.MatchString(recorded) {
						t.Fatalf("got the file\n%s\nwant a line %s", recorded, line)
					}
					time.Sleep(time.Second)
					openTalk(t, recorded).press("home", `"`).submit("Mine.").press("end").quit()

					edited := line.ReplaceAllString(recorded, "")
					var p *program
					if resumes {
						p = resumeTalk(t, edited)
					} else {
						p = openTalk(t, edited).press("r").expect("without any later changes")
					}
					p.press("r").expect("This saves a copy").press("ctrl+u").submit("copy")
					if readFile(t, "talk.synod") != edited || !strings.Contains(readFile(t, "copy.synod"), "Mine.") {
						t.Errorf("resumes = %t: want the file as it was edited, and a copy with the note", resumes)
					}
				})
			}
		})
	}
}

func TestOwnUndoIsSavedBesideThoseOfTheFile(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		plain, _ := recordedTalkWithBranch(t)
		p := openTalk(t, plain).press("right").runCommands("crash A1", "undo").press("r", "enter").expect("Saved")
		p.runCommands("crash A2", "undo").press("r", "enter").expect("Saved").runCommands("crash A3", "undo").quit()

		resumeTalk(t, strings.Replace(readFile(t, "talk.synod"), "Title900", "Better", 1)).press("r", "enter").expect("Saved")
		if got := readFile(t, "talk.synod"); strings.Count(got, "undo 1") != 3 || !strings.Contains(got, "Better") {
			t.Errorf("got the file\n%s\nwant three undos and the new title", got)
		}
	})
}

func TestDiscardingRemovesTheEditsOfAWhatIf(t *testing.T) {
	go serveCommands(t)
	inEmptyHome(t, func(t *testing.T) {
		p := openTalk(t, writtenTalk).press("right").runCommands("crash A1").press(`"`).submit("Saved in a copy.")
		p.press("r", "enter").expect("Saved").quit()
		resumeTalk(t, writtenTalk).runCommands("mark mine").press(`"`).submit(" Zebra.").quit()
		openTalk(t, writtenTalk).press("D").expect("discarded").quit()

		_ = userdata.KeepList("talk.synod") // as synod open does
		if got, err := callCommand("", "export", "--last", "-f", "md"); strings.Contains(got, "Zebra") || !strings.Contains(got, "Saved in a copy.") {
			t.Errorf("got %v and the export\n%s\nwant only the saved note", err, got)
		}
		p = resumeTalk(t, writtenTalk).expect("Saved in a copy.").expectNot("Zebra")
		if marks := listMarks(p.session()); len(marks) != 1 {
			t.Errorf("got the marks %v, want only the file's", marks)
		}
	})
}
