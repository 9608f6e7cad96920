//go:build unix

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/internal/testenv"
)

// classroom is a lecturer's machine, on which several processes follow each other.
type classroom struct {
	*testing.T
	data, pages string
}

func newClassroom(t *testing.T) classroom { return classroom{t, t.TempDir(), t.TempDir()} }

func (c classroom) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

// start runs synod in a terminal, and waits for a text.
func (c classroom) start(text string, args ...string) *pseudoTerminal {
	c.Helper()
	p := startArgsInTerminal(c.T, []string{"XDG_DATA_HOME=" + c.data, "SYNOD_ASCII=false"}, append(args, "--no-motion"))
	p.readThrough(text)
	return p
}

// export writes a playlist's page, and returns it.
func (c classroom) export(list, page string) string {
	c.Helper()
	cmd := synodProcess(c.T, "export", list, "-o", page)
	cmd.Dir, cmd.Env = c.pages, append(cmd.Env, "XDG_DATA_HOME="+c.data)
	if out, err := cmd.CombinedOutput(); err != nil {
		c.Fatalf("export %s: %v\n%s", list, err, out)
	}
	return c.readPage(page)
}

func (c classroom) readPage(page string) string {
	c.Helper()
	text, err := os.ReadFile(filepath.Join(c.pages, page))
	c.must(err)
	return string(text)
}

// handOut types the last keys of a lecture, runs the command that synod prints, and returns the name of the page.
func (c classroom) handOut(p *pseudoTerminal, keys string) string {
	c.Helper()
	p.send(keys).readThrough(".html")
	command := printedExport.FindStringSubmatch(p.allOutput())
	if command == nil {
		c.Fatalf("got %q, want a command that exports the lecture", p.allOutput())
	}
	c.export(command[1], command[2])
	return command[2]
}

// expectCrashes checks which nodes crash on a page.
func (c classroom) expectCrashes(page, want string) {
	c.Helper()
	var crashed []string
	for node := range strings.FieldsSeq("A1 A2 A3 L1 P2") {
		if strings.Contains(c.readPage(page), node+" crashes") {
			crashed = append(crashed, node)
		}
	}
	if got := strings.Join(crashed, " "); got != want {
		c.Errorf("%s has the crashes of %q, want %q", page, got, want)
	}
}

func TestTeachingDayLosesNothing(t *testing.T) {
	testenv.NeedLong(t, "it presents a lecture four times")
	c := newClassroom(t)
	folder := filepath.Join(t.TempDir(), "Week #3")
	list := filepath.Join(folder, "monday.txt")
	c.must(os.Mkdir(folder, 0o700))
	c.must(os.WriteFile(list, []byte("== Lecture #3: Paxos\nmine@1 --with acceptors=5\none-round\none-round\none-round\n== Goodbye\n"), 0o600))
	const mine = "synod: 1\nprotocol: paxos\n---\ncall P1 propose pear\ndeliver P1>A1\n> Bravo.\n"
	c.must(os.WriteFile(filepath.Join(folder, "mine.synod"), []byte(mine), 0o600))

	c.start("Lecture", "present", list).send("))l:crash L1\rq").readThrough(".html") // the rehearsal

	// The program is killed within a scene that has a what-if.
	p := c.start("Lecture", "present", list)
	p.send(")l)l:crash A1\r)l:crash A2\rJ").readThrough("--live") // the reply to J
	c.must(p.cmd.Process.Kill())
	_ = p.cmd.Wait()

	morning := c.handOut(c.start("A2", "open", "--last"), ")l:crash A3\r)q")
	afternoon := c.handOut(c.start("Lecture", "present", list), "))l:crash P2\rq")

	c.expectCrashes(morning, "A1 A2 A3")
	c.expectCrashes(afternoon, "P2")
	for _, want := range []string{"Lecture #3: Paxos", "Bravo.", "Goodbye"} {
		if !strings.Contains(c.readPage(morning), want) {
			t.Errorf("the morning's page lacks %q", want)
		}
	}
}

func TestResumedSceneIsHandedOutOnce(t *testing.T) {
	testenv.NeedLong(t, "it hands out a class")
	c := newClassroom(t)
	c.start("nodes", "present", "first-class").send(")l:crash A1\rq").readThrough(".html")
	c.must(os.Remove(filepath.Join(c.data, "synod", "playlist"))) // a lecture under Present leaves none

	page := c.handOut(c.start("A1", "open", "--last"), "l:crash L1\rq")
	c.expectCrashes(page, "A1 L1")
	if text := c.readPage(page); !strings.Contains(text, "Why must nodes agree?") || strings.Count(text, "One round of Paxos</h1>") != 1 {
		t.Error("the page lacks the first slide, or has not exactly one chapter for the scene")
	}
}

func TestTwoLecturesInOneProcessAreBothHandedOut(t *testing.T) {
	testenv.NeedLong(t, "it hands out a class")
	c := newClassroom(t)
	p := c.start("nodes", "present", "first-class")
	p.send(")l:crash A1\ri").readThrough("Present")
	p.send("jjjjj\r3)l:crash A3\rq").readThrough(".html")
	p.readThrough(".html")

	commands := printedExport.FindAllStringSubmatch(p.allOutput(), -1)
	for _, command := range commands {
		c.export(command[1], command[2])
	}
	c.expectCrashes(commands[0][2], "A1")
	c.expectCrashes(commands[1][2], "A3")
}

func TestLectureWithoutARunLeavesNoFile(t *testing.T) {
	c := newClassroom(t)
	c.must(c.start("nodes", "present", "first-class").send("q").cmd.Wait())
	if left, _ := filepath.Glob(filepath.Join(c.data, "synod", "recordings", "*")); len(left) > 0 {
		t.Errorf("got %q, want no file", left)
	}
}

func TestLongestPlaylistCanBeHandedOut(t *testing.T) {
	testenv.NeedLong(t, "it loads a playlist of the largest size")
	c := newClassroom(t)
	list := filepath.Join(t.TempDir(), "long.txt")
	slide := "== Title\n== " + strings.Repeat("word ", 200) + "\n\n"
	c.must(os.WriteFile(list, []byte("one-round\n"+strings.Repeat(slide, maxPlaylistSize/len(slide))), 0o600))
	c.expectCrashes(c.handOut(c.start("One round", "present", list), "l:crash A1\rq"), "A1")
}

func TestStepAndBesideApplyToAPlaylistsFirstRun(t *testing.T) {
	testenv.NeedLong(t, "it starts several programs in terminals")
	c := newClassroom(t)
	c.start("step 3", "open", "first-class@3")
	c.start("One round", "open", "first-class", "--beside", "five-split").readThrough("both runs")
}

func TestReleasedHandOutGivesTheSamePageFromAnyFolder(t *testing.T) {
	testenv.NeedLong(t, "it hands out a class")
	c := newClassroom(t)
	released, err := filepath.Abs("../../presets/testdata/recordings/2026-12-31c")
	c.must(err)
	recordings := filepath.Join(c.data, "synod", "recordings")
	c.must(os.CopyFS(recordings, os.DirFS(released)))

	const list = "20261231-230945.393-stale-read-shown.txt"
	page := c.export(filepath.Join(recordings, list), "original.html")
	if c.export(filepath.Join(released, list), "copy.html") != page {
		t.Error("the copy gives another page than the original")
	}

	for _, page := range []string{page, c.export(filepath.Join(released, "playlist.txt"), "playlist.html")} {
		for _, want := range []string{"<title>Übung 4: Wer entscheidet?", "Wer entscheidet? &lt;b&gt;", "Now the store", "A stale read", "Questions?"} {
			if !strings.Contains(page, want) || strings.Contains(page, "show of hands") {
				t.Errorf("a page lacks %q, or has the speaker's note", want)
			}
		}
	}
}

func TestReleasedHandOutOfTheSecondClassKeepsItsScenes(t *testing.T) {
	c := newClassroom(t)
	released, err := filepath.Abs("../../presets/testdata/recordings/2027-01-01")
	c.must(err)

	page := c.export(filepath.Join(released, "2027-01-01-155702-shown.txt"), "shown.html")
	for _, want := range []string{"What must a crash not erase?", "How does a node catch up?", "Are overlapping quorums enough for a lock?"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}

func TestLastReturnsToTheSlide(t *testing.T) {
	testenv.NeedLong(t, "it starts several programs in terminals")
	c := newClassroom(t)
	list := filepath.Join(t.TempDir(), "monday.txt")
	write := func(text string) { c.must(os.WriteFile(list, []byte("# Monday\n"+text), 0o600)) }
	quit := func(p *pseudoTerminal) string {
		p.send("q")
		c.must(p.cmd.Wait())
		return p.allOutput()
	}
	const mention = "--last."
	write("== Alpha\n\n== Bravo\n\none-round\n== Charlie\n\n== Delta\n")

	p := c.start("Alpha", "present", list)
	p.send(")").readThrough("Bravo") // no run has been recorded yet
	if got := quit(p); strings.Contains(got, mention) {
		t.Errorf("got a mention of --last in the first lecture: %q", got)
	}

	p = c.start("Bravo", "open", "--last")
	p.send(")l)").readThrough("Charlie")
	quit(p)
	quit(c.start(mention, "present", list))

	write("== Inserted\n\n== Alpha\n\n== Bravo\n\none-round\n== Charlie\n\n== Delta\n")
	quit(c.start("Charlie", "open", "--last"))

	write("== Inserted\n\n== Alpha\n\n== Bravo\n\none-round\n== Reworded\n\n== Delta\n")
	quit(c.start("Reworded", "open", "--last"))

	c.must(os.WriteFile(list, []byte("# Tuesday\n== Inserted\n\n== Alpha\n\n== Bravo\n\none-round\n== Retitled\n\n== Delta\n"), 0o600))
	p = c.start("Retitled", "open", "--last")
	p.send(")").readThrough("Delta")
	quit(p)
	if got := quit(c.start("Inserted", "present", list)); strings.Contains(got, mention) {
		t.Errorf("got a mention of --last after a finished lecture: %q", got)
	}

	// A later run takes the lecture's place.
	quit(c.start("stale", "open", "stale-read").send(":crash B\r"))
	quit(c.start("stale", "open", "--last"))
}

func TestNamedLectureIsResumedAfterAnotherRun(t *testing.T) {
	testenv.NeedLong(t, "it starts several programs in terminals")
	c := newClassroom(t)
	list := filepath.Join(t.TempDir(), "monday.txt")
	write := func(last string) {
		c.must(os.WriteFile(list, []byte("# Monday\n== Alpha\n\none-round\n== Bravo\n\none-round\n== "+last+"\n"), 0o600))
	}
	quit := func(p *pseudoTerminal, keys string) {
		p.send(keys + "q")
		c.must(p.cmd.Wait())
	}
	takeBreak := func() { quit(c.start("stale", "open", "stale-read"), ":crash B\r") }

	write("Charlie")
	quit(c.start("Alpha", "present", list), ")l:crash A1\r")
	takeBreak()
	quit(c.start("with --last.", "present", list), "")
	quit(c.start("stale", "open", "--last"), "")

	p := c.start("A1 crashes", "open", list, "--last")
	p.readThrough("PROPOSERS") // only the presenter layout has its caption above the picture
	p.send("(").readThrough("Alpha")
	quit(p, "))")

	// The lecture has stopped on a slide. Another playlist has the same title.
	other := filepath.Join(t.TempDir(), "monday.txt")
	c.must(os.WriteFile(other, []byte("# Monday\none-round\n== Other\n"), 0o600))
	quit(c.start("round", "present", other), "l:crash L1\r")
	write("Corrected")

	page := c.handOut(c.start("Bravo", "present", list, "--last"), ")l:crash A3\r)q")
	c.expectCrashes(page, "A1 A3")
	if text := c.readPage(page); !strings.Contains(text, "Alpha") || !strings.Contains(text, "Corrected") {
		t.Error("the page lacks the first slide, or the corrected last one")
	}
}

func TestLastRereadsThePlaylistAfterALookAtAnotherFile(t *testing.T) {
	testenv.NeedLong(t, "it starts several programs in terminals")
	c := newClassroom(t)
	list := filepath.Join(t.TempDir(), "monday.txt")

	c.must(os.WriteFile(list, []byte("== Alpha\n\n== Bravo\n"), 0o600))
	c.must(c.start("Alpha", "present", list).send(")q").cmd.Wait())
	c.must(c.start("stale", "open", "stale-read").send("q").cmd.Wait())
	c.must(os.WriteFile(list, []byte("== Alpha\n\n== Corrected\n"), 0o600))
	c.must(c.start("Corrected", "open", "--last").send("q").cmd.Wait())
}

func TestRunWithOtherSettingsIsStillOfItsFile(t *testing.T) {
	testenv.NeedLong(t, "it starts several programs in terminals")
	c := newClassroom(t)
	week1, week2 := filepath.Join(t.TempDir(), "talk.synod"), filepath.Join(t.TempDir(), "talk.synod")
	for _, file := range []string{week1, week2} {
		c.must(os.WriteFile(file, []byte("synod: 1\nprotocol: paxos\n---\ncall P1 propose pear\ndeliver P1>A1\n"), 0o600))
	}
	sit := func(keys, want string, args ...string) {
		t.Helper()
		p := c.start("A1", args...).send(keys)
		if got := p.redraw(); !strings.Contains(got, want) {
			t.Fatalf("synod %s shows %q, want %q", args, got, want)
		}
		c.must(p.send("q").cmd.Wait())
	}

	sit("l:set acceptors=4\r\r:crash A4\r", "A4 crashes", "open", week1)
	sit(":set acceptors=5\r\r:crash A5\r", "A5 crashes", "open", week1, "--last")
	sit("l:crash A2\r", "A2 crashes", "open", week2)
	sit("", "A5 crashes", "open", week1, "--last")
}

func TestReleasedHandOutOfAnUnfinishedClassEndsWhereTheClassDid(t *testing.T) {
	testenv.NeedLong(t, "it hands out a class")
	c := newClassroom(t)
	released, err := filepath.Abs("../../presets/testdata/recordings/2027-01-02")
	c.must(err)

	page := c.export(filepath.Join(released, "2027-01-02-043044-shown.txt"), "shown.html")
	for title, want := range map[string]bool{"One server leads": true, "What if the leader crashes?": true, "Back to the quorum store": false} {
		if got := strings.Contains(page, title); got != want {
			t.Errorf("the page has %q = %v, want %v", title, got, want)
		}
	}
}

func TestReleasedHandOutKeepsItsSlide(t *testing.T) {
	c := newClassroom(t)
	released, err := filepath.Abs("../../presets/testdata/recordings/2027-01-02b/2027-01-02-170530-shown.txt")
	c.must(err)

	if page, want := c.export(released, "shown.html"), "Why must nodes agree?"; !strings.Contains(page, want) {
		t.Errorf("the page lacks %q", want)
	}
}
