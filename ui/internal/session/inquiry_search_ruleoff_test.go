package session

import (
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/narrate"
)

// listSwitchesOfListings returns "PROTOCOL -RULE" for each switch of each protocol that has pseudocode. Of a protocol
// with classic switches, it returns only those.
func listSwitchesOfListings(t testing.TB) (clusters []string) {
	for _, p := range presets.Protocols() {
		if p.Outside {
			continue
		}
		sys := play(t, p.Name, 1).Timeline.Start().World.System()
		if declare.Of(sys).Algorithm == "" {
			continue
		}
		hasClassics := slices.ContainsFunc(p.Rules, func(r engine.Rule) bool { return r.Classic })
		for _, rule := range p.Switches() {
			if !hasClassics || p.Rule(rule).Classic {
				clusters = append(clusters, p.Name+" -"+rule)
			}
		}
	}
	if len(clusters) == 0 {
		t.Fatal("no protocol has pseudocode")
	}
	return clusters
}

func hasSucceeded(op *engine.Op) bool { return op.Outcome == engine.OK }

// finishRequest lets the cluster run until a request has succeeded, even if it violates an invariant on the way.
func (c cluster) finishRequest() cluster {
	c.t.Helper()
	for range 600 {
		if slices.ContainsFunc(c.Timeline.Cursor().World.History().Ops(), hasSucceeded) {
			return c
		}
		c.Elapse(100 * time.Millisecond)
	}
	c.t.Fatal("no request has succeeded")
	return c
}

func followToEnd(t testing.TB, source *script.Script) cluster {
	c := openScript(t, source)
	for c.NextUnrevealedMove() != nil {
		c.FollowScript()
	}
	return c
}

// canAnswerRequest reports whether a pending request can succeed without another fault or a repair.
func (c cluster) canAnswerRequest() bool {
	w := c.Timeline.Cursor().World
	start, err := modelcheck.From(w, engine.Menu{NoRepair: true, Bounds: []engine.Bound{{Limit: "ballots", N: 4}}}, engine.Bag)
	if err != nil {
		c.t.Fatal(err)
	}
	isAnswered := func(w *engine.World) (bool, error) { return slices.ContainsFunc(w.History().Ops(), hasSucceeded), nil }
	r, err := explore.Search(c.t.Context(), start, explore.Options{Goal: isAnswered})
	if err != nil {
		c.t.Fatal(err)
	}
	return r.Found
}

// expectRuleIsNeeded checks that w offers a run which fails as its answer says, and does not with the rule on.
func (c cluster) expectRuleIsNeeded(rule string) {
	t, askedAt := c.t, c.Timeline.Cursor()
	answer, _ := c.answerSafetyCheck()
	if !c.Inquiry.OffersFoundVariant() || c.Timeline.Cursor() != askedAt || len(answer.Statement) > 200 {
		t.Fatalf("got %q at step %d, want three lines and a run at step %d", answer.Statement, c.Timeline.Cursor().Step, askedAt.Step)
	}

	without := followToEnd(t, c.Inquiry.TakeFoundVariant().Script)
	sys := without.Timeline.Cursor().World.System()
	for _, off := range sys.Config().Off {
		if !strings.Contains(answer.Statement, off) {
			t.Errorf("got %q, want it to name %s, which is off in its run", answer.Statement, off)
		}
	}
	variant, err := without.Inquiry.VariantUnder(script.Flipped(sys.Config(), rule), presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	with := followToEnd(t, variant.Script)

	violations := narrate.Violations(without.Timeline.Cursor())
	if strings.HasPrefix(answer.Short, "Progress fails") {
		if len(violations) > 0 || without.canAnswerRequest() || !with.canAnswerRequest() {
			t.Errorf("%q: want a safe run that is stuck only without the rule", answer.Short)
		}
		return
	}

	named := slices.IndexFunc(sys.Properties(), func(p engine.Property) bool { return strings.Contains(answer.Short, "violates '"+p.Name+"'") })
	if !slices.Contains(violations, named) || slices.Contains(narrate.Violations(with.Timeline.Cursor()), named) {
		t.Fatalf("%q: got the violations %v after %d steps, want %d, and only without the rule", answer.Short, violations, without.Timeline.Cursor().Step, named)
	}
	declaresHarm := sys.Protocol().Name != "multi-paxos"
	if declaresHarm && !checkplan.IsHarm(sys, &sys.Properties()[named]) {
		t.Errorf("got %q, want harm", answer.Short)
	}
}

//synod:release
func TestEverySwitchLeadsToAFailingRun(t *testing.T) {
	testenv.UseOneThread(t)

	clusters := []string{"paxos -retry", "paxos -persist-promise"}
	if testenv.Long() {
		clusters = listSwitchesOfListings(t)
	}
	for _, settings := range clusters {
		_, rule, _ := strings.Cut(settings, " -")
		t.Run(settings+" at the start", func(t *testing.T) { play(t, settings, 1).expectRuleIsNeeded(rule) })
		t.Run(settings+" after a request", func(t *testing.T) { play(t, settings, 1).finishRequest().expectRuleIsNeeded(rule) })
	}
}

func TestAnswerSaysWhereARuleMatters(t *testing.T) {
	testenv.UseOneThread(t)

	for _, row := range testenv.PickNamed(t, [][2]string{
		{"quorum -unknown-is-not-failed", "from here violates 'failed means failed'"},
		{"paxos -prepare-first", "Your run already shows it. Step 7 violates 'agreement'"},
		{"paxos -unique-ballots", "(answer=or-equal). A run of 14 steps in another cluster"},
		{"paxos -unique-ballots answer=or-equal", "Your run already shows it. Step 19"},
		{"paxos -persist-promise", "from the beginning"},
		{"paxos -count-once acceptors=1", "in another cluster, with the default settings,"},
		{"paxos -persist-promise acceptors=1 proposers=1", "in another cluster violates 'agreement'"},
		{"paxos -retry -prepare-first", "What goes wrong without prepare-first?"},
		{"paxos -prepare-first -retry", "What goes wrong without retry?"},
		{"quorum r=1 w=1 -hints-are-no-replicas", "(stand-in=hint)"}, // its own stale reads are not the rule's fault
	}, "paxos -unique-ballots") {
		if answer, _ := play(t, row[0], 1).finishRequest().answerSafetyCheck(); !strings.Contains(answer.Statement, row[1]) {
			t.Errorf("%s: got %q, want %q", row[0], answer.Statement, row[1])
		}
	}
}

func TestStoreWithTheSettingThatARuleNeedsGetsItsOwnRun(t *testing.T) {
	testenv.NeedLong(t, "it runs several searches")
	for _, settings := range []string{"spares=1", "nodes=5", "nodes=5 spares=1"} {
		answer, _ := play(t, "quorum -transfer-first "+settings, 1).answerSafetyCheck()
		if want := "from the beginning violates 'no stale read'"; !strings.Contains(answer.Short, want) {
			t.Errorf("%s: got %q, want %q", settings, answer.Short, want)
		}
	}
}

func TestRunWithoutTombstonesEndsWithTheDelete(t *testing.T) {
	testenv.NeedLong(t, "it runs several searches")
	for _, step := range []int{20, 35, 40, 41} {
		c := play(t, "quorum -tombstones", 1)
		c.runToStep(step)
		answer, _ := c.answerSafetyCheck()
		failing := followToEnd(t, c.Inquiry.TakeFoundVariant().Script)
		if got := failing.DescribeViolation(failing.Timeline.Cursor()); !strings.Contains(got, "deleted stays deleted") {
			t.Errorf("step %d: got %q after %q, want a deleted value that comes back", step, got, answer.Short)
		}
	}
}

func TestFileWithCheckKeepsItsQuestion(t *testing.T) {
	c := openText(t, "synod: 1\nprotocol: paxos\noff: [retry]\ncheck:\n  calls: [P1 propose pear]\nabout: VALID\n---\n")
	answer, notes := c.answerSafetyCheck()
	if !strings.HasPrefix(answer.Short, "No: it holds") || !slices.Contains(notes, "The scenario no-retry shows why progress needs retry.") {
		t.Errorf("got %q with %q, want No and the rule's scenario", answer.Short, notes)
	}
}
