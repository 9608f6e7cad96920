package narrate_test

import (
	"fmt"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/narrate"
)

// displayedRun plays a scenario, and returns all that is shown about its steps and its states. A line
// "settle" delivers all messages.
func displayedRun(t *testing.T, header, steps string) string {
	t.Helper()
	steps = strings.NewReplacer("settle", "until flight() == 0", "; ", "\n").Replace(steps)
	s, err := script.Parse("test.synod", []byte("synod: 1\ntitle: test\n"+header+"\n---\n"+steps+"\n"))
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for _, at := range playScript(t, s)[1:] {
		w, account := at.State(), narrate.Tell(at)
		fmt.Fprintln(&b, narrate.Choice(w.Protocol(), at.Choice), account.Did, account.Why, account.Events)
		for _, e := range w.Flight() {
			fmt.Fprintln(&b, narrate.Message(w.Protocol(), e.Message))
		}
		for _, n := range w.System().Nodes() {
			fmt.Fprintln(&b, narrate.Node(w, n.ID), "|", formatVersions(w, n.ID))
		}
	}
	return b.String()
}

// formatVersions returns the versions on a node's card, as "card: D3 210 D4 201".
func formatVersions(w *engine.World, id engine.NodeID) string {
	card, _ := w.Card(id)
	text := "card:"
	for _, row := range card.Rows {
		if v, isVersion := row.Value.(engine.Version); isVersion {
			text += " " + row.Label + v.Value + " "
			for _, c := range v.Vector {
				text += fmt.Sprint(c.Count)
			}
		}
	}
	return text
}

const (
	letters = "protocol: quorum\nnames: {dev1: A, dev2: B, dev3: C}"
	// dynamoFigure3 is the version history of the Dynamo paper's figure 3.
	dynamoFigure3 = "call c1 put k D1 via A; settle; call c1 put k D2 via A; settle; call c2 get k via C; settle; " +
		"call c1 put k D3 via B; call c2 put k D4 via C; settle; call c1 get k via A; settle; call c1 put k D5 via A; settle"
)

func TestScreenShowsWhatIsTrue(t *testing.T) {
	for _, row := range []struct {
		name, header, steps string
		want, never         []string
	}{
		{
			"Dynamo's figure 3", letters, dynamoFigure3,
			[]string{"card: D2 200", "card: D3 210 D4 201", "card: D5 311", "D3 [2 1 0] and D4 [2 0 1]"}, []string{"{", "one vector"},
		},
		{
			"plain vectors", letters + "\nparams: versions=vectors", dynamoFigure3,
			[]string{"card: D3  D4  for both 211", "D3 and D4 (one vector: [2 1 1])"}, []string{"D4 [2 1 1]", "D4 211"},
		},
		{
			"the dinner story", "protocol: quorum\nparams: nodes=1 n=1 r=1 w=1 clients=4 versions=clients",
			"call c1 put k Wed; settle; call c2 get k; call c3 get k; settle; call c2 put k Tue; settle; call c4 get k; settle; " +
				"call c4 put k Tue; settle; call c3 put k Thu; settle",
			[]string{"card: Thu 1010 Tue 1101"}, []string{"Thu [1 1 1 0]"},
		},
		{
			"a sibling of a later version", letters,
			"call c1 put k a via A; settle; call c2 get k; settle; call c1 put k b via B; settle; call c1 put k c via A; settle; " +
				"call c2 put k d via C; settle",
			[]string{"card: c 210 d 101", "put c2.2 k c [2 1 0] and d [1 0 1]"}, []string{"d [1 1 1]"},
		},
		{
			"replies with siblings and tombstones", letters,
			"call c1 put k x via A; settle; call c2 put k y via A; settle; call c1 delete k; settle; call c2 get k; settle; " +
				"call c2 delete k; settle; call c1 get k; settle",
			[]string{
				"put(k, x) via A returns ok]", "put(k, y) via A returns ok: x, y", "The reply shows x and y as siblings.", "y [0 0 0]+A:2",
				"c1's delete(k) returns ok: a tombstone, y", "get(k) returns a tombstone, y", "c2's delete(k) returns ok]", "returns nothing (a tombstone)",
			}, nil,
		},
		{
			"keys and values that look like nodes", letters + "\nstart:\n  - C holds B A {C:1}",
			"call c1 put dev2 dev1 via A; settle; call c2 put dev2 A via B; settle; call c2 put dev2 dev3:1 via B; settle",
			[]string{
				"call c1 put dev2 dev1 via A", "c1 asks A to set dev2 to dev1", "c1's put(dev2, dev1) via A returns ok", "A▸B put c1.1 dev2 dev1 [1 0 0]",
				"A [0 1 0] and dev1 [1 0 0]", "dev2 ■ dev3:1 [1 2 0]", "B ■ A [0 0 1]",
			}, []string{"C:1", "set B"},
		},
		{
			"a value that is the ID of a node on a host", "protocol: multi-paxos",
			"fire S1 lead; settle; call c1 put seat A2 via S1; settle; call c2 get seat via S1; settle",
			[]string{"put seat A2", "from S1: A2", "S2 accepts"}, []string{"put seat S2", "seat, S2", "S1: S2", "returns S2", "A2 accepts"},
		},
		{
			"rules that declare no arguments", "protocol: caspaxos\nnames: {P2: Ann, A1: Bob}",
			"call P1 cas nothing P2; settle; call P1 read; settle",
			[]string{"returns P2", "Bob accepts"}, []string{" Ann"},
		},
		{
			"one name for a server", "protocol: paxos\nparams: hosts=true\nnames: {S1: Athens}",
			"call Athens propose P2; deliver Athens>S2 prepare 1.Athens; settle",
			[]string{"call Athens propose P2", "Athens▸S3 prepare 1.Athens", "S2 accepts P2 in 1.Athens", "chosen: P2 in 1.Athens"}, []string{"P1", "A2", "S1"},
		},
	} {
		shown := displayedRun(t, row.header, row.steps)
		for _, text := range row.want {
			if !strings.Contains(shown, text) {
				t.Errorf("%s: %q is never shown", row.name, text)
			}
		}
		for _, text := range row.never {
			if at := strings.Index(shown, text); at >= 0 {
				t.Errorf("%s: %q is shown in %q", row.name, text, shown[max(0, at-40):min(len(shown), at+40)])
			}
		}
	}
}

// Otherwise a rule's whole sentence would be rewritten, with the keys and values in it.
func TestPaxosAndTheStoreDeclareTheirArguments(t *testing.T) {
	for _, name := range []string{"paxos", "quorum"} {
		for _, r := range presets.Protocols().Find(name).Rules {
			texts := r.Did + r.Why + r.Decision + r.Refusal + r.Compared + r.Headline + r.Reason + r.Mark
			for n := len(strings.Fields(r.Args)) + 1; n < 20; n++ {
				if strings.Contains(texts, fmt.Sprintf("{%d}", n)) {
					t.Errorf("%s: [%s] uses {%d}, which its line 'args:' does not declare", name, r.ID, n)
				}
			}
		}
	}
}
