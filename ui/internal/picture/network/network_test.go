package network_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/timeline"
	"synod/presets"
	"synod/presets/maelstrom"
	"synod/presets/maelstrom/maelstromtest"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/network"
)

const (
	paxosHeader  = "protocol: paxos\nparams: {proposers: 2, acceptors: 3, learners: 1}"
	raftHeader   = "protocol: raft\nparams: {servers: 3, clients: 1}"
	quorumHeader = "protocol: quorum\nparams: {nodes: 3, clients: 2, n: 3, r: 2, w: 2}"
)

var (
	firstPromise = []string{"call P1 propose pear", "deliver P1>A1 prepare", "deliver A1>P1 promise"}
	pearChosen   = append(firstPromise[:3:3], "deliver P1>A2 prepare", "deliver A2>P1 promise", "deliver P1>A1 accept", "deliver P1>A2 accept")
	raftElection = []string{"fire S1 election", "deliver S1>S2 vote", "deliver S2>S1 voted"}
)

func statusText(net *network.Network, v *network.View) string {
	var items []string
	for _, item := range net.Status(v) {
		items = append(items, item.Long.String())
	}
	return strings.Join(items, " | ")
}

func cardOf(pic *network.Picture, host engine.HostID) network.Card {
	return pic.Cards[slices.IndexFunc(pic.Cards, func(c network.Card) bool { return c.Host == host })]
}

func TestPaxosCardsAndChips(t *testing.T) {
	r := play(t, paxosHeader, firstPromise...)
	wantText(t, r.screen(r.view()), "PROPOSERS", "phase 1", "ballot   1.P1", "promises ●○ 1 of 2", "promised 1.P1", "accepted –", "Prepare 1.P1 ▶")
}

func TestDecisionLightsItsQuorum(t *testing.T) {
	for _, tt := range []struct {
		name, header string
		choices      []string
		want         []engine.HostID
	}{
		{"paxos", paxosHeader, pearChosen, []engine.HostID{"A1", "A2"}},
		{"raft election", raftHeader, raftElection, []engine.HostID{"S1", "S2"}},
		{"raft commit", raftHeader, append(raftElection[:3:3], "deliver S1>S3 append", "deliver S3>S1 appended"), []engine.HostID{"S1", "S3"}},
		{"multi-paxos", "protocol: multi-paxos", []string{
			"fire S1 lead", "deliver S1>A2 prepare", "deliver A2>S1 promise", "call c1 put x 1", "deliver c1>S1", "deliver S1>A3 accept",
		}, []engine.HostID{"S1", "S3"}},
		{"no decision", paxosHeader, pearChosen[:5], nil},
	} {
		r := play(t, tt.header, tt.choices...)
		var got []engine.HostID
		for _, card := range r.net.Layout(r.view(), 120, 28).Cards {
			if card.Style == network.Good {
				got = append(got, card.Host)
			}
		}
		if !slices.Equal(got, tt.want) {
			t.Errorf("%s: got green frames on %v, want %v", tt.name, got, tt.want)
		}
	}
}

func TestOpenQuestionHidesTheAnswer(t *testing.T) {
	r := play(t, paxosHeader, pearChosen...)
	v := r.view()
	wantText(t, r.screen(v)+statusText(r.net, v), "1.P1 pear★", "★ chosen", "pear chosen", "○○ 0 of 2")
	v.HidesGlobalFacts, v.HasOpenQuestion, v.Asked = true, true, "L1"
	covered := r.screen(v) + statusText(r.net, v) + strings.Join(r.net.Describe(v), "\n")
	wantText(t, covered, "accepts  ○○", " L1 ? ")
	wantNoText(t, covered, "★", "chosen", "○○ 0 of 2")
}

func TestRaftShowsLeaderTermsAndCrash(t *testing.T) {
	r := play(t, raftHeader, append(raftElection[:3:3], "call c1 append pear", "deliver c1>S1", "crash S3")...)
	v := r.view()
	v.Next = parseChoice(t, "deliver S1>S2 append 1 (after 0 of term 0: -@1 pear@1, committed 0)")
	wantText(t, r.screen(v), "♛ leader · term 1", "term 1 · voted for S1", "▏no-op  ▏pear", "▏term 1 ▏term 1", "match S2:0 S3:0", " AppendEntries no-op, pear ▶▶", "S3 ✗ down", "append(pear)")
	if got, want := statusText(r.net, v), "leader S1"; got != want {
		t.Errorf("status = %q, want %q", got, want)
	}
}

func TestQuorumShowsSiblingsAndDivergence(t *testing.T) {
	r := play(t, quorumHeader, "call c1 put lunch soup via dev1", "deliver c1>dev1", "call c2 put lunch pasta via dev2", "deliver c2>dev2", "deliver dev1>dev2 put")
	wantText(t, r.screen(r.view()), "2 siblings", "pasta [dev1:0 dev2:1 dev3:0]", "soup  [dev1:1 dev2:0 dev3:0]", "put(lunch, soup)", "acks ●○ dev1")
	items := r.net.Status(r.view())
	if got, want := statusText(r.net, r.view()), "N=3 W=2 R=2 · R+W > N | replicas differ on lunch"; got != want || items[1].Property != "CONVERGE" {
		t.Errorf("status = %q against %q, want %q against CONVERGE", got, items[len(items)-1].Property, want)
	}
}

func TestLabelSetRenamesRowsAndMessages(t *testing.T) {
	r := play(t, paxosHeader+"\nlabels: parliament", firstPromise...)
	screen := r.screen(r.view())
	wantText(t, screen, "PRIESTS", "nextBal", "NextBallot 1.P1")
	wantNoText(t, screen, "Prepare", "promised")
}

func TestFaultsAreVisible(t *testing.T) {
	for _, tt := range []struct{ fault, want string }{
		{"drop P1>A2 prepare", "Prepare 1.P1 lost ⊘"},
		{"partition P1 A1 | P2 A2 A3 L1", "partition"},
		{"cut P1 A2", "✂"},
		{"crash A2", "╌●▶"},
	} {
		r := play(t, paxosHeader, "call P1 propose pear", tt.fault)
		wantText(t, r.screen(r.view()), tt.want)
	}
}

func TestAnyChoiceCanBeNext(t *testing.T) {
	r := play(t, paxosHeader, firstPromise...)
	for line, want := range map[string]string{
		"deliver P1>A3 prepare": "Prepare 1.P1 ▶▶", "drop P1>A3 prepare": "drop: Prepare", "fire P1 retry": "▶▶ retry timer",
		"call P2 propose fig": "▶▶ propose(fig)", "crash A1": "▶▶ crash", "cut P1 A2": "▶▶ cut", "partition A3": "▶▶ partition",
		"heal": "▶▶ heal", "clock P1 +2": "▶▶ clock +2",
	} {
		v := r.view()
		v.Next = parseChoice(t, line)
		wantText(t, r.screen(v), want)
		if defect := findDefect(r.net.Layout(v, 80, 16), r.last.World); defect != "" {
			t.Errorf("%s: %s", line, defect)
		}
	}
}

func TestNumberKeysAndPicks(t *testing.T) {
	r := play(t, paxosHeader, firstPromise...)
	v := r.view()
	v.NumberedChoices = []engine.Choice{parseChoice(t, "deliver P1>A3 prepare"), parseChoice(t, "fire P1 retry")}
	v.Picks, v.Highlight = map[engine.HostID]string{"A2": "4"}, []engine.NodeID{"L1"}
	wantText(t, r.screen(v), "1 Prepare 1.P1 ▶", "2 retry timer", " 4  A2 ")
	if got := cardOf(r.net.Layout(v, 120, 28), "L1").Style; got != network.Select {
		t.Errorf("got style %v on the highlighted card, want %v", got, network.Select)
	}
}

func TestClicksFindCardsChipsAndLinks(t *testing.T) {
	r := play(t, paxosHeader, "call P1 propose pear")
	pic := r.net.Layout(r.view(), 120, 28)
	screen, card, chip := paint(pic, false), cardOf(pic, "A2"), pic.Chips[0]
	link := pic.Links[slices.IndexFunc(pic.Links, func(l network.Link) bool { return l.From == "A1" && l.To == "L1" })]
	linkX, linkY := link.Path[3].Cell()
	for want, got := range map[canvas.Target]canvas.Target{
		network.Target{Host: "A2"}:                                         screen.TargetAt(card.X+card.W/2, card.Y+1),
		network.Target{Host: "A1", Peer: "L1"}:                             screen.TargetAt(linkX, linkY),
		network.Target{Choice: chip.Messages[0].Choice(engine.DeliverMsg)}: screen.TargetAt(chip.X+1, chip.Y),
	} {
		if got != want {
			t.Errorf("got target %+v, want %+v", got, want)
		}
	}
}

func TestLocalViewShowsOnlyWhatTheNodeKnows(t *testing.T) {
	r := play(t, paxosHeader, append(firstPromise[:3:3], "crash A3", "cut P2 A2")...)
	v := r.view()
	v.LocalView = &diagram.LocalView{Node: "P1", Sight: timeline.NewEye("P1").At(r.last)}
	screen := r.screen(v) + strings.Join(r.net.Describe(v), "\n")
	wantText(t, screen, "●○ 1 of 2", "said Promise 1.P1", "was sent Prepare 1.P1")
	wantNoText(t, screen, "promised", "down", "cut", "▶", "In flight")
}

func TestComparedRunMarksDifferences(t *testing.T) {
	r, other := play(t, paxosHeader, firstPromise[:2]...), play(t, paxosHeader, firstPromise[:1]...)
	v := r.view()
	v.Compared = other.last.World
	if screen := r.screen(v); strings.Count(screen, "≠ promised") != 1 || strings.Count(screen, "≠") != 1 {
		t.Errorf("got\n%s\nwant only A1's promise marked", screen)
	}
}

func TestDescriptionTellsTheWholeState(t *testing.T) {
	r := play(t, "protocol: paxos\nparams: {proposers: 1, acceptors: 3, learners: 0}", "call P1 propose pear", "deliver P1>A1 prepare", "crash A2", "partition A3")
	want := []string{
		"Status: no quorum: 1 of 3 acceptors reachable, 2 needed.",
		"P1 (proposer, phase 1): ballot 1.P1; wants pear; promises 0 of 2.",
		"A1 (acceptor): promised 1.P1; accepted none.",
		"A2 (acceptor, down): promised none; accepted none.",
		"A3 (acceptor): promised none; accepted none.",
		"A partition separates P1, A1, A2 from A3.",
		"In flight from P1 to A2: Prepare 1.P1.",
		"In flight from P1 to A3: Prepare 1.P1.",
		"In flight from A1 to P1: Promise 1.P1.",
	}
	if got := r.net.Describe(r.view()); !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestStepAnimationMovesChipsForwards(t *testing.T) {
	r := play(t, paxosHeader, firstPromise[:2]...)
	progress := map[string][]float64{}
	for _, remaining := range []float64{0.95, 0.65, 0.5, 0.3, 0} {
		v := r.view()
		v.Remaining = remaining
		for _, chip := range r.net.Layout(v, 120, 28).Chips {
			if m := chip.Messages[0]; m.From == "A1" || m.To == "A1" {
				progress[m.Kind] = append(progress[m.Kind], chip.Progress)
			}
		}
	}
	if len(progress["prepare"]) != 2 || len(progress["promise"]) != 3 || !slices.IsSorted(progress["prepare"]) || !slices.IsSorted(progress["promise"]) {
		t.Errorf("got progress %v, want the Prepare to arrive and then the Promise to leave", progress)
	}
}

func TestRunningRaftShowsHeartbeatsAndTimers(t *testing.T) {
	p := presets.Protocols().Find("raft")
	c := startCluster(t, p, p.Play)
	c.sim.Clients = false
	c.advance(20 * time.Second)
	bars, heartbeats := map[float64]bool{}, 0
	for range 30 {
		c.advance(100 * time.Millisecond)
		pic := c.net.Layout(c.view(), 120, 28)
		for _, card := range pic.Cards {
			bars[card.Timer] = true
		}
		screen := paint(pic, false).String()
		heartbeats += strings.Count(screen, "♥")
		wantNoText(t, screen, " heartbeat ▶", "◀ heartbeat")
	}
	if len(bars) < 30 || heartbeats < 10 {
		t.Errorf("got %d lengths of timer bars and %d hearts, want bars that shrink and hearts that travel", len(bars), heartbeats)
	}
}

// On 80x24, a running cluster still shows the fields that its protocol is about.
func TestSmallRunningClustersKeepTheirMainFields(t *testing.T) {
	for _, tt := range []struct{ protocol, fault, want string }{
		{"paxos", "crash P2", "accepted 1.P1 pear★"},
		{"abd", "crash S3", "timestamp 1.W1"},
		{"raft", "partition S2", "votes 1, needs 3"},
		{"multi-paxos", "crash S3", "promised 1.S1"},
	} {
		p := presets.Protocols().Find(tt.protocol)
		c := startCluster(t, p, p.Play)
		c.inject(tt.fault)
		screen := ""
		for frame := 0; frame < 60 && !strings.Contains(screen, tt.want); frame++ {
			c.advance(time.Second)
			screen = paint(c.net.Layout(c.view(), 80, 16), false).String()
		}
		wantText(t, screen, tt.want)
	}
}

func TestWideNamesAndLongValues(t *testing.T) {
	r := play(t, paxosHeader+"\nnames: {P1: 提案者東京一号機, A1: a-very-long-acceptor}", "call P1 propose "+strings.Repeat("梨", 12), "deliver P1>A1 prepare")
	for _, size := range append(pictureSizes[:3:3], smallestSize) {
		if pic := r.net.Layout(r.view(), size[0], size[1]); findDefect(pic, r.last.World) != "" {
			t.Errorf("%v: %s\n%s", size, findDefect(pic, r.last.World), paint(pic, false))
		}
	}
	wantText(t, r.screen(r.view()), "提案者東京一号機", "a-very-long-acceptor")
}

// textNode shows one text wherever a protocol can put one.
type textNode struct{ text string }

func (n textNode) AppendTo(b []byte) []byte                       { return b }
func (n textNode) Step(engine.Input, *engine.Effects) engine.Node { return n }
func (n textNode) Fields() []engine.Field                         { return nil }

func (n textNode) Card() engine.Card {
	if n.text == "panic" {
		panic("no card")
	}
	return engine.Card{State: n.text, Width: len(n.text) - 3, Lines: len(n.text) - 3, Rows: []engine.Row{
		{Label: n.text, Text: n.text, Tint: engine.Tint{Round: -len(n.text)}},
		{Value: engine.Vote{Ballot: n.text, Value: n.text}, Inline: true},
		{Value: engine.Count{Have: len(n.text) - 3, Need: 4 - len(n.text)}},
		{Value: engine.Version{Value: n.text, Vector: []engine.Counter{{Node: engine.NodeID(n.text), Count: 1}}}},
		{Label: n.text, Value: engine.Log{First: len(n.text) - 2, Last: 5, At: func(int) engine.Entry { return engine.Entry{Text: n.text} }}},
	}}
}

func textWorld(t *testing.T, text string) *engine.World {
	t.Helper()
	w, err := engine.New(&engine.Protocol{Name: "text", Title: "text", Roles: []engine.Role{{ID: "node"}}, Build: func(engine.Config) (engine.Setup, error) {
		return engine.Setup{
			Nodes:  []engine.NodeSpec{{ID: "N1", Role: "node", Node: textNode{text}}, {ID: "N2", Role: "node", Node: textNode{"plain"}}},
			Status: func(*engine.World) []engine.Status { return []engine.Status{{Text: text}} },
		}, nil
	}}, engine.Config{})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func TestPanicInACardIsShown(t *testing.T) {
	w := textWorld(t, "panic")
	wantText(t, paint(network.New(w).Layout(&network.View{World: w}, 120, 28), false).String(), "a panic at network_test.go")
}

// Whatever a protocol writes stays inside its card, and reaches no terminal as a control sequence.
func FuzzCardText(f *testing.F) {
	for _, text := range []string{"", "\x1b[2J\x1b]0;x\a", "a\nb\rc\td", "\u202eabc\u2066", "\xff\xfe", "e\u0301\u0301", "\u0301", "👩‍👩‍👧 🇯🇵", "❤\ufe0f", strings.Repeat("漢", 70), "</text><script>"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		w := textWorld(t, text)
		net, v := network.New(w), &network.View{World: w}
		if defect := findOverlap(net.Layout(v, 60, 14)); defect != "" {
			t.Error(defect)
		}
		if got := strings.Join(net.Describe(v), " "); strings.ContainsAny(got, "\x1b\a\n\r\u202e") {
			t.Errorf("got the description %q, want no control characters", got)
		}
	})
}

func TestProtocolWithoutDeclarationsGetsCards(t *testing.T) {
	w, err := engine.New(enginetest.Lock(), engine.Config{})
	if err != nil {
		t.Fatal(err)
	}
	line := timeline.New(w)
	if _, err := line.Take(engine.Choice{Verb: engine.CallOp, From: "c1", Kind: "lock"}); err != nil {
		t.Fatal(err)
	}
	screen := paint(network.New(w).Layout(&network.View{At: line.Cursor()}, 80, 16), false).String()
	wantText(t, screen, "CLIENTS", " ask ▶", "holder nobody")
}

// Every built-in node declares its card, so that none shows the IDs in its fields.
func TestBuiltInProtocolsDeclareTheirCards(t *testing.T) {
	for _, p := range presets.Protocols() {
		w, err := engine.New(p, p.Play)
		if err != nil {
			t.Fatal(err)
		}
		for _, spec := range w.System().Nodes() {
			if _, declares := spec.Node.(engine.CardNode); !declares {
				t.Errorf("%s: %s has no Card method", p.Name, spec.ID)
			}
		}
	}
}

func TestProgramsAreDrawnWithoutMessageIDs(t *testing.T) {
	w, err := engine.New(maelstrom.Protocol(maelstromtest.Ask("again")), engine.Config{})
	if err != nil {
		t.Fatal(err)
	}
	line := timeline.New(w)
	for _, choice := range []string{"call c1 broadcast 7", "deliver c1>n0"} {
		if _, err := line.Take(parseChoice(t, choice)); err != nil {
			t.Fatal(err)
		}
	}
	screen := paint(network.New(w).Layout(&network.View{At: line.Cursor()}, 120, 26), false).String()
	wantText(t, screen, "broadcast(7)", "holds  [7]", "broadcast_ok", "message:7")
	wantNoText(t, screen, "re1", "clock")
}

func TestCountBeyondItsQuorumIsNoFraction(t *testing.T) {
	choices := []string{"fire C1 open"}
	for _, acceptor := range []string{"A1", "A2", "A3"} {
		choices = append(choices, "deliver C1>"+acceptor, "deliver "+acceptor+">C1")
	}
	r := play(t, "protocol: fast-paxos\nparams: {acceptors: 3, wait: true}", choices...)
	v := r.view()
	wantText(t, r.screen(v), "3 (2 needed)")

	v.ASCII = true
	wantText(t, r.screen(v), "promises 3 ")
}
