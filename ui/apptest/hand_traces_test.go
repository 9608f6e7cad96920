package apptest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/widget/keymap"
	"synod/ui/tui"
)

// textbookTraces are the classic races: Ongaro's three cases of Paxos and his livelock, Wikipedia's duel, Figure 3 of the
// Dynamo paper, a stale read, and Figure 8 of the Raft paper. Where several messages match a step, it means the newest.
// The steps only count requests, whose arguments are among the keys.
var textbookTraces = []struct{ name, config, keys, steps string }{
	{
		name:   "a value is already chosen",
		config: "paxos acceptors=5 proposers=3",
		keys:   `space n 1 enter 1 2 3 1 2 3 1 2 3 n 2 enter 3 4 5 3 4 5 3 4 5`,
		steps: `call; deliver P1>A1,A2,A3 prepare; deliver A1,A2,A3>P1 promise; deliver P1>A1,A2,A3 accept; call;
			deliver P2>A3,A4,A5 prepare; deliver A3,A4,A5>P2 promise; deliver P2>A3,A4,A5 accept`,
	},
	{
		name:   "not chosen, but the new proposer sees it",
		config: "paxos acceptors=5 proposers=3",
		keys:   `space n 1 enter 1 2 3 1 2 3 3 n 2 enter 3 4 5 3 4 5 0 1 2 0 3 4 5`,
		steps: `call; deliver P1>A1,A2,A3 prepare; deliver A1,A2,A3>P1 promise; deliver P1>A3 accept; call;
			deliver P2>A3,A4,A5 prepare; deliver A3,A4,A5>P2 promise; deliver P1>A1,A2 accept; deliver P2>A3,A4,A5 accept`,
	},
	{
		name:   "not chosen, and not seen",
		config: "paxos acceptors=5 proposers=3",
		keys:   `space n 1 enter 1 2 3 1 2 3 1 n 2 enter 3 4 5 3 4 5 0 2 3 0 3 4 5`,
		steps: `call; deliver P1>A1,A2,A3 prepare; deliver A1,A2,A3>P1 promise; deliver P1>A1 accept; call;
			deliver P2>A3,A4,A5 prepare; deliver A3,A4,A5>P2 promise; deliver P1>A2,A3 accept; deliver P2>A3,A4,A5 accept`,
	},
	{
		name:   "livelock",
		config: "paxos acceptors=5 proposers=3",
		keys:   `space n 1 enter 1 2 3 1 2 3 n 2 enter 3 4 5 3 4 5 0 1 2 3 * 6 1 2 3 1 2 3 0 3 4 5 * 7 3 4 5 3 4 5 0 1 2 3`,
		steps: `call; deliver P1>A1,A2,A3 prepare; deliver A1,A2,A3>P1 promise; call; deliver P2>A3,A4,A5 prepare;
			deliver A3,A4,A5>P2 promise; deliver P1>A1,A2,A3 accept; fire P1 retry; deliver P1>A1,A2,A3 prepare;
			deliver A1,A2,A3>P1 promise; deliver P2>A3,A4,A5 accept; fire P2 retry; deliver P2>A3,A4,A5 prepare;
			deliver A3,A4,A5>P2 promise; deliver P1>A1,A2,A3 accept`,
	},
	{
		name:   "two leaders conflict",
		config: "paxos nacks=true",
		keys: `space n 1 enter 1 2 3 1 2 3 x 4 d 1 d 2 d 3 n 2 enter 1 2 3 1 2 3 x 4 n 1 enter 1 2 3 1 2 3 0 1 2 3 1 2 3 * 5
			1 2 3 1 2 3 0 1 2 3 1 2 3`,
		steps: `call; deliver P1>A1,A2,A3 prepare; deliver A1,A2,A3>P1 promise; crash P1; drop P1>A1,A2,A3 accept; call;
			deliver P2>A1,A2,A3 prepare; deliver A1,A2,A3>P2 promise; restart P1; call; deliver P1>A1,A2,A3 prepare;
			deliver A1,A2,A3>P1 promise; deliver P2>A1,A2,A3 accept; deliver A1,A2,A3>P2 nack; fire P2 retry;
			deliver P2>A1,A2,A3 prepare; deliver A1,A2,A3>P2 promise; deliver P1>A1,A2,A3 accept; deliver A1,A2,A3>P1 nack`,
	},
	{
		name:   "D1 to D5",
		config: "quorum repair=none",
		keys: `space n 1 "D1" enter 1 2 2 1 n 1 "D2" enter 1 2 3 2 1 n 4 "via C" enter 3 1 1 3 n 1 "D3 via B" enter n 3
			"D4 via C" enter 0 2 1 1 2 0 3 1 1 3 n 2 "via A" enter 1 2 2 1 n 1 "D5 via A" enter 1 2 2 1`,
		steps: `call; deliver c1>A; deliver A>B; deliver B>A; deliver A>c1; call; deliver c1>A; deliver A>B,C; deliver B>A;
			deliver A>c1; call; deliver c2>C; deliver C>A; deliver A>C; deliver C>c2; call; call; deliver c1>B;
			deliver B>A; deliver A>B; deliver B>c1; deliver c2>C; deliver C>A; deliver A>C; deliver C>c2; call;
			deliver c1>A; deliver A>B; deliver B>A; deliver A>c1; call; deliver c1>A; deliver A>B; deliver B>A;
			deliver A>c1`,
	},
	{
		name:   "a stale read",
		config: "quorum r=1 w=1 repair=none",
		keys:   `space n 1 enter 1 2 3 1 n 1 enter 1 1 2 n 4 "via C" enter 3 3`,
		steps: `call; deliver c1>A; deliver A>B,C; deliver A>c1; call; deliver c1>A; deliver A>c1; deliver A>B; call;
			deliver c2>C; deliver C>c2`,
	},
	{
		name:   "an old entry is overwritten",
		config: "raft servers=5 clients=2 noop=false",
		keys: `space * 1 2 3 4 5 2 3 2 2 n 1 "b via S1" enter 1 2 x 1 * 5 3 4 3 4 n 3 "c via S5" enter 5 x 5 x 1 * 1 * 1 2 3
			2 3 3 3 3 x 1 x 5 * 5 * 5 2 3 4 3 4 3 3 3`,
		steps: `fire S1 election; deliver S1>S2,S3,S4,S5 vote; deliver S2,S3>S1 voted; deliver S1>S2 append;
			deliver S2>S1 appended; call; deliver c1>S1; deliver S1>S2 append; crash S1; fire S5 election;
			deliver S5>S3,S4 vote; deliver S3,S4>S5 voted; call; deliver c2>S5; crash S5; restart S1; fire S1 election;
			fire S1 election; deliver S1>S2,S3 vote; deliver S2,S3>S1 voted; deliver S1>S3 append; deliver S3>S1 appended;
			deliver S1>S3 append; crash S1; restart S5; fire S5 election; fire S5 election; deliver S5>S2,S3,S4 vote;
			deliver S3,S4>S5 voted; deliver S5>S3 append; deliver S3>S5 appended; deliver S5>S3 append`,
	},
}

func TestTextbookTracesTakeOneKeyForEachMessage(t *testing.T) {
	const wantMessages, maxKeys = 194, 210
	for _, seed := range []uint64{1, 2, 3} {
		messages, keys := 0, 0
		for _, trace := range textbookTraces {
			t.Run(fmt.Sprintf("%s/seed %d", trace.name, seed), func(t *testing.T) {
				experiment(t, trace.config, tui.Simulation{Seed: seed}, func(p *program) {
					keys += p.playByHand(trace.keys)
					messages += p.expectSteps(trace.steps)
				})
			})
		}
		if keys > maxKeys || messages > wantMessages || keys > messages+maxKeys-wantMessages {
			t.Errorf("seed %d: got %d keys for %d messages, want at most %d for %d", seed, keys, messages, maxKeys, wantMessages)
		}
	}
}

// playByHand presses keys, and types the texts in quotes. It checks that each digit that delivers is on its message's
// label, and returns the number of keys that are spent on messages.
func (p *program) playByHand(keys string) (forMessages int) {
	p.t.Helper()
	previous := ""
	for _, key := range regexp.MustCompile(`"[^"]*"|\S+`).FindAllString(keys, -1) {
		picksNode := slices.Contains([]string{"n", "x", "*"}, previous)
		isDigit := slices.Contains(keymap.Digits, key) && !picksNode
		if isDigit || key == "0" || key == "d" {
			forMessages++
		}

		switch {
		case strings.HasPrefix(key, `"`):
			p.typeText(strings.Trim(key, `"`))
		case isDigit:
			numbers := p.readNumbers()
			taken := p.press(key).session().Timeline.Cursor().Choice
			taken.Verb = engine.DeliverMsg
			if numbers[key] != taken {
				p.t.Fatalf("%s took %q, but was on the label of %q:\n%s", key, taken.Line(), numbers[key].Line(), p.screenText())
			}
		default:
			p.press(key)
		}
		previous = key
	}
	return forMessages
}

// readNumbers returns the deliveries whose labels show a number and a space, by that number.
func (p *program) readNumbers() map[string]engine.Choice {
	c, numbers := p.m.Canvas(), map[string]engine.Choice{}
	for y := range p.height() {
		labels := map[engine.Choice]string{}
		for x := range p.width() {
			if target, ok := c.TargetAt(x, y).(network.Target); ok && target.Choice.Verb == engine.DeliverMsg {
				text, _ := c.Cell(x, y)
				labels[target.Choice] += text
			}
		}
		for delivery, label := range labels {
			if m := numberedLabel.FindStringSubmatch(label); m != nil {
				numbers[m[1]] = delivery
			}
		}
	}
	return numbers
}

var numberedLabel = regexp.MustCompile(`^\W*([1-9]) `)

// expectSteps checks the steps to the cursor against lines with lists of nodes, and returns how many are about messages.
func (p *program) expectSteps(lines string) (messages int) {
	p.t.Helper()
	var want []string
	for line := range strings.SplitSeq(lines, ";") {
		words := strings.Fields(line)
		if !strings.Contains(line, ">") {
			want = append(want, strings.Join(words, " "))
			continue
		}

		senders, receivers, _ := strings.Cut(words[1], ">")
		for from := range strings.SplitSeq(senders, ",") {
			for to := range strings.SplitSeq(receivers, ",") {
				want = append(want, strings.Join(append([]string{words[0], from + ">" + to}, words[2:]...), " "))
				messages++
			}
		}
	}

	isWait := func(at *timeline.Point) bool { return at.Choice.Verb == engine.Wait }
	got := slices.DeleteFunc(slices.Clone(p.session().Timeline.Line()[1:p.step()+1]), isWait)
	if len(got) != len(want) {
		p.t.Fatalf("got %d steps, want %d:\n%s", len(got), len(want), p.session().Journal.Text())
	}
	for i, at := range got {
		if !isStep(at, want[i]) {
			p.t.Fatalf("step %d = %q, want the newest %q", i+1, at.Choice.Line(), want[i])
		}
	}
	return messages
}

// isStep reports whether a line describes the step to a point. Of several messages, it must have taken the newest.
func isStep(at *timeline.Point, line string) bool {
	want, err := engine.ParseChoice(line)
	if err != nil {
		return at.Choice.Verb.String() == line
	}

	before := at.Parent.State()
	want = before.Spell(want)
	if !want.Verb.OfMessage() {
		return strings.HasPrefix(at.Choice.Line(), want.Line())
	}
	for _, e := range slices.Backward(before.Flight()) {
		if e.From == want.From && e.To == want.To && (want.Kind == "" || e.Kind == want.Kind) {
			return at.Choice == e.Choice(want.Verb)
		}
	}
	return false
}
