package zab_test

import (
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore/exploretest"
	"synod/engine/history"
	"synod/paxos/related/zab"
)

// budget returns a fault model with one election round per peer, up to the given epoch.
func budget(epochs int) *engine.Menu {
	return &engine.Menu{NoRepair: true, Bounds: []engine.Bound{{Limit: "rounds", N: 1}, {Limit: "epochs", N: epochs}}}
}

// deliveredAtLeader is a script after which p1 has delivered a, and p2 has logged it.
const deliveredAtLeader = `
call c1 write a
deliver c1>p1
deliver p1>p2
deliver p2>p1`

// loggedAtLeader is a script after which only p1 has logged a.
const loggedAtLeader = `
call c1 write a
deliver c1>p1`

// secondEpoch is a script after which p2 leads epoch 2 with p3 and has delivered b. p1 has received
// nothing.
const secondEpoch = `
fire p2 look
deliver p2>p3
deliver p3>p2
deliver p2>p3
deliver p3>p2
deliver p2>p3
deliver p2>p3
deliver p3>p2
deliver p2>p3
call c1 write b via p2
deliver c1>p2
deliver p2>p3
deliver p3>p2`

// Each row switches one rule off and then on, on FIFO links and under the smallest fault model that
// shows the difference. State counts change only if the rules or the fault model do.
func TestEveryRuleIsNeeded(t *testing.T) {
	exploretest.Table{
		Protocol: zab.Protocol(), Setup: enginetest.Setup{Network: engine.Fifo}, Rows: []exploretest.Row{
			{Off: "truncate-unseen", Settings: "begin=looking election=oracle", Start: "p1 logged a@1.1", Before: secondEpoch, Menu: budget(1), Property: "AGREE", Length: 8, Right: 136},
			{Off: "wait-for-quorum", Settings: "election=oracle", Before: loggedAtLeader + "\nfire p2 lost\nfire p3 lost\ncrash p1", Menu: budget(2), Property: "LEADER-COMPLETE", Length: 8, Right: 302},
			{Off: "persist-history", Settings: "election=oracle", Before: deliveredAtLeader + "\ncrash p2\ncrash p1\nrestart p2\nfire p3 lost", Menu: budget(2), Property: "LEADER-COMPLETE", Length: 8, Right: 278},
			{Off: "never-behind", Settings: "election=oracle", Before: deliveredAtLeader + "\ncrash p1\nfire p2 lost\nfire p3 lost", Menu: budget(2), Property: "LEADER-COMPLETE", Length: 8, Right: 278},
			{Off: "never-behind best-history-leads", Before: deliveredAtLeader + "\ncrash p1\nfire p2 lost\nfire p3 lost", Menu: budget(2), Property: "LEADER-COMPLETE", Length: 9, Right: 82},
			{Off: "wait-for-newleader", Settings: "begin=looking election=oracle", Start: "p1 logged a@1.1", Menu: budget(3), Property: "LEADER-COMPLETE", Length: 5, Right: 151,
				Before: "fire p1 look\ndeliver p1>p2\ndeliver p2>p1\ndeliver p1>p2\ndeliver p2>p1\nfire p2 lost\ncrash p1"},
		}}.Run(t)
}

// A client sends the last zxid it has seen, and a server that is behind refuses it. So reads stay
// monotonic when the client changes servers.
func TestReadsStayMonotonicAcrossServers(t *testing.T) {
	exploretest.Table{
		Protocol: zab.Protocol(),
		Setup:    enginetest.Setup{Network: engine.Fifo, Judges: []engine.Property{history.MR(history.Register), history.RYW(history.Register)}},
		Rows: []exploretest.Row{
			{Off: "refuse-behind", Calls: "c1 write a via p2, c1 read via p2, c1 read via p3", Menu: &engine.Menu{NoFire: true}, Property: "MR", Length: 13, Right: 311},
			{Off: "refuse-behind", Calls: "c1 write a via p2, c1 read via p3", Menu: &engine.Menu{NoFire: true}, Property: "RYW", Length: 10, Right: 89},
		}}.Run(t)
}

// lockHeld is a script after which c1 holds the lock.
const lockHeld = `
call c1 lock door
deliver c1>p1
deliver p1>c1
deliver c1>p1
deliver p1>c1`

// The rule guid-in-name covers a server that crashes before it replies. The last row covers one that
// is only slow, and forwards the first create after the client has moved to another server.
func TestEveryLockRuleIsNeeded(t *testing.T) {
	lock := func(misses, reconnects int) *engine.Menu {
		return &engine.Menu{NoRepair: true, Bounds: []engine.Bound{{Limit: "rounds", N: 0}, {Limit: "epochs", N: 1}, {Limit: "misses", N: misses}, {Limit: "reconnects", N: reconnects}}}
	}
	exploretest.Table{Protocol: zab.Protocol(), Setup: enginetest.Setup{Network: engine.Fifo}, Rows: []exploretest.Row{
		{Off: "watch-next-lower", Settings: "peers=1 clients=3 tree=true", Before: lockHeld, Calls: "c2 lock door, c3 lock door, c1 unlock", Menu: lock(0, 0), Property: "NO-HERD", Length: 14, Right: 2_989},
		{Off: "guid-in-name", Settings: "tree=true", Calls: "c1 lock door via p2", Menu: lock(0, 1), Property: "ONE-NODE", Length: 10},
		{Off: "check-token", Settings: "peers=1 clients=2 tree=true resource=true", Before: lockHeld, Calls: "c1 store pear, c2 lock door, c2 store fig", Menu: lock(1, 0), Property: "MUTEX", Length: 10, Right: 397},
		{Name: "all that is promised", Settings: "peers=1 clients=3 tree=true", Calls: "c1 lock door, c2 lock door, c1 unlock", Menu: lock(1, 0), Property: "all", Worlds: 2_892, Never: "SOME-LEADER"},
		{Name: "a server that is only slow", Settings: "tree=true", Calls: "c1 lock door via p2", Menu: lock(0, 1), Property: "ONE-NODE", Worlds: 783},
	}}.Run(t)
}

// repeatedEpoch is a script in which p2 and p3 both propose epoch 1, and p1 accepts it from p2,
// crashes, and is offered it again by p3. Two leaders are prevented only because p1 remembers the
// first acceptance and the second does not count. The run is too deep for a search, so it is
// scripted.
const repeatedEpoch = `
fire p3 look
deliver p3>p1
deliver p1>p3
deliver p1>p3
fire p1 lost
crash p2
restart p2
fire p1 look
deliver p1>p2
deliver p2>p1
deliver p1>p2
deliver p1>p2
deliver p2>p1
deliver p1>p2
crash p1
restart p1
fire p1 look
deliver p1>p3
deliver p3>p1
deliver p1>p3
deliver p3>p1
deliver p1>p3
`

// bothEstablish continues repeatedEpoch: p3 completes its quorum, and then p2 does too.
const bothEstablish = `
deliver p3>p1
deliver p3>p1
deliver p1>p3
crash p1
restart p1
fire p1 look
deliver p1>p2
deliver p2>p1
deliver p1>p2
deliver p2>p1
deliver p1>p2
deliver p2>p1
deliver p2>p1
deliver p1>p2
`

func TestRepeatedEpochElectsTwoLeadersOnlyWithRuleOff(t *testing.T) {
	setup := enginetest.Setup{Network: engine.Fifo, Settings: "begin=looking", Before: repeatedEpoch}
	for _, off := range []string{"accept-once", "persist-epoch"} {
		broken := setup
		broken.Off, broken.Before = off, repeatedEpoch+bothEstablish
		if n := broken.World(t, zab.Protocol()).Facts().Count("established"); n != 2 {
			t.Errorf("%s off: got %d leaders of epoch 1, want 2", off, n)
		}
	}
	w := setup.World(t, zab.Protocol())
	if w.Facts().Count("established") != 0 || len(w.Flight()) == 0 {
		t.Errorf("got %d established leaders and %d messages in flight, want no leader and some messages", w.Facts().Count("established"), len(w.Flight()))
	}
	for _, e := range w.Flight() {
		if e.Kind == "diff" && e.From == "p3" {
			t.Error("p3 sent a DIFF: it counted p1's repeated ACKEPOCH towards its quorum")
		}
	}
}

// With three peers, a write costs 6 messages if the client is connected to the leader, and one more
// through a follower. The leader delivers it after two message delays, the followers after three.
func TestMessageCostOfWrite(t *testing.T) {
	for _, test := range []struct {
		via              string
		messages, delays int // delays until the leader has the request
	}{{"p1", 6, 1}, {"p2", 7, 2}} {
		w := enginetest.Setup{Network: engine.Fifo}.World(t, zab.Protocol())
		cost := enginetest.Deliver(t, enginetest.Play(t, w, "call c1 write a via "+test.via))
		if cost.Messages() != test.messages+2 || cost.Kinds["proposal"] != 2 || cost.Kinds["ack"] != 2 || cost.Kinds["commit"] != 2 {
			t.Errorf("via %s: %v; want %d messages between peers, and the client's two", test.via, cost.Kinds, test.messages)
		}
		for peer, delays := range map[string]int{"p1": 2, "p2": 3, "p3": 3} {
			if cost.Known["delivered "+peer] != test.delays+delays {
				t.Errorf("via %s: %s delivered after %d delays, want %d", test.via, peer, cost.Known["delivered "+peer], test.delays+delays)
			}
		}
	}
}

// Without FIFO links, a follower can log a transaction without its predecessor and acknowledge
// both.
func TestPrimaryOrderNeedsFIFOLinks(t *testing.T) {
	setup := enginetest.Setup{Settings: "election=oracle", Menu: *budget(1),
		Before: "call c1 write a\ndeliver c1>p1\nfire c1 timeout\ncall c1 write b\ndeliver c1>p1"}
	for _, row := range []struct {
		network engine.Network
		length  int
	}{{engine.Bag, 3}, {engine.Fifo, 0}} {
		setup.Network = row.network
		exploretest.Table{Protocol: zab.Protocol(), Setup: setup, Rows: []exploretest.Row{{Property: "PRIMARY-ORDER", Length: row.length}}}.Run(t)
	}
}
