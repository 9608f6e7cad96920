package explain_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/consistency/conflict"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

func TestResultDoesNotRunIntoTheVerdict(t *testing.T) {
	read := conflict.Op{ID: "c1.1", Call: "c1.1 get x", Result: "a", HasResult: true}
	put := conflict.Op{ID: "c2.1", Call: "c2.1 put x c"}
	for want, c := range map[string]*conflict.Conflict{
		"c1.1 get x returned a, which is inconsistent with c2.1 put x c":   {Culprit: read, Cited: []conflict.Op{put}},
		"c1.1 get x returned a, which no order of the operations explains": {Culprit: read},
		"c2.1 put x c cannot be ordered consistently with c1.1 get x → a":  {Culprit: put, Cited: []conflict.Op{read}},
	} {
		c.Why = c.String()
		if got := explain.ClarifyViolation(engine.Tally{Broken: c.Why, Evidence: c}, engine.History{}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}

		const own = "a protocol's own reason"
		if got := explain.ClarifyViolation(engine.Tally{Broken: own, Evidence: c}, engine.History{}); got != own {
			t.Errorf("got %q, want %q", got, own)
		}
	}
}

// playRenamed plays a scenario to its end, with display names for some nodes.
func playRenamed(t *testing.T, scenario, names string) *timeline.Point {
	t.Helper()
	i := slices.IndexFunc(allPresets(), func(p presets.Preset) bool { return p.Name == scenario })
	source := strings.Replace(string(allPresets()[i].Source), "\nprotocol:", "\nnames: "+names+"\nprotocol:", 1)
	renamed, err := script.Parse(scenario, []byte(source))
	if err != nil {
		t.Fatal(err)
	}
	start, err := renamed.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}

	player := script.NewPlayer(renamed, start)
	for _, more := player.Next(); more; _, more = player.Next() {
	}
	return player.At()
}

func TestNamedClientsKeepThePlainSentence(t *testing.T) {
	end := playRenamed(t, "lease-never-ends", "{c1: Alice, c2: Bob}")
	const want = "Alice reads nothing, although Bob's put(fruit, fig) had finished"
	if got := momentAt(t, end).Headline; !strings.Contains(got, want) {
		t.Errorf("got the headline %q, want %q", got, want)
	}

	// Without a history, as in the model checker's verdict, the sentence lists the operations.
	general := explain.ClarifyViolation(explain.ViolationOf(end, "linearizable"), engine.History{})
	const wantGeneral = "Alice's get fruit via S1 returned nothing, which is inconsistent with Bob's put fruit fig via S2 → fig"
	if got := explain.NameByClient(general, end.State()); got != wantGeneral {
		t.Errorf("got %q, want %q", got, wantGeneral)
	}
}

func TestLinearizabilityIsToldInPlainWords(t *testing.T) {
	want := map[string]string{"lease-never-ends": "c1 reads nothing, although c2's put(fruit, fig) had finished"}
	for _, preset := range allPresets() {
		if !strings.Contains(string(preset.Source), `expect broken("LIN")`) && want[preset.Name] == "" {
			continue
		}

		start, err := preset.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		player := script.NewPlayer(preset.Script, start)
		headline := ""
		for _, more := player.Next(); more; _, more = player.Next() {
			if at := player.At(); narrate.FindNewViolation(at) >= 0 {
				headline = momentAt(t, at).Headline
			}
		}

		if strings.Contains(headline, "cannot be ordered") || !strings.Contains(headline, want[preset.Name]) {
			t.Errorf("%s: got %q, want %q and no \"cannot be ordered\"", preset.Name, headline, want[preset.Name])
		}
	}
}
