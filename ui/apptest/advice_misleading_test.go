package apptest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// readReplayHeading returns the status line of a recording in testdata, under another name, after a key.
func readReplayHeading(t *testing.T, recording, name, key string) string {
	src, err := os.ReadFile("testdata/" + recording + ".synod")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), name+".synod")
	if err := os.WriteFile(file, src, 0o600); err != nil {
		t.Fatal(err)
	}
	p := openFile(t, 80, 24, file, Options{Replay: true, At: "0"})
	if p.m.app.CurrentRun().Running {
		p.press("space")
	}
	return joinWords(p.pressAndWait(key).row(0))
}

func TestNameOfAReplayLeavesRoomForTheInvariant(t *testing.T) {
	if got := readReplayHeading(t, "kafka-crash", strings.Repeat("z", 70), "G"); !strings.Contains(got, "acknowledged records survive ✓") {
		t.Errorf("got %q, want the invariant", got)
	}
}

func TestNameOfAReplayTakesOnlySpareRoom(t *testing.T) {
	heading := func(name string) string { return readReplayHeading(t, "paxos-drop", name, "g") }

	plain := heading("single-decree-paxos")
	if !strings.Contains(plain, "Paxos") || strings.Contains(plain, "single") {
		t.Errorf("got %q, want only the protocol's name", plain)
	}
	for _, name := range []string{"z", strings.Repeat("z", 70)} {
		got := heading(name)
		if got == plain || joinWords(strings.NewReplacer("z", "", "…", "").Replace(got)) != plain {
			t.Errorf("got %q, want the name and all of %q", got, plain)
		}
	}
}

func TestNoOfferMistakesTheRequest(t *testing.T) {
	withIdleCluster(t, "paxos", "propose tea", func(p *program) {
		for _, line := range []string{
			"find restart", "find drop", "find partition", "find duplicate", "last crash",
			"save and exit", "save now", "save screenshot", "record stop", "record off", "save step 3", "please crash the first node",
		} {
			if text := p.press(":").paste(line).press("enter").screenText(); strings.Contains(text, "Did you mean") {
				p.t.Errorf("%s: got an offer, want none:\n%s", line, text)
			}
			p.press("esc")
		}
	})
}

func TestAdviceFitsTheWholeLine(t *testing.T) {
	withIdleCluster(t, "paxos", "propose tea", func(p *program) {
		for line, want := range map[string]string{
			"go twice as fast": "‘Faster’", "too fast": "no command 'too'", "reset speed": "‘Slower’", "begin again": "‘Start over’",
			"stop dropping messages": "Press % for", "lose 30% of packets": "Press % for", "drop 20% of messages": "Press % for",
			"next fault": "its key is '.", "previous fault": "its key is ;.", "jump to the next crash": "‘Next key moment’",
			"jump to the first crash": "key moment’",
		} {
			p.press(":").paste(line).press("enter").expectWrapped(want).press("esc")
		}
	})
}

func TestEditAndSaveDoNotDisplaceTheChoiceOfAStep(t *testing.T) {
	openFile(t, 80, 24, "testdata/kafka-crash.synod", Options{At: "42"}).press("right").expect("reaches R2  ↓ another", "r save")
}

func TestNextStepOfACrashedNodeIsNotAwaited(t *testing.T) {
	withIdleCluster(t, "hdfs", "crash DN1", func(p *program) {
		p.press("}").expect("DN1 is down, and takes no step").expectCursorAt(1)
	})
	p := openFile(t, 80, 24, "testdata/kafka-crash.synod", Options{}).press("G").runCommands("crash R2")
	p.press("}").expect("R2 is down, and takes no step")
}

func TestRequestHintNamesNoMemberOfAnotherSystem(t *testing.T) {
	withIdleCluster(t, "hdfs", "clients off", func(p *program) {
		p.press("n", "1").expectWrapped("picks another").expectNot("R2")
	})
}

func TestClientDoesNotKnowWhoHasTakenOver(t *testing.T) {
	withIdleCluster(t, "kafka", "crash R1; fire controller lost-R1; call c1 read via R1; fire c1 timeout", func(p *program) {
		p.press("f").expect("Only what c1 knows").expectWrapped("If R1 has been replaced, c1 finds out")
	})
}

func TestComparisonOffersNoUndoOfAnAssumption(t *testing.T) {
	withIdleCluster(t, "paxos", "propose tea; step 3; assume A1 wiped", func(p *program) {
		p.pressAndWait("B").expect("other run").expectNot("backspace undo")
	})
}
