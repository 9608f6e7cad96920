package apptest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/prose/ranked"
	"synod/internal/testenv"
	"synod/ui/internal/narrate"
	"synod/ui/tui"
)

// The catalogue makes the same checks for its own seeds.
//
//synod:release
func TestCaptionsAreSoundBeyondTheCatalogue(t *testing.T) {
	for _, tr := range testenv.Sample(t, listTours(slices.Concat(paxosConfigs, storeConfigs), 101, 8), 53) {
		tr.play(t, func(p *program, stop tourStop) { expectSoundCaption(p, stop.path, readCaption(p)) })
	}
}

// These recognize sentences by their wording, and so do not depend on the ranks that the product gives them.
var (
	dataWarning   = regexp.MustCompile(`can miss it|can diverge|at risk|only stored copy|cop(y|ies) left|no node has both|write is lost|second value|violated`)
	lostQuorum    = regexp.MustCompile(`no quorum|blocked|cut off from|cannot\.|cannot commit|no longer the leader`)
	doomedRequest = regexp.MustCompile(`can no longer|No attempt by|already unable|too late for`)

	garbled = regexp.MustCompile(`[{}]|%!|\(\)| [,.;:]( |$)|\b(and|or|via|only on|only)[,.]( |$)|\bsiblings a |\bso deleted\b|` +
		`way is over|from itself, and they|` +
		`(^|[^=] )1 (more )?(ack|vote|promise|replie|replica|message|copie)s\b|\b[02-9] (more )?(ack|vote|promise|reply|replica|message|copy)\b`)
)

// expectSoundCaption checks what must hold for every caption, whatever the catalogue's files say.
func expectSoundCaption(p *program, path string, caption screenCaption) {
	p.t.Helper()
	shown := strings.Join(caption.pages, " ")
	fail := func(format string, args ...any) {
		p.t.Helper()
		p.t.Errorf("%s: got %q, want "+format, append([]any{path, shown}, args...)...)
	}

	if fault := garbled.FindString(strings.Join(caption.sentences, " ")); fault != "" {
		fail("no %q in its whole text", fault)
	}

	cut := slices.DeleteFunc(slices.Clone(caption.sentences), caption.shows)
	if len(cut) == 0 {
		return
	}

	ranks := findRanks(p)
	hasGraverNews := dataWarning.MatchString(shown) || lostQuorum.MatchString(shown)
	for _, sentence := range cut {
		if dataWarning.MatchString(sentence) || (doomedRequest.MatchString(sentence) && !hasGraverNews) {
			fail("also %q", sentence)
		}
		rank, isRanked := ranks[sentence]
		if !isRanked {
			fail("the headline or outcome %q", sentence)
		}
		for _, other := range caption.sentences[1:] {
			if otherRank, ok := ranks[other]; ok && otherRank < rank && caption.shows(other) {
				fail("%q rather than %q", sentence, other)
			}
		}
	}
}

// findRanks returns the rank of each sentence that can follow the headline of the current caption.
func findRanks(p *program) map[string]ranked.Rank {
	view := &p.m.app.RunScreen.Run().View
	account := narrate.Tell(view.Point)
	lead, rest := account.Ranked()

	text := ranked.Join(lead, rest, account.Effect)
	if m := view.Moment; m != nil && m.Step == view.Point.Step {
		text = slices.DeleteFunc(ranked.Join(text, m.RankedReason()), func(s ranked.Sentence) bool { return strings.Contains(m.Headline, s.Text) })
	}
	ranks := map[string]ranked.Rank{}
	for _, s := range text {
		ranks[s.Text] = s.Rank
	}
	return ranks
}

func TestCaptionSaysWhatMatters(t *testing.T) {
	const (
		settle   = "; until flight() == 0; "
		putPear  = "call c1 put lunch pear via A" + settle
		putTea   = `call c1 put lunch tea via A; until outcome("c1.2") == "ok"`
		prepared = "call P1 propose pear; deliver P1>A1; "

		// The captions after these faults fill their three rows.
		primariesApart = "step 8; drop dev4>dev2 putack c1.1; step 15; partition c2 dev4 dev3; step 20; call c2 delete lunch; " +
			"step 6; crash dev4"
		primaryAlone = "step 2; partition dev3 dev5 c2; step 16; drop dev4>dev1 getreply c1.1 (nothing); step 9; heal; " +
			"step 16; call c1 put lunch stew; step 3; partition dev4; step 13; crash dev3"
		diskLost = "step 6; crash c1; step 19; partition dev1 c1 c2; step 26; delay c2>dev1 client-get c2.4 (lunch); step 11; heal; " +
			"step 26; partition dev5 c1; step 20; crash dev1 lose=disk"
	)
	for _, c := range []struct {
		config         string
		seed           uint64 // 0 for a run without automatic clients
		commands, want string
	}{
		{"quorum versions=lww", 0, putPear + putTea, "c1 learns that its put of lunch has succeeded."},
		{"quorum versions=lww", 0, putPear + "partition C; " + putTea, "c1 learns that its put of lunch has succeeded."},
		{"quorum versions=lww w=1", 0, `partition C c2; call c1 put k pear via A; until outcome("c1.1") == "ok"; ` +
			`call c2 put k tea via C; until outcome("c2.1") == "ok"`, "tea only on C. When the copies meet"},
		{"riak", 8, "step 3; partition B D", "c1 can no longer finish its get of lunch via B"},
		{"riak pw=2", 1, primariesApart, "Heal the network, or restart D."},
		{"riak pw=2", 1, primariesApart + "; step 1; crash dev2", "New writes of lunch reach no quorum"},
		{"riak pw=2", 3, primaryAlone, "Heal the network, or restart C."},
		{"cassandra", 8, diskLost, "B reaches only itself, and W = 2."},
		{"riak", 1, "step 3", "B adds 1 to its own counter."},
		{"quorum", 8, "step 16", "adds 1 to its own counter. The client's context"},
		{"multi-paxos resend=open announce=false nacks=false", 4, "step 7; crash S3; step 11", "does not execute it yet: slot 1 is missing."},
		{"multi-paxos", 4, "step 7; crash S3; step 8", "does not execute it yet: slot 1 is missing."},
		{"paxos", 0, prepared + "crash P1; restart P1; deliver A1>P1", "Its crash ended that attempt."},
		{"paxos", 0, prepared + "fire P1 retry; deliver A1>P1", "Promises for different ballots"},
		{"quorum", 1, "crash c1; crash c2", "Restart c1 or c2."},
		{"riak", 0, "crash c1; crash c2", "c2 crashes. c1 and c2 are down"},
		{"quorum", 0, "crash c1; partition c2", "c2 is cut off"},
		{"cassandra", 0, "call c1 delete lunch via A; drop c1>A", "c1's DELETE"},
		{"cassandra nodes=6 centres=2", 0, "call c1 get k via A at LOCAL_QUORUM" + settle + "call c1 get k via D at LOCAL_QUORUM",
			"c1 moves to another data centre"},
		{"cassandra nodes=6 centres=2", 0, "call c1 get k via A at LOCAL_QUORUM" + settle + "call c1 get k via B at LOCAL_QUORUM", "c1 asks B"},
		{"quorum r=1 w=1", 8, "step 2; partition B c2; step 14; crash A; step 1", "B has only one reply"},
		{"quorum", 0, putPear + "call c2 delete lunch via A; deliver c2>A", "so a tombstone becomes a sibling"},
		{"cassandra", 0, "partition B c1 c2", "Of the replicas of lunch, B reaches only itself"},
		{"multi-paxos", 0, `step 8; fire S3 lead; deliver S3>A2; fire S1 heartbeat; ` +
			`deliver S1>S2`, "a server does not see its own acceptor's promise"},
		{"multi-paxos nacks=false", 0, "step 8; fire S3 lead; deliver S3>A1; call c1 put x v via S1; deliver c1>S1", "The proposal is its own"},
		{"multi-paxos", 0, "step 8; fire S3 lead; deliver S3>A1; call c1 put x v via S1; deliver c1>S1",
			"S1 steps down: ballot 2.S3 is higher"},
	} {
		experiment(t, c.config, tui.Simulation{Seed: max(1, c.seed), Clients: c.seed > 0}, func(p *program) {
			p.press("space", "g").runCommands(strings.Split(c.commands, "; ")...)
			if got := readCaption(p).pages[0]; !strings.Contains(got, c.want) {
				p.t.Errorf("%s; %s: got %q, want %q in it", c.config, c.commands, got, c.want)
			}
		})
	}
}

func TestOverlappingWritesNeverMissEachOther(t *testing.T) {
	configs := []string{"quorum versions=lww", "quorum", "quorum versions=latest", "quorum versions=lww nodes=6", "cassandra", "riak"}
	tours := listTours(configs, 1, 4)
	for _, tr := range testenv.PickRows(t, tours[:1], tours) {
		experiment(t, tr.config, tui.Simulation{Seed: tr.seed, Clients: true}, func(p *program) {
			p.press("space", "g").runCommands("step 120")
			for _, at := range p.session().Timeline.Line() {
				if got := narrate.Tell(at).Consequence; strings.Contains(got, "no node has both") {
					p.t.Fatalf("%s, step %d: got %q, want no warning", tr, at.Step, got)
				}
			}
		})
	}
}

func TestEveryPutShowsWhoseCounterRises(t *testing.T) {
	configs := []string{"riak", "quorum w=1", "quorum versions=latest", "quorum versions=vectors", "quorum versions=clients", "quorum nodes=7 stand-in=fallback"}
	isPut := func(f engine.Fact) bool { return f.Kind == "put" && !strings.Contains(f.Value, " deleted") }
	for _, tr := range testenv.Sample(t, listTours(configs, 1, 4), 24) {
		tr.play(t, func(p *program, stop tourStop) {
			if stop.command == "" && slices.ContainsFunc(p.session().Timeline.Cursor().Explain().Facts, isPut) && narrate.FindNewViolation(p.session().Timeline.Cursor()) < 0 {
				p.expectWrapped("1 to its own counter.")
			}
		})
	}
}

// BenchmarkCutCaption draws a caption that does not fit, after a key has emptied the frame's cache.
func BenchmarkCutCaption(b *testing.B) {
	m, err := New(clusterOptions(b, "riak", Options{Play: &tui.Simulation{Seed: 8, Clients: true}}))
	if err != nil {
		b.Fatal(err)
	}
	p := (&program{m: m}).resize(80, 24).press("space", "g").runCommands("step 3", "partition B D")

	b.ReportAllocs()
	for b.Loop() {
		p.m.app.RunScreen.Run().View.Cache.Invalidate()
		*m.app.UpToDate = false
		m.View()
	}
}
