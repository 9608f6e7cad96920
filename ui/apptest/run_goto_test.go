package apptest

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestGotoReachesAnyStepOfTheBranch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openFile(t, 80, 24, "testdata/two-endings.synod", Options{At: "0", NoRecord: true, Layout: "network"})
		for _, c := range []struct{ line, want string }{
			{"goto 7", "a7"}, {"goto 2", "a2"}, {"step 2", "a4"}, {"goto 13", "a13"}, {"back 3", "a10"}, {"goto 0", "a0"}, {"goto 99", "a15"},
		} {
			if got := p.runCommands(c.line).wait(time.Second).session().Timeline.Cursor().ID(); got != c.want {
				t.Fatalf("%s leads to %s, want %s", c.line, got, c.want)
			}
		}
		p.expect("this branch ends at step 15")
		p.press("?", "/").submit("go to a step").submit("5").expect("step 5 of 15")
		p.runCommands("go to step 3").expect("goto 3")
	})
}

func TestGotoStopsAtAnOpenQuestion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openFile(t, 80, 24, "testdata/lunch.synod", Options{At: "0", NoRecord: true, Layout: "network"})
		p.runCommands("goto 9").expect("step 2 of", "What will the replicas keep?", "a question is open")
		p.press("2").runCommands("goto 9").expect("step 9 of")
	})
}

// This test has no fake clock, on which a goto of any length would be done in its first slice.
func TestPastedLineWaitsForTheGotoBeforeIt(t *testing.T) {
	useTempDataFolder(t)
	p := view(t, newAuthor(t, "quorum").stepTo(300).text(), Options{NoRecord: true})
	p.press(":").paste("goto 290\ncrash dev2\n").expectAtStep(291)
}
