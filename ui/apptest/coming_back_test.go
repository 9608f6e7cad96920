package apptest

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/session/document"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

// inEmptyHome runs a test on a fake clock, in an empty folder and without recordings.
func inEmptyHome(t *testing.T, test func(t *testing.T)) {
	synctest.Test(t, func(t *testing.T) {
		useTempDataFolder(t)
		t.Chdir(t.TempDir())
		test(t)
	})
}

func builtInScript(name string) *script.Script {
	preset, _ := presets.Find(name)
	return preset.Script
}

func openTalk(t *testing.T, text string) *program {
	_ = os.WriteFile("talk.synod", []byte(text), 0o600)
	return start(t, 100, 32, optionsToOpen(t, "talk.synod"))
}

// resumeTalk replaces the text of the file, and does what open --last does.
func resumeTalk(t *testing.T, text string) *program {
	time.Sleep(time.Second)
	_ = os.WriteFile("talk.synod", []byte(text), 0o600)
	last, _ := userdata.Last()
	o := optionsToOpen(t, last.Path)
	o.At, o.Source = tui.AtEnd, session.SourceOf(o.Open, optionsToOpen(t, "talk.synod").Open, last.Name, presets.Protocols())
	return start(t, 100, 32, o)
}

func TestResumeKeepsBothVersionsOfANote(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		openTalk(t, writtenTalk).press("right", `"`, "ctrl+u").submit("Mine.").quit()
		resumeTalk(t, strings.Replace(writtenTalk, "Then note901x.", "Theirs.", 1)).expect("Both are kept").press("esc").expect("Theirs.", "Mine.")
	})
}

func TestResumeSaysThatAnEditedNoteWasDeleted(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		openTalk(t, writtenTalk).press("right", `"`).submit(" Mine.").quit()
		resumeTalk(t, strings.Replace(writtenTalk, "> Then note901x.\n", "", 1)).expect("no longer has the text at step 1")
	})
}

// correctedTalk is writtenTalk with another title, one note reworded and one deleted.
var correctedTalk = strings.NewReplacer("Title900", "Better", "Then note901x.", "Theirs.", "> Then note904x.\n", "").Replace(writtenTalk)

func TestRestoredDraftHasTheFilesLaterChanges(t *testing.T) {
	for _, c := range []struct{ hasWhatIf, resumes bool }{{false, false}, {false, true}, {true, false}, {true, true}} {
		inEmptyHome(t, func(t *testing.T) {
			p := openTalk(t, writtenTalk).press(`"`).submit("Mine.")
			if c.hasWhatIf {
				p.press("right").runCommands("crash A1").press(`"`).submit("On my crash.")
			}
			p.quit()

			p = openTalk(t, correctedTalk).press("r").expect("Your edits are back.", "Better", "Mine.")
			if c.resumes {
				p.quit()
				p = resumeTalk(t, correctedTalk)
			}
			p.press("r", "enter").expect("Saved").quit()

			saved := readFile(t, "talk.synod")
			if want := strings.Replace(correctedTalk, "---\n", "---\n> Mine.\n", 1); saved != want {
				t.Errorf("%+v: got the file\n%s\nwant\n%s", c, saved, want)
			}
			if c.hasWhatIf && !strings.Contains(readFile(t, "better.synod"), "On my crash.") {
				t.Errorf("%+v: the copy lacks the note on the what-if", c)
			}
			openTalk(t, saved).expectNot("unsaved edits")
		})
	}
}

func TestDraftWithoutItsRecordingNeverReplacesTheFile(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		openTalk(t, writtenTalk).press(`"`).submit("Mine.").quit()
		_ = os.RemoveAll(userdata.Folder())

		for range 2 { // the second time, the draft has a recording again
			openTalk(t, correctedTalk).press("r").expect("without any later changes", "Mine.").press("R").quit()
			resumeTalk(t, correctedTalk).press("r").expect("This saves a copy").press("esc").quit()
		}
		if got := readFile(t, "talk.synod"); got != correctedTalk {
			t.Errorf("got the file\n%s\nwant\n%s", got, correctedTalk)
		}
	})
}

func TestSavingADraftSettlesItsRecording(t *testing.T) {
	for _, text := range []string{writtenTalk, correctedTalk} {
		inEmptyHome(t, func(t *testing.T) {
			openTalk(t, writtenTalk).press(`"`).submit("Mine.").quit()
			first, _ := userdata.Last()
			time.Sleep(time.Second)
			openTalk(t, text).press("r", "r", "enter").expect("Saved").quit()

			// A lecture goes on with the first recording.
			time.Sleep(time.Second)
			userdata.Action{Recording: first.Path}.Save()
			reworded := strings.Replace(readFile(t, "talk.synod"), "Mine.", "Reworded.", 1)
			resumeTalk(t, reworded).expect("Reworded.").expectNot("Mine.")
		})
	}
}

func TestSavingBothVersionsOfANoteLeavesNoDraft(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		openTalk(t, writtenTalk).press("right", `"`, "ctrl+u").submit("Mine.").quit()
		resumeTalk(t, correctedTalk).expect("Both are kept").press("r", "enter").expect("Saved").quit()
		openTalk(t, readFile(t, "talk.synod")).expectNot("unsaved edits")
	})
}

func TestEditThatNoLongerFitsKeepsItsDraft(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		openTalk(t, writtenTalk).press("right", `"`).submit(" Mine" + strings.Repeat(" and mine", 300) + ".").quit()
		longer := strings.Replace(writtenTalk, "Then note901x.", "Theirs"+strings.Repeat(" and theirs", 300)+".", 1)
		resumeTalk(t, longer).expect("Yours is still in").expectNot("Both are kept").quit()
		openTalk(t, longer).expect("unsaved edits").press("r").expect("without any later changes").press("right", nextPage).expect("and mine")
	})
}

func TestNoteOnAWhatIfIsUnsavedOnResumingOnlyIfItWasOnQuitting(t *testing.T) {
	for _, c := range []struct{ editsScript, saves bool }{{false, false}, {false, true}, {true, false}, {true, true}} {
		inEmptyHome(t, func(t *testing.T) {
			p := openTalk(t, writtenTalk).press("right", "right")
			if c.editsScript {
				p.press(`"`).submit("On the script.")
			}
			p.runCommands("crash A1").press(`"`).submit("On my crash.")
			if c.saves {
				p.press("r", "enter").expect("Saved")
			}
			p.quit()

			corrected := strings.Replace(readFile(t, "talk.synod"), "Then note901x.", "Theirs.", 1)
			resumeTalk(t, corrected).expect("On my crash.").repeat(3, "right").quit()
			resumeTalk(t, corrected).repeat(3, "left").expect("On my crash.").quit()
			if got := strings.Contains(openTalk(t, corrected).screenText(), "unsaved edits"); got == c.saves {
				t.Errorf("%+v: the file offers unsaved edits = %v, want %v", c, got, !c.saves)
			}
		})
	}
}

func TestResumeSaysThatTheStepsHaveChanged(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		openTalk(t, writtenTalk).repeat(3, "right").quit()
		p := resumeTalk(t, strings.Replace(writtenTalk, "pear", "plum", 1)).expect("no longer fit")
		p.press("home", "right").expect("plum")
	})
}

// recordedTalkWithBranch returns a recording of writtenTalk, and the same with a what-if that has a note.
func recordedTalkWithBranch(t *testing.T) (plain, branched string) {
	openTalk(t, writtenTalk).press("r", "ctrl+u").submit("recorded").quit()
	plain = readFile(t, "recorded.synod")
	openTalk(t, plain).press("right", "right").runCommands("crash A1").press(`"`).submit("On the branch.").press("r", "enter").quit()
	time.Sleep(time.Second)
	return plain, readFile(t, "talk.synod")
}

func TestUnsavedNoteIsSavedWithoutADeletedBranch(t *testing.T) {
	for _, resumes := range []bool{false, true} {
		inEmptyHome(t, func(t *testing.T) {
			plain, branched := recordedTalkWithBranch(t)
			openTalk(t, branched).press("home", `"`).submit("Mine.").quit()

			if resumes {
				resumeTalk(t, plain).press("r", "enter").expect("Saved")
			} else {
				openTalk(t, plain).press("r").expect("Your edits are back.").press("r", "enter").expect("Saved")
			}
			if got, want := readFile(t, "talk.synod"), strings.Replace(plain, "---\n", "---\n> Mine.\n", 1); got != want {
				t.Errorf("resumes = %t: got the file\n%s\nwant\n%s", resumes, got, want)
			}
		})
	}
}

func TestOwnStepsSurviveTheDeletionOfAnEarlierBranch(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		plain, branched := recordedTalkWithBranch(t)
		p := openTalk(t, branched).press("home", "right").runCommands("crash A2", "crash A3").press("left", `"`)
		p.submit("Mine.").quit()

		resumeTalk(t, plain).expect("Mine.").press("r", "enter").expect("Saved")
		got := readFile(t, "talk.synod")
		if !strings.Contains(got, "you crash A3") || !strings.Contains(got, "Mine.") || strings.Contains(got, "crash A1") {
			t.Errorf("got the file\n%s\nwant the crashes of A2 and A3 with their note, and none of A1", got)
		}
	})
}

func TestTitleOfTheFileOutlivesAnUnsavedOne(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		openTalk(t, writtenTalk).press("_", "t", "ctrl+u").submit("Mine").press("esc").quit()
		resumeTalk(t, writtenTalk).expect("Mine").quit()
		resumeTalk(t, correctedTalk).expect("Better", "another title").quit()
		openTalk(t, correctedTalk).press("r").expect("without any later changes", "Mine")
	})
}

func TestTrimOfTheFileOutlivesAnUnsavedOne(t *testing.T) {
	withEnd := func(end int) string { return strings.Replace(writtenTalk, "---", fmt.Sprintf("end: %d\n---", end), 1) }
	for fileEnd, want := range map[int]int{5: 2, 4: 4} {
		inEmptyHome(t, func(t *testing.T) {
			p := openTalk(t, withEnd(5)).repeat(3, "right")
			p.session().Journal.SetTrim(0, 2)
			p.quit()

			p = resumeTalk(t, withEnd(fileEnd))
			if _, end := p.session().Journal.Trim(); end != want || strings.Contains(p.screenText(), "another trim") != (fileEnd == 4) {
				t.Errorf("the trim ends at step %d, want %d, and a notice only if that is the file's:\n%s", end, want, p.screenText())
			}
		})
	}
}

func TestExportOfTheLastRunHasTheFileAsItIsNow(t *testing.T) {
	go serveCommands(t)
	inEmptyHome(t, func(t *testing.T) {
		openTalk(t, writtenTalk).press("right", `"`).submit(" Discarded.").quit()
		openTalk(t, correctedTalk).press("D").quit()

		_ = userdata.KeepList("talk.synod") // as synod open does
		got, err := callCommand("", "export", "--last", "-f", "md")
		if !strings.Contains(got, "Theirs.") || strings.Contains(got, "Discarded") || strings.Contains(got, "note901x") {
			t.Errorf("got %v and the export\n%s\nwant only the corrected note", err, got)
		}
	})
}

func TestResumeTakesTheTrimOfTheFileAsItIsNow(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		openTalk(t, strings.Replace(writtenTalk, "---", "end: 2\n---", 1)).repeat(3, "right").quit()
		if _, end := resumeTalk(t, strings.Replace(writtenTalk, "---", "end: 4\n---", 1)).session().Journal.Trim(); end != 4 {
			t.Errorf("the trim ends at step %d, want 4", end)
		}
	})
}

func TestLongestNoteLeavesTheLogReadable(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		p := start(t, 100, 32, Options{Open: builtInScript("basic-paxos"), Name: "basic-paxos"}).repeat(11, "right")
		note := strings.Repeat("é", 2000) + strings.Repeat("a", 100)
		for p.session().Journal.Annotate(script.Narrate, note) != nil {
			note = note[:len(note)-1]
		}
		if _, err := session.ReadRecording(p.session().Journal.Path()); err != nil {
			t.Error(err)
		}
	})
}

func TestNoteThatIsTooLongForThePromptStaysWhole(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		long := strings.Repeat("> This sentence explains the promise of an acceptor in some detail.\n", 90) + "> Last.\n"
		p := openTalk(t, strings.Replace(writtenTalk, "---\n", "---\n"+long, 1)).press(`"`).expect("Edit it in its file").press("enter")
		if note := p.session().Journal.Annotation(script.Narrate); !strings.HasSuffix(note, "Last.") {
			t.Errorf("the note has %d bytes, and lacks its end", len(note))
		}
	})
}

func TestLastRunIsTheOneInWhichTheUserActedLast(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		expectLast := func(after, want string) {
			t.Helper()
			if last, _ := userdata.Last(); last.Name != want {
				t.Errorf("after %s, the last run is %s, want %s", after, last.Name, want)
			}
			time.Sleep(time.Second)
		}

		lecture := openTalk(t, writtenTalk).press("right")
		expectLast("a step", "talk")
		free, _ := session.OpenFreePlay("raft", "", 0, presets.Protocols())
		cluster := start(t, 100, 32, Options{Open: free.Script, Name: "raft", Play: &tui.Simulation{Seed: 3}}).wait(10 * time.Second)
		expectLast("starting a cluster", "raft")
		lecture.press("left")
		expectLast("going back in the lecture", "talk")
		cluster.wait(5*time.Second).press("tab", "q").quit()
		expectLast("looking at the cluster, and quitting it", "talk")
	})
}

func TestHandOutFollowsARenamedWhatIf(t *testing.T) {
	go serveCommands(t)
	inEmptyHome(t, func(t *testing.T) {
		o := Options{Open: builtInScript("one-round"), Name: "one-round", Layout: "presenter"}
		o.Playlist = []tui.Scene{{Name: o.Name, Script: o.Open}}
		o.Shown = playlist.NewShown(playlist.Source{Title: "Monday", Entries: []string{o.Name}})
		start(t, 80, 24, o).press("right", "right").runCommands("crash A1").quit()

		last, _ := userdata.Last()
		if _, err := document.Rename(last.Path, "good one"); err != nil {
			t.Fatal(err)
		}
		if page, err := callCommand("x.html", "export", o.Shown.Path(), "-o", "x.html"); !strings.Contains(page+inflate(page), "A1 crashes") {
			t.Errorf("the page lacks the what-if: %v", err)
		}
	})
}

func TestEveryRecordingCanBeFound(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		copyLast := func(times int) {
			last, _ := userdata.Last()
			text, _ := os.ReadFile(last.Path)
			for range times {
				f, _ := userdata.Create(last.Name)
				fmt.Fprint(f, string(text))
				f.Close()
			}
		}
		openTalk(t, writtenTalk).press(`"`).submit("A zebra.").quit()
		openTalk(t, writtenTalk).press("esc", "right").quit()
		copyLast(6)
		start(t, 80, 24, Options{Open: builtInScript("one-round"), Name: "one-round"}).press("right").quit()
		copyLast(60)

		replay := start(t, 80, 24, Options{First: true, Item: "replay"}).expect("still being read").expectNot("No run is recorded")
		replay.wait(time.Second).expect("1 of 8").expectNot("reading your runs")

		browse := start(t, 80, 24, Options{}).press("/").typeText("zebra").expect("reading your runs").expectNot("Nothing matches")
		browse.wait(time.Second).expect("talk", "1 note")
	})
}

func TestLinkHasNoFalseStart(t *testing.T) {
	go serveCommands(t)
	inEmptyHome(t, func(t *testing.T) {
		a := newAuthor(t, "paxos")
		a.stepTo(5).Seek(4)
		text := view(t, a.text(), Options{}).runCommands("goto 4", "crash A1", "step 3").session().Journal.Text()
		_ = os.WriteFile("run.synod", []byte(text), 0o600)

		saved, _ := readRunContent("run.synod")
		h := &historyTrial{verdicts: map[historyLaw]string{}, hasQuit: true}
		if linked := h.checkLink("run.synod", saved); len(saved.endings) != 2 || len(linked.endings) != 1 {
			t.Errorf("the file has %d endings and its link %d, want 2 and 1", len(saved.endings), len(linked.endings))
		}
	})
}

func TestQuittingWarnsOfNoEditsThatALaterVisitHasSaved(t *testing.T) {
	for _, hasWhatIf := range []bool{false, true} {
		inEmptyHome(t, func(t *testing.T) {
			_ = os.WriteFile("talk.synod", []byte(writtenTalk), 0o600)
			o := optionsToOpen(t, "talk.synod")
			o.Playlist = []tui.Scene{{Name: o.Name, Script: o.Open}, {Name: "one-round", Script: builtInScript("one-round")}}
			p := start(t, 100, 32, o).press(`"`).submit("Mine.")
			if hasWhatIf {
				p.press("right").runCommands("crash A1")
			}
			p.press(")")
			if len(*p.m.app.UnsavedEdits) != 1 {
				t.Fatalf("got the warnings %q, want one after leaving the scene", *p.m.app.UnsavedEdits)
			}

			p.press("(", "r", "enter").expect("Saved").quit()
			if got := *p.m.app.UnsavedEdits; len(got) > 0 {
				t.Errorf("with a what-if = %t: got the warnings %q, want none", hasWhatIf, got)
			}
		})
	}
}

func TestProjectorSaysNothingOfEditsThatAreKept(t *testing.T) {
	for layout, wantsMessage := range map[string]bool{"presenter": false, tui.Layouts[0]: true} {
		inEmptyHome(t, func(t *testing.T) {
			_ = os.WriteFile("talk.synod", []byte(writtenTalk), 0o600)
			o := optionsToOpen(t, "talk.synod")
			o.Layout = layout
			o.Playlist = []tui.Scene{{Name: o.Name, Script: o.Open}, {Name: "one-round", Script: builtInScript("one-round")}}

			p := start(t, 100, 32, o).press(`"`).submit("Mine.").press(")")
			if got := strings.Contains(p.screenText(), "Your edits"); got != wantsMessage {
				t.Errorf("the layout %s mentions the edits = %t, want %t", layout, got, wantsMessage)
			}

			p.press("(").expect("Mine.").quit()
			if got := strings.Join(*p.m.app.UnsavedEdits, ""); !strings.Contains(got, "not saved in talk.synod") {
				t.Errorf("the layout %s warns %q on exit, want a warning about talk.synod", layout, got)
			}
		})
	}
}
