package algorithm

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
)

// countRaftRuns is countRuns for Raft, which has more than a hundred switches and long runs.
func countRaftRuns(with string) uint64 {
	rule := presets.Protocols().Find("raft").Rule(strings.TrimPrefix(with, "-"))
	switch {
	case with == "servers=3", strings.Contains(with, "-persist-"):
		return testenv.Pick[uint64](1, 4)
	case rule == nil, rule.Classic:
		return testenv.Pick[uint64](0, 3)
	}
	return testenv.Pick[uint64](0, 1)
}

// playRaft takes a seeded run through several terms. Timers fire only when it says so, or no leader would last.
func playRaft(t *testing.T, reasons *enginetest.Reasons, start *engine.World, dice func(int) int) {
	at := enginetest.Place{World: start}
	take := func(format string, args ...any) {
		if c, err := engine.ParseChoice(fmt.Sprintf(format, args...)); err == nil && at.World.Legal(c) == nil {
			at = reasons.Take(t, at, c)
		}
	}
	deliver := func(steps int) {
		for range steps {
			if choices := at.World.Enabled(&engine.Menu{Drops: engine.Any, Dups: engine.Any, NoFire: true}, nil); len(choices) > 0 {
				at = reasons.Take(t, at, enginetest.Draw(dice, choices, 3))
			}
		}
	}

	servers := start.System().Config().Int("servers")
	for round := range 4 {
		leader := 1 + dice(servers)
		take("fire S%d election", leader)
		if dice(3) == 0 {
			take("fire S%d election", 1+dice(servers))
		}
		deliver(4 * servers)

		for _, request := range []string{"append v%d", "put k v%d", "publish m%d", "add-learner S4", "read", "get k"} { // a machine knows only some
			take("call c1 %s via S%d", strings.Replace(request, "%d", strconv.Itoa(round), 1), leader)
			if len(at.World.History().Ops()) > 0 {
				deliver(servers + dice(servers))
			}
		}
		take("fire S%d beat", leader)
		take("fire S%d compact", leader)
		take("fire c1 timeout")
	}
	reasons.Walk(t, at, dice, 25)
}

// raftSaves is savedFields for Raft, by the start of a line. Several of its lines share a switch.
var raftSaves = map[string][][]string{
	"term ← t;":        {{"save it", "term"}},
	"term ← term + 1;": {{"save both", "term", "voted"}, {"save the term", "term"}},
	"save the vote":    {{"save the vote", "voted"}},
	"a command:":       {{"save it", "log"}},
	"append and save":  {{"save the new", "log"}, {"save all", "log"}},
}

func findRaftSaves(r *row) [][]string {
	for start, forms := range raftSaves {
		if strings.HasPrefix(strings.TrimSpace(r.line.text), start) {
			return forms
		}
	}
	return nil
}

// readLog returns a server's entries by index, with one of term 0 at index 0. Each in a snapshot reads as that snapshot.
func readLog(w *engine.World, node engine.NodeID) []string {
	log := []string{"@0"}
	for entry := range strings.FieldsSeq(fieldText(w, node, "log")) {
		if rest, ok := strings.CutPrefix(entry, "snapshot:"); ok {
			index, _, _ := strings.Cut(rest, "@")
			log = append(log, slices.Repeat([]string{entry}, readNumber(index))...)
		} else if entry != "nothing" {
			log = append(log, entry)
		}
	}
	return log
}

func termOf(entry string) int { return readNumber(entry[strings.LastIndex(entry, "@")+1:]) }

func readNumber(text string) int {
	first, _, _ := strings.Cut(text, " ")
	n, _ := strconv.Atoi(first)
	return n
}

// checkRaftLine evaluates the conditions of a voter and a follower on the delivered message and the server's state,
// and compares them with the row's mark.
func (c *checker) checkRaftLine(s *engine.Step, r *row) {
	if s.From.Protocol().Name != "raft" || r.mark == noted || s.Choice.Verb != engine.DeliverMsg {
		return
	}
	node, message := r.why.Node, s.Taken.Body.Text()
	expect := func(phrase string, isTrue bool) {
		if strings.Contains(r.text, phrase) && isTrue != (r.mark == ran) {
			c.fail(s, r, fmt.Sprintf("but %q is %v for %q and the log %s", phrase, isTrue, message, fieldText(s.From, node, "log")))
		}
	}

	var index, term int // of the candidate's last entry, or of the leader's previous entry
	log := readLog(s.From, node)
	last, snapshot := len(log)-1, readNumber(fieldText(s.From, node, "snapshot"))
	isCurrent := readNumber(s.Taken.Body.Key()) >= readNumber(fieldText(s.From, node, "term"))
	cfg := s.From.System().Config()

	if _, err := fmt.Sscanf(message, "last %d of term %d", &index, &term); err == nil {
		expect("if t ≥ term", isCurrent)
		expect("entry's index ≥ its own:", index >= last)
		if cfg.On("snapshot-term") && cfg.On("keep-uncommitted") { // without them, the server compares another entry
			expect("(term, index) ≥ its own:", term > termOf(log[last]) || (term == termOf(log[last]) && index >= last))
		}
	}

	if _, err := fmt.Sscanf(message, "after %d of term %d", &index, &term); err != nil {
		return
	}
	expect("if t ≥ term", isCurrent)
	if index < snapshot || !cfg.On("keep-uncommitted") {
		return
	}
	expect("if its log has entry prev, with the same term", index <= last && termOf(log[index]) == term)
	expect("if its log has entry prev, with any term", index <= last)

	_, rest, _ := strings.Cut(message, ": ")
	entries, committed, _ := strings.Cut(rest, ", committed ")
	lastSent, hasConflict := index, false
	for entry := range strings.FieldsSeq(strings.TrimSuffix(entries, "nothing")) {
		lastSent++
		hasConflict = hasConflict || (lastSent <= last && log[lastSent] != entry)
	}
	expect("if an entry conflicts", hasConflict)

	if strings.Contains(r.text, "commit up to min(leader's commit, last sent)") && r.mark == ran {
		want := max(readNumber(fieldText(s.From, node, "committed")), min(readNumber(committed), lastSent))
		if got := readNumber(fieldText(s.World(), node, "committed")); got != want {
			c.fail(s, r, fmt.Sprintf("but the commit index is %d, want %d", got, want))
		}
	}
}

// The scenarios reach what random runs seldom do: figure 8, transfers, locks, and each classic mistake.
func TestMarkedLinesAreTrueInRaftScenarios(t *testing.T) {
	isOther := func(p presets.Preset) bool { return p.Script.Head.Protocol != "raft" }
	outside := parseProtocol(t, "raft").listRulesOutside()
	for _, preset := range testenv.Sample(t, slices.DeleteFunc(slices.Clone(allPresets()), isOther), 16) {
		points := playScenario(t, preset.Script)
		start := points[0].Line()[0].State()
		c := &checker{t: t, with: preset.Name, listing: Of(start.System()), outside: outside, isMarked: map[int]bool{}}
		reasons, at := &enginetest.Reasons{Where: preset.Name, Tell: c.tell}, enginetest.Place{World: start}
		for _, p := range points[len(points)-1].Line()[1:] {
			at = reasons.Take(t, at, p.Choice)
		}
		reasons.Report(t)
	}
}

func TestRaftHasItsClassicSwitchesOnLines(t *testing.T) {
	listing := Of(newWorld(t, "raft", "").System())
	for _, rule := range presets.Protocols().Find("raft").Rules {
		if got, want := listing.HasLineFor(rule.ID), rule.Classic && rule.ID != "one-change"; got != want {
			t.Errorf("%s is on a line: got %v, want %v", rule.ID, got, want)
		}
	}
}

func TestStepOfAnExtensionMarksNoLine(t *testing.T) {
	for _, c := range []struct{ header, steps, omitted string }{
		{"params: pre-vote=true", "fire S1 election", "pre-vote"},
		{"params: pre-vote=true", "fire S1 election\ndeliver S1>S2", "pre-vote"},
		{"start: [S1 log a@1, S2 log a@1, S3 term 1, S1 snapshot 1, S1 leads]", "fire S1 beat\ndeliver S1>S3\ndeliver S3>S1\ndeliver S1>S3", "snapshots"},
		{"start: [S1 term 1, S1 leads]", "call c1 transfer S2\ndeliver c1>S1\ndeliver S1>S2 timeout-now", "leadership transfer"},
	} {
		s, err := script.Parse("test", []byte("synod: 1\nprotocol: raft\n"+c.header+"\n---\n"+c.steps+"\n"))
		if err != nil {
			t.Fatal(err)
		}

		points := playScenario(t, s)
		end := points[len(points)-1]
		page := Of(end.State().System()).At(end.Explain())
		text := layoutText(page, Options{W: 80, H: 17})
		if page.DescribeMarkedLines() != nil || !strings.Contains(text, "The listing leaves out "+c.omitted+".") || !strings.Contains(text, "OTHER RULES OF THIS STEP") {
			t.Errorf("after %q: got\n%s\nwant no marked line, and a remark on %s", c.steps, text, c.omitted)
		}
	}
}

func TestAppendEntriesShowsBothOfItsTerms(t *testing.T) {
	const start = "[S1 log a@1, S2 log a@1, S3 term 1, S1 term 3, S1 leads]"
	for _, c := range []struct{ steps, prev string }{
		{"fire S1 beat\ndeliver S1>S2", "yes: index 1, term 1"},
		{"call c1 append b via S1\ndeliver c1>S1\ndeliver S1>S2", "yes: index 1, term 1"},
		{"fire S1 beat\ndeliver S1>S3", "no: no entry 1"},
	} {
		s, err := script.Parse("test", []byte("synod: 1\nprotocol: raft\nstart: "+start+"\n---\n"+c.steps+"\n"))
		if err != nil {
			t.Fatal(err)
		}

		points := playScenario(t, s)
		end := points[len(points)-1]
		text := layoutText(Of(end.State().System()).At(end.Explain()), Options{W: 80, H: 17})
		if !regexp.MustCompile(`on AppendEntries.* yes: t = 3\n(?s:.*)same term: +` + c.prev).MatchString(text) {
			t.Errorf("after %q: got\n%s\nwant t = 3, and %q beside prev", c.steps, text, c.prev)
		}
	}
}

func TestLineThatIsOffStaysInView(t *testing.T) {
	for _, rule := range presets.Protocols().Find("raft").Rules {
		if !rule.Classic {
			continue
		}

		w := newWorld(t, "raft", "-"+rule.ID)
		listing := Of(w.System())
		for _, line := range []string{"fire S1 election", "deliver S1>S2", "deliver S1>S3", "deliver S2>S1", "deliver S3>S1", "deliver S1>S2 append"} {
			choice, _ := engine.ParseChoice(line)
			choice, err := w.Resolve(choice)
			if err != nil {
				t.Fatalf("without %s: %v", rule.ID, err)
			}
			step, _ := w.Explain(choice)

			w = step.World()
			page := listing.At(step)
			heights := slices.Repeat([]int{1}, len(page.rows))
			for i, isShown := range page.fold(heights, -1, 14) {
				if !isShown && len(page.rows[i].off) > 0 {
					t.Errorf("without %s, after %q: %q is folded away", rule.ID, line, page.rows[i].text)
				}
			}
		}
	}
}
