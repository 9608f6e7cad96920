package engine_test

import (
	"testing"

	"synod/engine"
)

// labelled is a message body that has only a chip.
type labelled struct {
	engine.Body
	chip engine.Chip
}

func (b labelled) Chip() engine.Chip { return b.chip }

func voteBallotOf(chip engine.Chip) string {
	chip, _ = (&engine.Message{Body: labelled{chip: chip}}).Chip()
	return chip.VoteBallot
}

func TestWordingSuppliesUnsetFields(t *testing.T) {
	countOf := func(f engine.Field) engine.Count { return new(engine.Protocol).Shown([]engine.Field{f})[0].Count }
	round1 := engine.Tint{Round: 1}
	call := engine.CallSpec{Refuse: func(engine.Node, []string) string { return "it has no lease; grant one" }}
	reason, remedy := call.Refusal(nil, nil)

	for name, c := range map[string]struct{ got, want any }{
		"count":             {countOf(engine.Field{Text: "1 of 2"}), engine.Count{Have: 1, Need: 2}},
		"no count":          {countOf(engine.Field{Text: "1 of 2 members"}), engine.Count{}},
		"declared count":    {countOf(engine.Field{Text: "1 of 2", Count: engine.Count{Need: 3}}), engine.Count{Need: 3}},
		"ballot first":      {voteBallotOf(engine.Chip{Payload: []string{"1.P1 fig"}, PayloadTint: round1}), "1.P1"},
		"ballot last":       {voteBallotOf(engine.Chip{Payload: []string{"#3 fig 1.S1"}, PayloadTint: round1}), "1.S1"},
		"ballot of denial":  {voteBallotOf(engine.Chip{Payload: []string{"< 1.P1"}, PayloadTint: round1, Denied: true}), ""},
		"declared ballot":   {voteBallotOf(engine.Chip{Payload: []string{"1.5 b7"}, PayloadTint: round1, VoteBallot: "b7"}), "b7"},
		"hint":              {(&engine.Cell{Text: "for B"}).IsHint(), true},
		"no hint":           {(&engine.Cell{Text: "fort"}).IsHint(), false},
		"no value":          {new(engine.Protocol).IsNoValue("nothing"), true},
		"declared no value": {(&engine.Protocol{NoValue: "nil"}).IsNoValue("nothing"), false},
		"predicate":         {(&engine.FactKind{Says: "chosen in {key}: {value}", Done: "chosen"}).PredicateTemplate(), "chosen in {key}"},
		"no predicate":      {(&engine.FactKind{Says: "{node} commits: {value}", Done: "committed"}).PredicateTemplate(), ""},
		"reason":            {reason, "it has no lease"},
		"remedy":            {remedy, "grant one"},
		"singular":          {(&engine.Param{Name: "servers"}).SingularName(), "server"},
		"declared singular": {(&engine.Param{Name: "copies", Singular: "copy"}).SingularName(), "copy"},
	} {
		if c.got != c.want {
			t.Errorf("%s: got %v, want %v", name, c.got, c.want)
		}
	}
}

func TestViolationKeepsItsPlace(t *testing.T) {
	for verdict, want := range map[engine.Verdict]string{
		engine.Breaks("in slot 1, A and B differ"):        "in slot 1",
		engine.Breaks("A and B differ").At("under key k"): "under key k",
		engine.Breaks("india and B differ"):               "",
	} {
		_, step, err := newWorld(t, probesThatBreak(verdict), engine.Config{}).Take(engine.Choice{Verb: engine.CrashHost, From: "A"})
		if err != nil {
			t.Fatal(err)
		}
		if got := step.Judge(nil, step.World())[0].Place; got != want {
			t.Errorf("place of %q: got %q, want %q", verdict.Why, got, want)
		}
	}
}

// probesThatBreak returns a protocol whose only property has the same verdict in every state.
func probesThatBreak(verdict engine.Verdict) *engine.Protocol {
	p := newProbes(nil, "A")
	build := p.Build
	p.Build = func(cfg engine.Config) (engine.Setup, error) {
		setup, err := build(cfg)
		setup.Properties = []engine.Property{
			{ID: "X", Name: "x", Statement: "x", OnWorld: func(*engine.World) engine.Verdict { return verdict }},
		}
		return setup, err
	}
	return p
}
