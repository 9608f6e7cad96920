package apptest

import (
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/storage/userdata"
)

// openFoundRun crashes A3 in a recorded cluster, and opens the run that shows why prepare-first is needed.
func openFoundRun(t *testing.T) *program {
	useTempDataFolder(t)
	o := clusterOptions(t, "paxos -prepare-first", Options{})
	o.NoRecord = false
	p := start(t, 80, 24, o).press("space", "x", "3", "home")
	return p.pressAndWait("w").press("enter").expect("step 0 of")
}

// expectRecordings checks the number of recordings, and returns the text of the last.
func expectRecordings(t *testing.T, want int) string {
	t.Helper()
	all, err := userdata.List()
	if err != nil || len(all) != want {
		t.Fatalf("got the recordings %v (%v), want %d", all, err, want)
	}
	return readFile(t, all[0].Path)
}

func TestLookingAtAFoundRunRecordsNothing(t *testing.T) {
	testenv.NeedLong(t, "it runs searches")
	p := openFoundRun(t).repeat(3, "right").press("left", "G", "g").playUntilPaused().press("esc")
	p.quit()
	if last := expectRecordings(t, 1); !strings.Contains(last, "crash A3") {
		t.Errorf("got\n%s\nwant the user's own run", last)
	}
}

func TestFoundRunIsRecordedFromTheUsersFirstAction(t *testing.T) {
	testenv.NeedLong(t, "it runs several searches")

	for _, keys := range []string{"x 1", "n 2 k i w i enter", ": m a r k space a enter"} {
		t.Run(keys, func(t *testing.T) {
			p := openFoundRun(t).stepTo(1)
			expectRecordings(t, 1)
			p.press(strings.Fields(keys)...).quit()
			if last := expectRecordings(t, 2); !strings.Contains(last, "propose") || strings.Contains(last, "crash A3") {
				t.Errorf("got\n%s\nwant the found run, in which the user has quit, with its earlier steps", last)
			}
		})
	}
}

func TestFoundRunThatWasLeftRanksBehindTheUsersOwn(t *testing.T) {
	p := openFoundRun(t).stepTo(2).press("x", "1", "esc")
	if p.quit() != nil {
		t.Fatal("a run could not be saved")
	}
	if last := expectRecordings(t, 2); !strings.Contains(last, "crash A3") {
		t.Errorf("got\n%s\nwant the user's own run", last)
	}

	all, _ := userdata.List()
	if found := readFile(t, all[1].Path); !strings.Contains(found, "crash A1") || strings.Contains(found, "goes on") {
		t.Errorf("got\n%s\nwant the found run with the user's crash, and no key in its text", found)
	}
}

func TestForwardKeyStopsAtTheEndOfAFailingRun(t *testing.T) {
	testenv.NeedLong(t, "it runs searches")
	for _, exit := range []string{"esc", "home"} {
		p := openFoundRun(t).repeat(25, "right").expect("agreement violated", "The end.")
		p.press(exit).expectNot("agreement violated")
	}
}

func TestClickerLeavesAFailingRunAtItsEnd(t *testing.T) {
	p := start(t, 80, 24, clusterOptions(t, "paxos -prepare-first", Options{Layout: "presenter"})).press("space")
	own := p.session()
	p.pressAndWait("w").press("enter").pressUntil("pgdown", "violated")
	for i := 0; i < 4 && p.session() != own; i++ {
		p.press("pgdown")
	}
	if p.session() != own {
		t.Errorf("got the failing run after its end, want the user's:\n%s", p.screenText())
	}
}
