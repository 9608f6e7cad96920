package whatif_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose"
	"synod/internal/testenv"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/session"
	"synod/ui/internal/session/whatif"
)

// forEachExperiment calls check for seeded runs with automatic clients and one to three faults.
func forEachExperiment(t *testing.T, check func(t *testing.T, c *whatif.ComparedRuns)) {
	for i, config := range []string{"paxos", "quorum", "quorum r=1 w=1 nodes=5", "raft", "multi-paxos", "quorum r=1 w=1"} {
		for seed := range cmp.Or(*seeds, testenv.Pick[uint64](1, 20)) {
			t.Run(fmt.Sprint(config, " ", seed), func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, uint64(i)))
				s := play(t, config, seed)
				playUntilBusy(s, random)
				for range 1 + random.IntN(3) {
					disturbRequest(s, random)
					forward(s, random.IntN(6))
				}
				if c := s.Inquiry.CompareWithoutFaults(); c != nil {
					check(t, c)
				}
			})
		}
	}
}

// playUntilBusy plays to a random step at which a request is open.
func playUntilBusy(s *session.Session, random *rand.Rand) {
	isBusy := func() bool { return len(s.Timeline.Cursor().World.History().AllPending()) > 0 }
	for i := 0; i < 200 && !isBusy(); i++ {
		s.Step()
	}
	forward(s, random.IntN(10))
	for i := 0; i < 200 && !isBusy(); i++ {
		s.Step()
	}
}

// disturbRequest drops or delays a message in flight, or crashes or isolates one of its ends.
func disturbRequest(s *session.Session, random *rand.Rand) {
	for i := 0; i < 50 && len(s.Timeline.Cursor().World.Flight()) == 0; i++ {
		s.Step()
	}
	w := s.Timeline.Cursor().World
	if len(w.Flight()) == 0 {
		return
	}

	m := w.Flight()[random.IntN(len(w.Flight()))]
	node := m.From
	if w.System().Role(node).Client || (random.IntN(3) == 0 && !w.System().Role(m.To).Client) {
		node = m.To
	}
	switch random.IntN(6) {
	case 0:
		s.Take(m.Choice(engine.DropMsg))
	case 1:
		_ = s.Delay(m.Choice(engine.DeliverMsg)) // it may be delayed already
	case 2, 3:
		s.Execute("partition " + string(w.System().HostOf(node)))
	default:
		s.Execute("crash " + string(w.System().HostOf(node)))
	}
}

// drawPage returns what the screen shows of a comparison below its headline.
func drawPage(c *whatif.ComparedRuns, w, h int) string {
	on := canvas.New(w, h, canvas.Light(), false)
	cells.Draw(on, history.OfComparison(c, len(c.Steps)-1, "", "").Place(cells.Ruler, w, h), nil)
	return on.String()
}

// smallPageRows is the height of the page at 80x24, below a headline of two rows.
const smallPageRows = 19

func wantSameRequests(t *testing.T, c *whatif.ComparedRuns) {
	t.Helper()
	if calls := c.Calls(); !slices.Equal(calls[0], calls[1]) {
		t.Errorf("got the requests %q without the faults, and %q with them",
			prose.FormatEach(calls[0], engine.Choice.Line), prose.FormatEach(calls[1], engine.Choice.Line))
	}
}

func TestSeededExperiments(t *testing.T) {
	lost := 0
	forEachExperiment(t, func(t *testing.T, c *whatif.ComparedRuns) {
		page := drawPage(c, 80, smallPageRows)
		t.Log("\n", c.Headline, "\n"+strings.TrimRight(page, " \n"))

		wantSameRequests(t, c)
		wantCitedOnPage(t, c, page)
		wantReasonForHeadline(t, c)
		wantFatesOfState(t, c)
		lost += wantLostStaysLost(t, c)
		wantNoFoldBesideEmptyRows(t, c, 80, smallPageRows)
		wantNoFoldBesideEmptyRows(t, c, 120, 36)
		wantNoFoldBesideEmptyRows(t, c, 200, 56)
	})
	if lost == 0 {
		t.Error("got no lost value, want some")
	}
}

// wantCitedOnPage checks that the page has the headline's request and faults, and that its picture has the value.
func wantCitedOnPage(t *testing.T, c *whatif.ComparedRuns, page string) {
	t.Helper()
	ledger, picture, _ := strings.Cut(page, "\n "+c.Titles[1]+" ")
	want := regexp.MustCompile(`\w+'s \w+\(.*?\)`).FindAllString(regexp.MustCompile(`\d+(st|nd|rd|th) `).ReplaceAllString(c.Headline, ""), -1)
	for _, request := range want {
		if !strings.Contains(ledger, request) {
			t.Errorf("the ledger lacks %s", request)
		}
	}

	want = nil
	for _, fault := range c.Faults {
		if fault.IsEnough {
			want = append(want, fault.Name)
		}
	}
	for _, row := range c.LedgerAt(len(c.Steps) - 1).Rows {
		if write := row.Cells[1].Write; write.Status == progress.Kept && strings.Contains(c.Headline, write.Value) {
			want = append(want, write.Value)
		}
	}
	for _, text := range want {
		if !strings.Contains(picture, text) {
			t.Errorf("the picture and its faults lack %q", text)
		}
	}
}

// readPage returns the text of a comparison's page, with its headline.
func readPage(c *whatif.ComparedRuns) string {
	return c.Headline + " " + strings.Join(history.OfComparison(c, len(c.Steps)-1, "", "").LedgerSentences(), " ")
}

// wantReasonForHeadline checks that each kind of reason appears only under a headline that it explains.
func wantReasonForHeadline(t *testing.T, c *whatif.ComparedRuns) {
	t.Helper()
	const sameAnswers = "did not change|changed no answer|affected no request|made no request fail"
	for reason, headline := range map[string]string{
		"share no node":               "stale",
		"did not reply with":          "stale",
		"must overlap|happen to over": sameAnswers,
		"[Aa]fter a heal":             `is on .+, and \w+ on `,
		"never sent again":            "not learned",
		"store only the timestamps":   "^$",
	} {
		if regexp.MustCompile(reason).MatchString(readPage(c)) && !regexp.MustCompile(headline).MatchString(c.Headline) {
			t.Errorf("got the reason %q under the headline %q", reason, c.Headline)
		}
	}
}

// wantFatesOfState checks that a stale read has a row for a write that it has missed, and that a finding names
// a learner exactly if the idle cluster has left it without the chosen value.
func wantFatesOfState(t *testing.T, c *whatif.ComparedRuns) {
	t.Helper()
	isMissed := func(row whatif.LedgerRow) bool { return row.Cells[0].Write.WasMissed || row.Cells[1].Write.WasMissed }
	if strings.Contains(c.Headline, "stale") && !slices.ContainsFunc(c.LedgerAt(len(c.Steps)-1).Rows, isMissed) {
		t.Errorf("the ledger lacks the missed write: %s", readPage(c))
	}

	f := c.ChangedRun()
	if f.World().Protocol().Name != "paxos" {
		return
	}
	for i := 0; i < 300 && f.Step(); i++ {
	}
	isIgnorant := func(field engine.Field) bool { return field.ID == "learnt" && field.Text == "-" }
	lacksValue := f.World().Facts().Count("chosen") > 0 && slices.ContainsFunc(f.World().Node("L1").Fields(), isIgnorant)
	isAboutLearner := func(f recap.Finding) bool { return f.Kind == recap.Uninformed }
	if isNamed := slices.ContainsFunc(c.Findings, isAboutLearner); isNamed != lacksValue {
		t.Errorf("L1 lacks the value: %v, but the headline is %q", lacksValue, c.Headline)
	}
}

func TestPageSaysWhatTheFaultDid(t *testing.T) {
	const split = "partition A c1; call c1 put k pear via A; 3s; call c2 put k fig via B; 3s"
	for _, row := range []struct{ config, commands, want string }{
		{"paxos", "call P1 propose pear; crash L1", "Either way, pear is chosen; with your crash, L1 has not learned the value."},
		{"paxos", "call P1 propose pear; 9s; crash A1 lose=disk", "With your crash, A1 had promised 1.P1, but has lost that promise"},
		{
			"paxos", "call P1 propose oak; 9s; crash A3 lose=disk; crash A1 lose=disk; restart A1; restart A3; 9s",
			"With your 2 faults, a later request can overturn the choice.",
		},
		{"quorum r=1 w=1", split, "With your partition, fig is on B and C, and pear on A."},
		{"quorum r=1 w=1", split, "after a heal they will become siblings"},
		{"quorum r=1 w=1 versions=lww", split, "After a heal, fig will replace pear."},
		{"quorum r=1 w=1 versions=lww", "partition A c1; call c1 put k pear via A; call c2 put k fig via B", "After a heal, "},
		{"paxos", "call P1 propose pear; crash L1", "It takes a restart and then a new ballot to tell it."},
		{"paxos", "call P1 propose pear; partition L1", "It takes a heal and then a new ballot to tell it."},
		{"paxos", "call P1 propose pear; crash L1; 9s; restart L1", "Only a new ballot can tell it."},
		{"quorum", "call c1 put k pear via A; 9s; crash C; call c2 put k fig via A; 9s", "pear is on 3 of 3 replicas, and a sibling on 2 of them"},
		{"quorum nodes=5", "call c1 put k pear via A; 9s; crash A; crash B; crash C; crash D", "With your 4 faults, k has no quorum"},
		{
			"quorum r=1 w=1", "partition C; call c1 put k pear via A; 9s; heal; call c2 get k via C; 9s",
			"with it: returns ok, pear reached 2 of 3 replicas, and 1 more by a later repair.",
		},
	} {
		s := play(t, row.config, 1)
		s.Sim.Clients = false
		do(t, s, row.commands)
		if page := readPage(s.Inquiry.CompareWithoutFaults()); !strings.Contains(page, row.want) {
			t.Errorf("%s: %s: got %q, want %q", row.config, row.commands, page, row.want)
		}
	}
}

// wantLostStaysLost repairs all faults, plays on, and checks that no value which the ledger calls lost is decided.
// It returns the number of those values. Automatic clients write each value once.
func wantLostStaysLost(t *testing.T, c *whatif.ComparedRuns) (lost int) {
	t.Helper()
	for _, row := range c.LedgerAt(len(c.Steps) - 1).Rows {
		write := row.Cells[1].Write
		if write.Status != progress.Lost {
			continue
		}
		lost++

		f := c.ChangedRun()
		f.Delayed = ""
		f.InjectAt(engine.Choice{Verb: engine.HealLink}, 0)
		for _, host := range f.World().System().Hosts() {
			f.InjectAt(engine.Choice{Verb: engine.RestartHost, From: engine.NodeID(host)}, 0)
		}
		for i := 0; i < 300 && f.Step(); i++ {
		}

		if isDecided(f.World(), write.Value) {
			t.Errorf("%s is called lost, but is decided after the repairs", write.Value)
		}
	}
	return lost
}

func isDecided(w *engine.World, value string) bool {
	hasValue := regexp.MustCompile(`\b` + value + `\b`).MatchString
	for _, kind := range w.Protocol().Facts {
		for f := range w.Facts().Of(kind.ID) {
			if outlook.IsDecision(&kind) && hasValue(f.Value) {
				return true
			}
		}
	}
	return false
}

// wantNoFoldBesideEmptyRows checks that a page which hides columns for lack of width has no room for more rows.
func wantNoFoldBesideEmptyRows(t *testing.T, c *whatif.ComparedRuns, w, h int) {
	t.Helper()
	const bandRows = 12 // a table of five nodes, with its headings, a legend and a blank line
	page := drawPage(c, w, h)
	emptyRows := 0
	for line := range strings.Lines(page) {
		if strings.TrimSpace(line) == "" {
			emptyRows++
		}
	}

	// A history may omit columns by itself, whatever the width.
	placeholder := regexp.MustCompile(`\d+ (more|earlier)\b|\b(more|earlier)  `)
	isFolded := placeholder.MatchString(page) && !placeholder.MatchString(drawPage(c, 10*w, h))
	if isFolded && emptyRows >= bandRows {
		t.Errorf("at %dx%d, columns are folded beside %d empty rows:\n%s", w, h, emptyRows, page)
	}
}

func TestCrashOfABystanderIsNeverBlamed(t *testing.T) {
	changed := 0
	for seed := range cmp.Or(*seeds, testenv.Pick[uint64](3, 60)) {
		random := rand.New(rand.NewPCG(seed, 2))
		s := play(t, "quorum nodes=5", seed)
		forward(s, 1+random.IntN(3))
		if first := s.Timeline.Cursor().World.History().Ops()[0]; slices.Contains(first.Args, "dev1") {
			continue // A coordinates the first request
		}

		do(t, s, "crash A") // which is no replica of the key
		forward(s, 5+random.IntN(20))
		if seed%4 > 0 {
			do(t, s, []string{"crash B", "partition C", "crash D"}[seed%3])
		}

		c := s.Inquiry.CompareWithoutFaults()
		if c.Differs {
			changed++
		}
		if c.Faults[0].IsEnough || (len(c.Faults) == 1 && c.Differs) || strings.Contains(c.Reason, "A crashed") {
			t.Errorf("seed %d: got %q, %q; want no blame on the crash of A", seed, c.Headline, c.Reason)
		}
	}
	if changed == 0 {
		t.Error("got no changed outcome, want some")
	}
}

func TestLedgerTellsTwoWritesOfOneValueApart(t *testing.T) {
	s := play(t, "raft", 3)
	s.Sim.Clients = false
	do(t, s, "20s")
	leader := string(findLeader(t, s))
	do(t, s, "call c1 append fig via "+leader+"; 5s; partition "+leader+" c1; call c1 append fig via "+leader+"; 30s")

	c := s.Inquiry.CompareWithoutFaults()
	rows := c.LedgerAt(len(c.Steps) - 1).Rows
	if got := rows[len(rows)-1].Cells; got[0].Fate != "★ committed" || got[1].Fate != "lost" {
		t.Errorf("got the fates %q and %q, want the second fig committed only without the partition", got[0].Fate, got[1].Fate)
	}
	if want := "did not have fig"; !strings.Contains(c.Reason, want) {
		t.Errorf("got the reason %q, want %q", c.Reason, want)
	}
}

func findLeader(t testing.TB, s *session.Session) engine.NodeID {
	t.Helper()
	w := s.Timeline.Cursor().World
	for _, n := range w.System().Nodes() {
		if outlook.ClaimsLeadership(w, n.ID) {
			return n.ID
		}
	}
	t.Fatal("got no leader")
	return ""
}

func TestQueuedRequestIsOnBothSides(t *testing.T) {
	s := play(t, "quorum", 1)
	forward(s, 2)
	do(t, s, "crash C")
	s.Request(engine.Choice{Verb: engine.CallOp, From: "c1", Kind: "put", Key: "lunch mine via dev1"})

	c := s.Inquiry.CompareWithoutFaults()
	wantSameRequests(t, c)
	if !slices.ContainsFunc(c.Calls()[0], func(call engine.Choice) bool { return strings.Contains(call.Key, "mine") }) {
		t.Error("the run without the crash lacks the queued put")
	}
}

// BenchmarkThreeFaultsAfter6000Steps measures a comparison with its search of subsets, and its page. The target is under a second.
func BenchmarkThreeFaultsAfter6000Steps(b *testing.B) {
	for _, config := range []string{"quorum", "raft", "multi-paxos", "zookeeper", "hdfs steady=true"} {
		b.Run(config, func(b *testing.B) {
			s := play(b, config, 1)
			for s.Timeline.Cursor().Step < 6000 {
				s.Elapse(time.Minute)
			}
			if history.Exists(s.Timeline.Cursor().World.System()) {
				history.Prepare(s.Timeline.Cursor()) // as the screen does during play
			}

			random := rand.New(rand.NewPCG(1, 1))
			for range 3 {
				playUntilBusy(s, random)
				disturbRequest(s, random)
				forward(s, 100)
			}
			for b.Loop() {
				drawPage(s.Inquiry.CompareWithoutFaults(), 80, smallPageRows)
			}
		})
	}
}
