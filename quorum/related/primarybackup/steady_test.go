package primarybackup

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/timeline"
)

// playSteady takes steps in a steady group, and returns the last state and the properties that they have violated.
// Any member may be elected, which keeps the stories short.
func playSteady(t *testing.T, settings, steps string) (w *engine.World, violated []string) {
	t.Helper()
	w = enginetest.Setup{Settings: "steady=true " + settings, Off: "clean-election", Network: engine.Bag}.World(t, Protocol())
	run := timeline.New(w)
	for _, choice := range enginetest.Choices(t, steps) {
		if _, err := run.Take(choice); err != nil {
			t.Fatalf("%s: %v", choice.Line(), err)
		}
	}
	for i, p := range w.System().Properties() {
		if run.Cursor().Score[i].State() == engine.Broken {
			violated = append(violated, p.ID)
		}
	}
	return run.Cursor().World, violated
}

func TestRecordIsKnownByClientAndSequenceNumber(t *testing.T) {
	const (
		appendA      = "call c1 append a\ndeliver c1>R1\ndeliver R1>c1\n"
		losesRequest = "call c1 append a\ndrop c1>R1\nfire c1 timeout\n"
		losesAck     = "call c1 append a\ndeliver c1>R1\ndrop R1>c1\nfire c1 timeout\n"
		overtaken    = "call c1 append a via R2\nfire c1 timeout\ncall c1 append a\ndeliver c1>R1\n" +
			"fire R2 fetch\ndeliver R2>R1\ndeliver R1>R2\nfire auth lost-R1\ndeliver auth>R2\ndeliver c1>R2\n"
	)
	for _, c := range []struct{ name, settings, steps, log, violated, status string }{
		{"the same value twice", "members=1", appendA + appendA, "a@1 a@1", "", "2 acknowledged"},
		{"the second is lost and resent", "members=1", appendA + losesRequest + appendA, "a@1 a@1", "", "2 acknowledged"},
		{"the ack is lost", "members=1", losesAck + appendA, "a@1", "", "1 acknowledged"},
		{"the ack is lost twice", "members=1", losesAck + losesAck + appendA + appendA, "a@1 a@1", "", "2 acknowledged"},
		{"another client has the value", "members=1 clients=2", "call c2 append a\ndeliver c2>R1\n" + losesRequest + appendA, "a@1 a@1", "", "2 acknowledged"},
		{"the original arrives last", "members=2", overtaken, "a@1", "", "1 acknowledged"},
		{"GFS appends again", "members=1 replication=push on-failure=report", losesAck + appendA, "a@1 a@1", "ONCE", "2 acknowledged"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w, violated := playSteady(t, c.settings, c.steps)
			leader, _ := w.Node("R1").(member).newestLeader(w)
			if got := leader.log.String(); got != c.log {
				t.Errorf("got the log %s, want %s", got, c.log)
			}
			if got := strings.Join(violated, " "); got != c.violated {
				t.Errorf("got the violations %q, want %q", got, c.violated)
			}
			if items := leader.appendDurabilityStatus(nil, w); items[len(items)-1].Text != c.status {
				t.Errorf("got the status %v, want %s", items, c.status)
			}
		})
	}
}

// R1 acknowledges a in epoch 3. R2 has led epoch 2 without it, which is no loss.
func TestLateAcknowledgementBindsOnlyLaterLeaders(t *testing.T) {
	const steps = `call c1 append a
deliver c1>R1
fire auth lost-R1
deliver auth>R2
fire R1 reconnect
deliver R1>auth
fire auth lost-R2
deliver auth>R1 config 3.0
fire c1 timeout
call c1 append a
deliver c1>R1`
	w, violated := playSteady(t, "members=2", steps)
	if w.Facts().Count(factAcked) != 1 || violated != nil {
		t.Errorf("got %d acknowledgements and the violations %v, want one and none", w.Facts().Count(factAcked), violated)
	}
}

func TestChainIsListedFromItsHead(t *testing.T) {
	s := &settings{chain: true, members: numberedIDs("DN", 4)}
	if got := s.formatInOrder("DN2", s.allMembers()&^s.setOf("DN3")); got != "DN2 DN1 DN4" {
		t.Errorf("got %s, want DN2 DN1 DN4", got)
	}
}

// R4 is about to replace R3 when a arrives. R2 must not commit a as the tail, since it may become the head.
func TestSteadyChainPassesNoRecordThatAJoinerLacks(t *testing.T) {
	const (
		r4Copies = "fire auth lost-R3;deliver auth>R1;deliver auth>R2;deliver R1>auth recruit;deliver auth>R4;"
		r4Asks   = "deliver R4>R1;"
		appendA  = "call c1 append a;deliver c1>R1;"
	)
	for name, steps := range map[string]string{"R1 has asked to add R4": r4Copies + r4Asks + appendA, "it has not": r4Copies + appendA + r4Asks} {
		w := playGroup(t, inChain+" steady=true members=4 copies=3", steps)
		isPassedOn := slices.ContainsFunc(w.Flight(), func(e engine.Envelope) bool {
			batch, _ := e.Body.(records)
			return e.To == "R2" && len(batch.log) > 0
		})
		if isJoining := w.Node("R1").(member).proposedISR != 0; isPassedOn == isJoining {
			t.Errorf("%s: got a passed on %v and R4 joining %v, want only one of them", name, isPassedOn, isJoining)
		}
	}
}

func TestRestartedHeadsRequestForAJoinerIsRefused(t *testing.T) {
	const steps = "fire auth lost-R3;deliver auth>R1;deliver R1>auth recruit;deliver auth>R4;deliver R4>R1;" +
		"crash R1;restart R1;deliver R1>auth heartbeat;deliver R1>auth alter"
	w := playGroup(t, inChain+" steady=true members=4 copies=3", steps)
	if a := w.Node("auth").(authority); a.formatSet(a.conf.inSync) != "R1 R2" || a.conf.leader != "R1" {
		t.Errorf("got %s, led by %s, want R1 and R2, led by R1", a.formatSet(a.conf.inSync), a.conf.leader)
	}
}

// R2 leads without a, and stores b at the same offset. The consumer's request names only that offset.
func TestSteadyConsumerNoticesATruncationByItsOwnEpoch(t *testing.T) {
	const steps = `fire R1 lag-R2
deliver R1>auth
deliver auth>R1
call c1 append a
deliver c1>R1
deliver R1>c1
call c1 consume 0
deliver c1>R1
deliver R1>c1
fire auth lost-R1
deliver auth>R2 config 2.0
call c1 append b via R2
deliver c1>R2
deliver R2>c1
call c1 consume 1 via R2
deliver c1>R2
deliver R2>c1`
	w, _ := playSteady(t, "members=2", steps)
	if got, want := w.Node("c1").(client).lastResult, "consume: truncated at 0"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReaderTriesAnotherMemberAfterAFailure(t *testing.T) {
	const fails, succeeds = "call c2 read\nfire c2 timeout\ncall c2 locate\ndeliver c2>auth\ndeliver auth>c2\n", "call c2 read via R2\ndeliver c2>R2\ndeliver R2>c2\n"
	for _, c := range []struct{ reads, steps, want string }{
		{"any", "", "read"},
		{"any", fails, "read via R2"},
		{"any", fails + succeeds, "read via R2"},
		{"any", fails + strings.Replace(fails, "read", "read via R3", 1), "read"},
		{"leader", fails, "read"},
	} {
		w, _ := playSteady(t, "replication=chain clients=2 reads="+c.reads, c.steps)
		if got := nextRequest(engine.Turn{World: w, Node: "c2", Last: w.History().Last()}); got != c.want {
			t.Errorf("reads=%s, after\n%sgot %q, want %q", c.reads, c.steps, got, c.want)
		}
	}
}

// c1 has the ack of a, but not that of b, which it sends again. Only a stays lost.
func TestLostWriteIsNotTheOneThatItsClientResends(t *testing.T) {
	const steps = `call c1 append a
deliver c1>R1
deliver R1>c1
call c1 append b
deliver c1>R1
drop R1>c1
fire auth lost-R1
deliver auth>R2
fire c1 timeout
call c1 append b via R2
deliver c1>R2`
	setup := enginetest.Setup{Settings: "steady=true members=2", Off: "wait-for-all", Network: engine.Bag}
	run := timeline.New(setup.World(t, Protocol()))
	for _, choice := range enginetest.Choices(t, steps) {
		if _, err := run.Take(choice); err != nil {
			t.Fatalf("%s: %v", choice.Line(), err)
		}
	}

	w := run.Cursor().World
	i := slices.IndexFunc(w.System().Properties(), func(p engine.Property) bool { return p.ID == "ACK-DURABLE" })
	if got, want := run.Cursor().Score[i].Broken, "a was acknowledged by R1, but R2 leads epoch 2 without it"; got != want {
		t.Errorf("got the violation %q, want %q", got, want)
	}
	if got, want := w.Node("R2").(member).appendDurabilityStatus(nil, w)[0].Text, "R2 lacks acknowledged a"; got != want {
		t.Errorf("got the status %q, want %q", got, want)
	}
}

// The ack never reaches c1, so the violation must say who has acknowledged the record.
func TestLostWriteNamesTheLeaderThatAcknowledgedIt(t *testing.T) {
	const steps = "call c1 append a\ndeliver c1>R1\ndrop R1>c1\nfire auth lost-R1\ndeliver auth>R2"
	setup := enginetest.Setup{Settings: "members=2", Off: "wait-for-all", Network: engine.Bag}
	run := timeline.New(setup.World(t, Protocol()))
	for _, choice := range enginetest.Choices(t, steps) {
		if _, err := run.Take(choice); err != nil {
			t.Fatalf("%s: %v", choice.Line(), err)
		}
	}

	i := slices.IndexFunc(run.Cursor().World.System().Properties(), func(p engine.Property) bool { return p.ID == "ACK-DURABLE" })
	if got, want := run.Cursor().Score[i].Broken, "a was acknowledged by R1, but R2 leads epoch 2 without it"; got != want {
		t.Errorf("got the violation %q, want %q", got, want)
	}
}
