package presets_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
)

// A run must continue from any assumption at the end of a scenario: a wiped disk on each host, a
// late duplicate of a sent message, or each of the scenario's start lines.
func TestRunsContinueAfterAssumptions(t *testing.T) {
	seen := map[string]bool{}
	for _, p := range testenv.Sample(t, allPresets(), 3) { // the long form picks other scenarios of each kind
		start := p.Script.Head.Config.Start
		kind := p.Script.Head.Protocol + strings.Join(strings.Fields(strings.Join(start, " "))[:min(2, len(start))], " ")
		if seen[kind] {
			continue // many scenarios start alike
		}
		seen[kind] = true
		w, err := p.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		player := script.NewPlayer(p.Script, w)
		for more := true; more; {
			_, more = player.Next()
		}
		end := player.At()
		var lines []string
		for _, h := range w.System().Hosts() {
			lines = append(lines, string(h)+" "+engine.Wiped)
		}
		lines = append(lines, joinByNode(start)...)
		for _, q := range end.Line() {
			if step := q.Explain(); step != nil && len(step.Sent) > 0 && w.System().Config().Network != engine.SentSet && q.Step%5 == 0 {
				lines = append(lines, step.Sent[0].Line())
			}
		}
		for i, line := range lines {
			checkContinuesAfter(t, p.Name, end.World, line, uint64(i))
		}
	}
}

// joinByNode joins each node's start lines into one assumption, because a line may depend on the
// one before it.
func joinByNode(start []string) (lines []string) {
	for _, line := range start {
		node, _, _ := strings.Cut(line, " ")
		if i := slices.IndexFunc(lines, func(l string) bool { return strings.HasPrefix(l, node+" ") }); i >= 0 {
			lines[i] += "; " + line
			continue
		}
		lines = append(lines, line)
	}
	return lines
}

// checkContinuesAfter assumes line in w and takes a few random steps.
func checkContinuesAfter(t *testing.T, name string, w *engine.World, line string, seed uint64) {
	c, err := engine.ParseChoice("assume " + line)
	if err != nil {
		t.Fatal(err)
	}
	assumed := len(w.Assumed())
	w, step, err := w.Take(c)
	if err != nil {
		t.Errorf("%s: %s", name, err)
		return
	}
	if again, err := engine.ParseChoice(step.Choice.Line()); err != nil || again != step.Choice {
		t.Errorf("%s: %s is read back as %s, %v", name, step.Choice.Line(), again.Line(), err)
	}
	if strings.HasSuffix(line, engine.Wiped) && w.HostUp(engine.HostID(c.From)) {
		t.Errorf("%s: %s is up after its disk was wiped, want down", name, c.From)
	}
	rng := enginetest.Dice(seed)
	menu := engine.Menu{Crashes: engine.Any}
	for range 12 {
		all := w.Enabled(&menu, nil)
		if len(all) == 0 {
			return
		}
		if w, _, err = w.Take(all[rng(len(all))]); err != nil {
			t.Fatalf("%s, after assume %s: %s", name, line, err)
		}
	}
	if len(w.Assumed()) != assumed+1 {
		t.Errorf("%s: assumed steps = %v, want exactly one more", name, w.Assumed())
	}
}

// playScript plays a script made of a header and steps, and returns its final state and score.
func playScript(t *testing.T, head, steps string) (*engine.World, engine.Score) {
	t.Helper()
	s, err := script.Parse("x", []byte("synod: 1\n"+head+"\n---\n"+steps+"\n"))
	if err != nil {
		t.Fatal(err)
	}
	w, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	player := script.NewPlayer(s, w)
	for {
		ev, more := player.Next()
		if !more {
			return player.At().World, player.At().Score
		}
		if ev.Err != nil {
			t.Fatal(ev.Err)
		}
	}
}

const raftWithLeader = "protocol: raft\nproperties: [LIN, REGULAR]\nstart: ['S1 log -@1', 'S2 log -@1', 'S3 log -@1', S1 leads]"

// An assumed value may have been written by some client, so reading it violates no guarantee.
// Losing an acknowledged write does, and the message names the assumption.
func TestGuaranteesAccountForAssumptions(t *testing.T) {
	const tea = "call c1 append tea\ndeliver c1>S1\ndeliver S1>S2\ndeliver S2>S1\ndeliver S1>c1\n"
	const elect = "\nfire S3 election\ndeliver S3>S2 vote\ndeliver S2>S3 voted\ndeliver S3>S2 append 2\ndeliver S2>S3 appended\n"
	const read = "call c1 read via S3\ndeliver c1>S3\ndeliver S3>S2 confirm\ndeliver S2>S3 confirmed\ndeliver S3>c1"
	_, score := playScript(t, raftWithLeader, tea+"assume S3 log -@1 tea@1 milk@1"+elect+"deliver S3>S2 append 2\ndeliver S2>S3 appended\n"+read)
	if score[0].State() != engine.Held || score[1].State() != engine.Held {
		t.Errorf("after reading an assumed value: score = %+v, want LIN and REGULAR held", score)
	}
	_, score = playScript(t, raftWithLeader, tea+"assume S2 wiped\nrestart S2"+elect+"deliver S3>S2 append 2\ndeliver S2>S3 appended\n"+read)
	if !strings.HasSuffix(score[0].Broken, "; this depends on the assumption in step 6") {
		t.Errorf("after losing an acknowledged write: score = %+v, want LIN broken by the assumption in step 6", score)
	}
}

// A late duplicate must equal a message that was sent, even one since delivered or dropped.
func TestAssumeValidatesMessagesAndNodes(t *testing.T) {
	w, _ := playScript(t, raftWithLeader, "fire S1 beat\ndeliver S1>S2 append\ndrop S1>S3 append")
	for line, want := range map[string]string{
		"assume S1>S2":          "",
		"assume S1>S3 append":   "",
		"assume S2>S1 appended": "",
		"assume S2>S1 vote":     "cannot assume S2>S1 vote: no vote from S2 to S1 was sent in this run, only S2>S1 appended 1 (up to 1)",
		"assume S3 wiped":       "",
		"assume S9 wiped":       "cannot assume S9 wiped: there is no host S9; expected 'S1'?",
		"assume S9 term 1":      "cannot assume S9 term 1: there is no node S9; expected 'S1'?",
		"assume S2 trem 1":      "cannot assume S2 trem 1: 'S2 trem 1'; expected a line such as 'S1 term 2', 'S1 log x@1 y@2', 'S1 committed 1', 'S1 snapshot 1' or 'S1 leads'",
	} {
		c, err := engine.ParseChoice(line)
		if err != nil {
			t.Fatal(err)
		}
		next, _, err := w.Take(c)
		if (err != nil && err.Error() != want) || (err == nil && want != "") {
			t.Errorf("%s: got error %v, want %q", line, err, want)
		}
		if c.Late() && err == nil && next.InFlight() != w.InFlight()+1 {
			t.Errorf("%s: got %d messages in flight, want %d", line, next.InFlight(), w.InFlight()+1)
		}
	}
}
