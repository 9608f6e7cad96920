package claims

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
)

type setup = enginetest.Setup

// example is a run with a text that one of its frames must show, and one that none may show.
type example struct {
	name  string
	setup setup
	// steps are separated by semicolons. "deliver" alone delivers all that can arrive, and with a link, the
	// first message on it.
	steps        string
	want, refute string
}

func (e example) play(t *testing.T, protocol string) string {
	line := timeline.New(e.setup.World(t, presets.Protocols().Find(protocol)))
	shown := line.Cursor().State().System().Notes()
	take := func(c engine.Choice) {
		at, err := line.Take(c)
		if err != nil {
			t.Fatalf("%s: %v", c.Line(), err)
		}
		shown = append(shown, (&frame{at: at, world: at.State()}).sentences()...)
	}
	takeFirst := func(prefix string) bool {
		for _, c := range line.Cursor().State().Enabled(&engine.Menu{Drops: engine.Any, Dups: engine.Any}, nil) {
			if strings.HasPrefix(c.Line(), prefix) {
				take(c)
				return true
			}
		}
		return false
	}
	for step := range strings.SplitSeq(e.steps, "; ") {
		if step == "deliver" {
			for takeFirst(step) {
			}
		} else if !takeFirst(step) {
			take(enginetest.Choice(t, step))
		}
	}
	return strings.Join(shown, "\n")
}

func checkExamples(t *testing.T, protocol string, examples []example) {
	for _, e := range examples {
		t.Run(e.name, func(t *testing.T) {
			got := e.play(t, protocol)
			if !strings.Contains(got, e.want) || (e.refute != "" && strings.Contains(got, e.refute)) {
				t.Errorf("want %q and not %q, got:\n%s", e.want, e.refute, got)
			}
		})
	}
}

func TestPaxosExamples(t *testing.T) {
	const pear, fig = "call P1 propose pear; deliver", "call P2 propose fig; deliver"
	const voting = "call P1 propose pear; deliver P1>A1; deliver P1>A2; deliver A1>P1; deliver A2>P1; deliver P1>A1; deliver P1>A2"
	checkExamples(t, "paxos", []example{
		{"the waiting proposer is blocked", setup{}, "call P2 propose fig; partition P1 P2 A1", "blocked. No proposer reaches a quorum. P2 reaches only A1", "P1 reaches"},
		{"one partition", setup{}, "cut P1 A1; partition P1", "partitioned", "Earlier cuts"},
		{"two partitions", setup{}, "partition P1; partition P2", "Earlier cuts remain. The cluster is blocked.", ""},
		{"every lost vote", setup{}, voting + "; drop A2>L1; drop A1>L1", "Lost: Accepted from A1 and A2 to L1.", ""},
		{"a disk was lost earlier", setup{}, pear + "; crash A1 lose=disk; restart A1; crash L1", "pear has been chosen", "stays chosen"},
		{"a safe start", setup{Start: "A1 voted 2.P2 fig, A2 promised 2.P2"}, fig + "; crash L1", "fig stays chosen", "unsafe"},
		{"an unsafe start", setup{Start: "A3 voted 2.P2 fig"}, pear + "; crash L1", "pear has been chosen", "stays chosen"},
		{"only rules of safety are blamed", setup{Off: "retry persist-vote"}, pear, "not enough with persist-vote off", ""},
		{"a shared host", setup{Settings: "hosts=true"}, pear + "; crash S1 lose=disk", "Its acceptor loses its disk", "It keeps only"},
		{"no promise", setup{Settings: "accept=equal nacks=true", Off: "prepare-first"}, pear, "has promised none", " -."},
		{"no promise quorum", setup{Off: "prepare-first"}, pear + "; " + fig, "no acceptor promised 1.P2", ""},
		{"its own value is the reported one", setup{Off: "adopt-highest-vote"}, pear + "; " + pear, "any other value", "can now be chosen"},
		{"one vote is a quorum", setup{Settings: "quorum1=3 quorum2=1", Off: "quorum-of-votes"}, pear, "pear is chosen", "chooses nothing"},
		{"one report is no majority", setup{Off: "ballots-before-counts", Start: "A1 voted 1.P1 pear"}, fig, "reported most often", "most of them"},
	})
}

func TestPromisesBeyondAQuorumAreNoFraction(t *testing.T) {
	checkExamples(t, "fast-paxos", []example{
		{"all promise", setup{Settings: "acceptors=4 wait=true"}, "fire C1 recover; deliver", "C1 has 4 promises for", ": 4 of 3"},
	})
}

func TestEmptyLogIsPartOfItsSentence(t *testing.T) {
	checkExamples(t, "write-all", []example{
		{"a crash", setup{}, "crash R1", "holds nothing.", ": nothing."},
		{"a lost disk", setup{}, "crash R1 lose=disk", "held nothing.", ": nothing."},
	})
}

// With four nodes, lunch is on dev2, dev3 and dev4. With five, it is on the same, and dinner is on dev3, dev4 and dev5.
func TestStoreExamplesOnARing(t *testing.T) {
	const put, get = "call c1 put lunch a via dev2", "call c1 get lunch via dev2"
	const hinted = "call dev2 suspect dev3; " + put + "; deliver; call dev2 trust dev3; call dev2 suspect dev4; " + get + "; deliver"
	const speculates = "nodes=5 ask=enough speculate=true"
	four, five, sloppy := setup{Settings: "nodes=4"}, setup{Settings: "nodes=5"}, setup{Settings: "nodes=5 stand-in=fallback"}
	checkExamples(t, "quorum", []example{
		{"a put is forwarded to a crashed node", four, "crash dev2", "for lunch can reach a quorum via dev3 or dev4. dev1 forwards puts to dev2, which is down.", ""},
		{"only a forwarding node is reachable", four, "crash dev2; cut c1 dev3; cut c1 dev4; partition c2", "dev1 forwards puts to dev2, which is down", ""},
		{"a forwarded put is lost", four, "call c1 put lunch a via dev1; deliver c1>dev1; crash dev2", "via dev1: dev1 forwards puts to dev2, which is down", ""},
		{"a forwarded put succeeds", four, "call c1 put lunch a via dev1; deliver", "Its coordinator, dev2, answered once it had the acks that the write needs. dev1 had only", ""},
		{"a client can still read", setup{Settings: "r=1 w=2"}, "partition c2 dev1", "dev1 can serve only reads", "cut off from every"},
		{"one key has no quorum", five, put + "; deliver; crash dev2; crash dev3", "lunch has no quorum.", "blocked"},
		{"another key in use has a quorum", five, "call c2 get dinner via dev4; deliver; " + put + "; deliver; crash dev2; crash dev3",
			"lunch has no quorum, but dinner has one", "blocked"},
		{"no key has a quorum", five, "crash dev1; crash dev2; crash dev3; crash dev4", "lunch has no quorum.", "cluster is blocked"},
		{"the earlier key has no quorum", five, put + "; deliver; call c2 get dinner via dev1; deliver; crash dev2; crash dev3", "no quorum for lunch: 1 of 3", ""},
		{"a client keeps another key", five, "partition c2 dev4 dev5", "c2 is cut off from every quorum of lunch, but can use dinner", ""},
		{"a read names its key", five, get + "; deliver", "The get of lunch finds nothing", ""},
		{"a fallback node can take over", sloppy, put + "; deliver c1>dev2; crash dev3; crash dev4", "dev2 must now ask a fallback node", "will time out"},
		{"a retry replaces a message", setup{Settings: speculates}, get + "; deliver c1>dev2; drop dev2>dev3", "dev2 must now ask another replica", "No quorum depends"},
		{"a hint is for another replica", sloppy, hinted, "in place of dev4: nothing. dev5 is asked as a fallback for dev4. Its copy of a is a hint for dev3", ""},
	})
}

func TestLostMessagesHaveTheNamesOfTheirSystem(t *testing.T) {
	for _, row := range []struct{ system, steps, want string }{
		{"cassandra", "call c1 get lunch via dev3; deliver c1>dev3; drop dev3>dev1", "The network loses READ_REQ lunch"},
		{"quorum", "call c1 get lunch via dev3; deliver c1>dev3; drop dev3>dev1", "The network loses get lunch"},
		{"etcd", "fire S1 election; drop S1>S2", "The network loses Msg"},
	} {
		s, err := session.OpenFreePlay(row.system, "", 1, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		for step := range strings.SplitSeq(row.steps, "; ") {
			s.Take(enginetest.Choice(t, step))
		}
		if got := narrate.Tell(s.Timeline.Cursor()).Did; !strings.HasPrefix(got, row.want) {
			t.Errorf("%s: got %q, want %q", row.system, got, row.want)
		}
	}
}

func TestStoreExamples(t *testing.T) {
	const put, centres = "call c1 put k a via dev1", "nodes=6 centres=2"
	const twice = "call c1 put k a via dev5; dup c1>dev5; deliver c1>dev5; call dev5 suspect dev3; deliver"
	const apart = "partition c1 dev1; " + put + "; deliver; call c2 put k b via dev2; deliver"
	const twins = "call c1 delete k via dev3; deliver; crash dev3 lose=disk; restart dev3; clock dev2 +5; " +
		"call c2 put k b via dev2; deliver; call c2 delete k via dev3; deliver; "
	checkExamples(t, "quorum", []example{
		{"a bystander crashes", setup{Settings: "nodes=5"}, put + "; deliver; crash dev2", "dev2 is not a replica of k", ""},
		{"an empty replica is a quorum", setup{Settings: "r=1"}, put + "; deliver; crash dev2 lose=disk", "can miss it once dev2 is back", ""},
		{"the opening note", setup{Settings: "r=1"}, put, "only 2 of a key's replicas, and a read only 1 other", "replica 1"},
		{"PR makes quorums overlap", setup{Settings: "r=1 pr=2"}, put, "R+W > N", "can miss the write"},
		{"the waiting coordinator is blocked", setup{}, "call c1 put k a via dev2; deliver c1>dev2; crash dev1; cut dev2 dev3", "blocked. dev2 reaches", ""},
		{"no replica is reached", setup{Settings: "nodes=5"}, put + "; deliver; partition c1 c2 dev2 dev5", "reaches none of the replicas", "is cut off"},
		{"two coordinators", setup{Settings: "nodes=5 stand-in=fallback"}, twice, "c1 put a, again via dev4, → ok", "writer had seen"},
		{"two start values", setup{Start: "dev1 holds k x {dev1:1}, dev2 holds k y {dev2:1}"}, "call c1 get k via dev1; deliver", "Concurrent", "handled twice"},
		{"identical tombstones", setup{Settings: "versions=lww"}, twins + put + "; deliver", "a t=1 [dev1:1 dev2:0 dev3:1]", "of a had seen b"},
		{"a writer has seen a value", setup{Settings: "versions=lww"}, "call c1 put k b via dev1; deliver; " + put + "; deliver", "of a had seen b", ""},
		{"a remote ack", setup{Settings: centres}, put + " at LOCAL_QUORUM; deliver c1>dev1; deliver dev1>dev4; deliver dev4>dev1",
			"does not count dev4's response", "counts dev4's"},
		{"two requirements", setup{Settings: centres}, put + " at EACH_QUORUM; deliver", "in centre 2 = 2, so dev1 answers", ""},
		{"the level of new reads", setup{}, "call c1 get k via dev1 at ALL; deliver; crash dev3", "This assumes reads at ALL", "waits for R = 2"},
		{"a read without a level", setup{}, "call c1 get k via dev1; deliver", "waits for R = 2", ""},
		{"a delete leaves a sibling", setup{}, put + "; deliver; call c2 delete k via dev1; deliver", "k still has a value", "writes a tombstone for k."},
		{"a delete leaves nothing", setup{}, put + "; deliver; call c1 delete k via dev1; deliver", "writes a tombstone for k.", "still has a value"},
		{"a failed put has an effect", setup{Off: "unknown-is-not-failed"}, put + "; fire c1 timeout; deliver", "via dev1 fails", "has no effect"},
		{"a failed put is read", setup{Off: "unknown-is-not-failed"}, put + "; fire c1 timeout; deliver; call c2 get k via dev1; deliver", "regular register", "no client wrote"},
		{"the client has given up", setup{Settings: "stand-in=hint"}, put + "; fire c1 timeout; deliver", "has already answered c1", "c1 has to wait"},
		{"a counter starts again", setup{}, "crash dev1 lose=disk; restart dev1; " + put + "; deliver", "creates a version", "its first version"},
		{"write quorums miss each other", setup{Settings: "r=3 w=1"}, apart, "no node has both. a is only on dev1, and b only on dev2 and dev3", "Violat"},
		{"they miss each other without vectors", setup{Settings: "r=3 w=1 versions=lww"}, apart, "only on dev2 and dev3. When the copies meet, the later timestamp wins", "siblings"},
		{"a run checks that they meet", setup{Settings: "r=3 w=1", Promised: "WRITES-MEET"}, apart, "no node has seen both", "siblings may follow"},
		{"write quorums meet", setup{Settings: "r=3 w=1"}, put + "; deliver; call c2 put k b via dev2; deliver", "siblings", "no node has both"},
		{"a value beside a tombstone", setup{}, put + "; deliver; call c2 delete k via dev1; deliver; call c1 get k via dev2; deliver", "were concurrent, so a survives", "the newest"},
		{"a hint may follow a lost put", setup{Settings: "stand-in=hint"}, put + "; deliver c1>dev1; drop dev1>dev3", "until a hint or a repair", ""},
		{"a replica lacks a value", setup{}, put + "; deliver c1>dev1; drop dev1>dev3; deliver; crash dev2", "dev3 lacks a write of k: a.", ""},
		{"timestamps tie", setup{Settings: "versions=lww"}, "call c2 put k b via dev2; deliver; " + put + "; deliver", "sorts last", "wins by its timestamp"},
	})
}
