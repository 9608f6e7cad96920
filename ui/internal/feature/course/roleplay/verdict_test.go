package roleplay

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/text/textwidth"
)

func TestVerdictHasDecisionRuleAndHarmUnderTheBlamedCell(t *testing.T) {
	forEachVariation(t, func(t *testing.T, d *Decision) {
		for option := range d.answers {
			d.TakeBack()
			decide(t, d, option)
			if d.Outcome == Right {
				continue
			}
			_, proof := d.Verdict()
			if len(proof) != 3 || !strings.HasPrefix(proof[0], "You ") || !strings.Contains(proof[1], "Right answer: ") {
				t.Fatalf("got %q, want the decision, the rule and the harm", proof)
			}
			if told := d.DescribeStep(d.Taken) + proof[2]; d.Outcome == Needless && strings.Contains(told, " los") {
				t.Errorf("got %q, want a refusal told as the user's choice", told)
			}
			rows := 21 // of an 80×24 window, without the title, the headline and the keys
			for _, part := range proof {
				rows -= len(textwidth.Wrap(part, 78))
			}
			c := canvas.New(80, rows, canvas.Mono(), false)
			cells.Draw(c, d.History().Place(cells.Ruler, 80, rows), nil)
			if d.HasHistory() && d.given.deviation != "keep-both" && !strings.Contains(c.String(), "◀ you") {
				t.Errorf("%q: the picture lacks the blamed cell:\n%s", d.given.text, c)
			}
		}
	})
}

// forEachDecision visits the decisions of a round, without those that a mistake would add.
func forEachDecision(t *testing.T, role *Role, seed uint64, visit func(d *Decision)) {
	for r := newTestRound(t, role, seed); ; advance(t, r) {
		visit(r.Current)
		r.Current.isMissed = false
		if r.IsLast() {
			return
		}
	}
}

// A value that is in no message and no replica cannot come back. Votes that chose a value are never undone.
func TestNoContinuationBringsALostWriteBack(t *testing.T) {
	lostValue := regexp.MustCompile(`^You \(.\) (?:replaced|acknowledged) (\w+)`)
	for seed := range uint64(testenv.Pick(1, 200)) {
		forEachDecision(t, Find("replica"), seed, func(d *Decision) {
			for option, a := range d.answers {
				if wantedOutcome(d, a) != Harmful {
					continue
				}
				d.TakeBack()
				decide(t, d, option)
				_, proof := d.Verdict()
				expectLostForGood(t, d, lostValue.FindStringSubmatch(proof[0])[1])
			}
		})
	}
}

func expectLostForGood(t *testing.T, d *Decision, value string) {
	t.Helper()
	end := d.Run.Timeline.Cursor()
	if d.Outcome != Harmful || end.World.InFlight() > 0 || narrate.Violations(end) == nil {
		t.Fatalf("%s: got outcome %d with %d messages in flight, want harm and none", d.Question, d.Outcome, end.World.InFlight())
	}
	expectMiss := func() {
		if op := d.Run.Timeline.Cursor().World.History().Last(); op.Name != "get" || op.Value == "" || strings.Contains(op.Value, value) {
			t.Fatalf("%s: got %s → %q, want a get that misses %s", d.Question, op.Name, op.Value, value)
		}
	}
	expectMiss()
	for _, host := range end.World.System().Hosts() {
		if !end.World.HostUp(host) && d.take("restart "+string(host)) != nil {
			t.Fatalf("cannot restart %s", host)
		}
	}
	if err := d.take("call c1 get lunch at ALL"); err != nil {
		t.Fatal(err)
	}
	d.drainNetwork()
	expectMiss()
}

// compareBy returns a student who reduces each vector in the question to one number.
func compareBy(reduce func(a, b int) int) func(question string) string {
	return func(question string) string {
		var sizes [2]int
		vectors := regexp.MustCompile(`\d+ \d+ \d+`).FindAllString(question, 2)
		for i, vector := range vectors {
			for counter := range strings.FieldsSeq(vector) {
				n, _ := strconv.Atoi(counter)
				sizes[i] = reduce(sizes[i], n)
			}
		}
		if vectors[0] == vectors[1] {
			return "Ignore"
		}
		return []string{"Replace", "Keep both", "Ignore"}[1+cmp.Compare(sizes[0], sizes[1])]
	}
}

// A student returns the start of an option, or "" where its rule does not apply and it answers correctly.
func TestWrongRuleFailsEveryRound(t *testing.T) {
	for _, student := range []struct {
		rule, role string
		answer     func(question string) string
	}{
		{"add up the counters", "replica", compareBy(func(a, b int) int { return a + b })},
		{"compare the largest counters", "replica", compareBy(func(a, b int) int { return max(a, b) })},
		{"never change a vote", "acceptor", func(question string) string {
			if m := regexp.MustCompile(`voted for (\w+).* accept (\w+)`).FindStringSubmatch(question); m != nil && m[1] != m[2] {
				return "Refuse"
			}
			return ""
		}},
		{"take the most frequent report", "proposer", func(question string) string {
			if m := regexp.MustCompile(`A\d and A\d report (\w+)`).FindStringSubmatch(question); m != nil {
				return "Propose " + m[1]
			}
			return ""
		}},
	} {
		for seed := range uint64(testenv.Pick(2, 200)) {
			hasFailed := false
			forEachDecision(t, Find(student.role), seed, func(d *Decision) {
				if answer := student.answer(d.Question); answer != "" {
					err := d.Decide(slices.IndexFunc(d.Options, func(o string) bool { return strings.HasPrefix(o, answer) }),
						recordInMemory)
					hasFailed = hasFailed || (err == nil && d.Outcome != Right)
				}
			})
			if !hasFailed {
				t.Errorf("seed %d: the rule %q passes, want a mistake", seed, student.rule)
			}
		}
	}
}

func TestResultStatesEachMissedRuleOnce(t *testing.T) {
	for name, rules := range map[string]int{"acceptor": 5, "proposer": 3, "replica": 4} {
		r := newTestRound(t, Find(name), 1)
		for r.Current.isMissed = true; !r.IsLast(); r.Current.isMissed = true {
			advance(t, r)
		}

		stated := r.Missed()
		if len(stated) != rules || slices.Contains(stated, "") {
			t.Errorf("%s: got %q, want %d rules", name, stated, rules)
		}
	}
}
