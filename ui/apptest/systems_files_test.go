package apptest

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/ui/tui"
)

// pauseSystem opens a cluster at 80×24, and pauses it at its start.
func pauseSystem(t *testing.T, config string, hasClients bool) *program {
	return start(t, 80, 24, clusterOptions(t, config, Options{Play: &tui.Simulation{Seed: 3, Clients: hasClients}})).press("space", "g")
}

func TestFileSystemShowsItsFileAndCopies(t *testing.T) {
	for system, name := range map[string]string{"hdfs": "DN", "gfs": "CS"} {
		p := pauseSystem(t, system+" steady=true", false)
		p.runCommands("call c1 append plum", "step 12", "call c1 append kiwi", "step 14")
		p.expect("plum · kiwi", "as read from "+name+"1", name+"1 · "+name+"2 · "+name+"3 · a write waits for all, not for a majority")
		p.runCommands("crash "+name+"1").expect(name+"1 is down", "as read from "+name+"2")
		p.runCommands("crash "+name+"2", "crash "+name+"3").expect("cannot be read", "no current copy is up").expectNot("1 more")
	}
}

func TestHintLeadsToWhereASystemUsesMajorities(t *testing.T) {
	for system, want := range map[string][2]string{
		"hdfs":  {"JournalNodes", "journal"},
		"gfs":   {"Chubby", "multi-paxos"},
		"kafka": {"controllers vote", "raft"},
	} {
		withCluster(t, system+" steady=true", Options{Play: &tui.Simulation{Seed: 3, Clients: true}}, func(p *program) {
			p.resize(80, 24).runCommands("step 130").press("space")
			p.waitFor(want[0]).expectOffer(want[0], "! see how").press("!", "enter")
			if got := p.world().Protocol().Name; got != want[1] {
				t.Errorf("%s: got the protocol %s, want %s", system, got, want[1])
			}
		})
	}
}

func TestClientThatHoldsSomethingCanBeCrashed(t *testing.T) {
	for _, c := range []struct{ system, holds, preview string }{
		{"zookeeper", "held by  c", "session expires"},
		{"etcd", " holds door", "lease expires"},
		{"rabbitmq", "held by c", "is requeued"},
	} {
		p := pauseSystem(t, c.system, true)
		for i := 0; i < 300 && !strings.Contains(p.screenText(), c.holds); i++ {
			p.press("right")
		}
		before, after, _ := strings.Cut(p.expect(c.holds).screenText(), c.holds)
		digit := after[0]
		if c.system == "etcd" {
			digit = before[len(before)-1]
		}
		holder := engine.NodeID("c" + string(digit))

		p.rightClick(p.locateNode(holder)).expect("crash "+string(holder)).press("esc", "esc", "x")
		for i := 0; i < 6 && !strings.Contains(p.screenText(), "If you crash "+string(holder)); i++ {
			p.press("down")
		}
		p.expectWrapped(c.preview).press("enter")
		if p.world().Up(holder) {
			t.Errorf("%s: %s is still up:\n%s", c.system, holder, p.screenText())
		}
	}
}

func TestServersKeepTheirNumbersBeforeTheClients(t *testing.T) {
	pauseSystem(t, "etcd", true).press("x", "2").expectTaken("crash S2")
	pauseSystem(t, "hdfs steady=true", true).press("x", "6").expectNot("crash c1", "c1 crashes")
}

func TestPickerStartsOnAReplicaOfTheKey(t *testing.T) {
	p := pauseSystem(t, "riak", true).runCommands("step 3")
	replicas := p.world().HashRing().Replicas
	p.press("x", "enter")
	if !slices.ContainsFunc(replicas, func(id engine.NodeID) bool { return !p.world().Up(id) }) {
		t.Errorf("got all of %v up, want one crashed", replicas)
	}
	p.press("x").expect("enter restart").press("esc", "c").expectNot("only what is down")
	p.press("esc", "x", "enter").runCommands("crash " + string(slices.Max(replicas))).press("x").expect("enter restart")

	first := slices.Min(replicas)
	p.press("enter").runCommands("crash " + string(first)).press("|").expect("enter isolate")
	p.expectNot("enter isolate " + p.world().Protocol().NodeName(first))
}

func TestPreviewOfASecondPartitionMarksTheSameSideAsItsResult(t *testing.T) {
	p := pauseSystem(t, "hdfs steady=true", true).runCommands("partition DN3", "step 300").expect("DN1 DN2 DN4")
	countMarks := func() int { return strings.Count(p.screenText(), "✂ cut off") }

	p.press("c", "4", "5", "6", "7")
	previewed := countMarks()
	p.press("enter")
	if got := countMarks(); got != 3 || previewed != got {
		t.Errorf("got %d marks in the preview and then %d, want 3: DN1, DN2 and DN3", previewed, got)
	}
}
