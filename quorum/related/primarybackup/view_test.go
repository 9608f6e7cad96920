package primarybackup

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/enginetest"
)

// playGroup returns the state after the steps, which are separated by semicolons.
func playGroup(t *testing.T, settings, steps string) *engine.World {
	t.Helper()
	w := enginetest.Setup{Settings: settings, Network: engine.Bag}.World(t, Protocol())
	return enginetest.Play(t, w, strings.ReplaceAll(steps, ";", "\n"))
}

func TestForecastNamesTheRightMembers(t *testing.T) {
	const r1IsAlone = "fire auth lost-R3;fire auth lost-R2;"
	for _, c := range []struct{ settings, steps, want string }{
		{inPlace + " lease=2", "crash R3;cut R1 R2", "R1 waits for R2, which the authority still reaches"},
		{inPlace + " lease=2", "wait 3;crash R3", "R1's lease has expired, so appends fail until the authority grants another."},
		{"members=2", "fire auth lost-R2;deliver auth>R1;fire R2 fetch;deliver R2>R1;crash R2",
			"R1 waits for R2, which it has asked to add."},
		{"min-in-sync=2", r1IsAlone, "R1 can commit again once R2 or R3 has caught up."},
		{"min-in-sync=2", r1IsAlone + "crash R1;restart R1", "R1 has restarted, so the authority will choose the leader again."},
		{inChain, "crash auth;crash R3;restart R3", "R1 waits for R3, and only the authority can change the in-sync set."},
		{"members=3", "crash R3;restart R3;crash auth", "R1 waits for R3, and only the authority can change the in-sync set."},
		{"members=3", "crash R2;partition auth;restart R2", "R1 still acts as the leader, but cannot commit."},
		{"members=3", "crash R3;restart R3;cut auth R3", "R1 waits for R3 until a timeout shrinks the in-sync set to R1 and R2."},
		{inChain + " steady=true members=4 copies=3", "fire auth lost-R3;cut R2 R3", "so it can commit. R4 can make a new copy."},
	} {
		w := playGroup(t, c.settings, c.steps)
		if got := declare.Of(w.System()).Progress(w).Capacity.String(); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q in it", c.steps, got, c.want)
		}
	}
}

// R3 and R4 both start to copy, and R4 takes the only free place.
func TestOvertakenMemberIsASpare(t *testing.T) {
	const bothCopy = "fire auth lost-R3;deliver auth>R1;deliver R1>auth recruit;deliver auth>R4;" +
		"fire R3 heartbeat;deliver R3>auth;deliver auth>R3;deliver R3>auth;deliver auth>R3;"
	for steps, want := range map[string]string{
		bothCopy: "catching up",
		bothCopy + "deliver R4>R1;deliver R1>auth alter": "spare",
	} {
		if card, _ := playGroup(t, inChain+" members=4 copies=3", steps).Card("R3"); card.State != want {
			t.Errorf("got the state %q, want %q", card.State, want)
		}
	}
}

func TestFileBoxAllowsForAStaleCopy(t *testing.T) {
	w := playGroup(t, inChain+" steady=true members=2", "fire auth lost-R2;crash R1")
	if got, want := declare.Of(w.System()).Subject(w).Service.Remark, "no current copy is up"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestUncleanElectionIsNotRuledOutWhileAllMembersAreDown(t *testing.T) {
	w, _ := playSteady(t, "", "crash R3\nfire auth lost-R3\ncrash R1\ncrash R2")
	got, want := declare.Of(w.System()).Progress(w).Capacity.String(), "reaches no member that could lead"
	if !strings.Contains(got, want) {
		t.Errorf("got %q, want %q in it", got, want)
	}
}

func TestStatusDoesNotMissAValueThatIsBackInTheLog(t *testing.T) {
	const loseOat = "fire auth lost-R2;deliver auth>R1;call c1 append oat;deliver c1>R1;crash R1;fire auth lost-R1;" +
		"deliver auth>R2 config 2.0;fire R2 reconnect;deliver R2>auth;deliver auth>R2 config 3.0;"
	for steps, want := range map[string]string{
		loseOat: "R2 lacks acknowledged oat",
		loseOat + "call c2 append oat via R2;deliver c2>R2": "oat was lost after its ack",
	} {
		w, _ := playSteady(t, "members=2 clients=2", strings.ReplaceAll(steps, ";", "\n"))
		if got := w.Node("R1").(member).appendDurabilityStatus(nil, w)[0].Text; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestMemberThatContradictsItselfIsNamedOnce(t *testing.T) {
	w := playGroup(t, "members=1", "call c1 append oat;deliver c1>R1")
	got := checkAgreement(w.Facts(), engine.Fact{Kind: factCommitted, Node: "R1", Key: "0", Value: "oat@2"}).Why
	if want := "at offset 0, R1 considered oat@1 committed, but now has oat@2"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestStatusCallsNoMemberInSyncThatTheAuthorityHasRemoved(t *testing.T) {
	w := playGroup(t, "", "crash R3;fire auth lost-R3")
	if got, _ := w.Node("R1").(member).findObstacle(w); got != "R1 waits for R3, which it cannot reach" {
		t.Errorf("got %q, want that R1 cannot reach R3", got)
	}
}
