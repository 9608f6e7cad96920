package enginetest

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/variant"
)

// Setup describes a state for a test, using concise strings.
type Setup struct {
	Settings string         // space-separated name=value pairs; commas separate the values of a list
	Off      string         // space-separated IDs of the rules to switch off
	Mutate   string         // mutations as "NAME: EXPRESSION", separated by newlines or "; "
	Start    string         // start lines, separated by newlines or ", "
	Network  engine.Network // the network of the resulting state
	Before   string         // choices to take first, one per line
	OnBag    bool           // take them on a Bag, so that delivered messages are gone
	Menu     engine.Menu    // the fault model, apart from the calls
	Calls    string         // calls of the fault model without the word "call", separated by newlines or ", "
	Promised string         // space-separated IDs of the properties to check; "" means all
	About    string
	Encoding int               // the edition of the rules; 0 means the current one
	Judges   []engine.Property // additional properties, such as linearizability
}

// World builds the state, and fails the test on error.
func (s Setup) World(t testing.TB, p *engine.Protocol) *engine.World {
	t.Helper()
	w, err := engine.New(s.withExtraProperties(p), s.buildConfig(t))
	if err != nil {
		t.Fatalf("%s %s: %v", p.Name, s.Settings, err)
	}
	return Play(t, w, s.Before).On(s.Network)
}

func (s Setup) buildConfig(t testing.TB) engine.Config {
	t.Helper()
	cfg := engine.Config{Settings: Settings(s.Settings), Off: strings.Fields(s.Off), Start: splitItems(s.Start),
		Network: s.Network, Menu: s.Menu, About: s.About}
	cfg.Mutations, cfg.Edition.Encoding = parseMutations(s.Mutate), s.Encoding
	if s.Promised != "" {
		cfg.Promised = strings.Fields(s.Promised)
	}
	if s.OnBag {
		cfg.Network = engine.Bag
	}
	for _, call := range splitItems(s.Calls) {
		cfg.Menu.Calls = append(cfg.Menu.Calls, Choice(t, "call "+call))
	}
	return cfg
}

// withExtraProperties returns p with s.Judges added to its properties.
func (s Setup) withExtraProperties(p *engine.Protocol) *engine.Protocol {
	if s.Judges == nil {
		return p
	}
	with := *p
	with.Build = func(cfg engine.Config) (engine.Setup, error) {
		setup, err := p.Build(cfg)
		setup.Properties = append(setup.Properties, s.Judges...)
		return setup, err
	}
	return &with
}

// Settings parses settings in the format of Setup.Settings.
func Settings(words string) (out []engine.Setting) {
	for word := range strings.FieldsSeq(words) {
		name, values, _ := strings.Cut(word, "=")
		out = append(out, engine.Setting{Name: name, Values: strings.Split(values, ",")})
	}
	return out
}

func parseMutations(text string) (out []variant.Mutation) {
	for line := range strings.Lines(strings.ReplaceAll(text, "; ", "\n")) {
		name, expression, _ := strings.Cut(strings.TrimSpace(line), ": ")
		out = append(out, variant.Mutation{Name: name, Expression: expression})
	}
	return out
}

// splitItems splits text at newlines and at ", ", and drops empty items.
func splitItems(text string) (out []string) {
	for line := range strings.SplitSeq(strings.ReplaceAll(text, ", ", "\n"), "\n") {
		line = strings.TrimSpace(line)
		if line != "" {
			out = append(out, line)
		}
	}
	return out
}

// Choice parses a choice, and fails the test on error.
func Choice(t testing.TB, line string) engine.Choice {
	t.Helper()
	c, err := engine.ParseChoice(line)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// Choices parses one choice per line, and fails the test on error.
func Choices(t testing.TB, text string) (out []engine.Choice) {
	t.Helper()
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line != "" {
			out = append(out, Choice(t, line))
		}
	}
	return out
}

// Play takes one choice per line and returns the final state. It fails the test on error.
func Play(t testing.TB, w *engine.World, text string) *engine.World {
	t.Helper()
	for _, c := range Choices(t, text) {
		next, _, err := w.Take(c)
		if err != nil {
			t.Fatalf("%s: %v", c.Line(), err)
		}
		w = next
	}
	return w
}

// Lines formats a run with one choice per line.
func Lines(run []engine.Choice) string {
	var b strings.Builder
	for _, c := range run {
		b.WriteString(c.Line() + "\n")
	}
	return b.String()
}
