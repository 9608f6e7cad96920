package claims

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/playback/explain"
	"synod/ui/show"
)

// replayWithNodeWords replays a scenario with a display name for every host, and with each key and value
// prefixed by a node's ID, as in A3++pear. It stops where that makes a step illegal.
func replayWithNodeWords(t *testing.T, s *script.Script) (line []*timeline.Point, id string) {
	played := playToEnd(t, s).Line()
	start := played[0].State()
	sys, cfg := start.System(), start.System().Config()
	cfg.Names = nil
	for _, host := range sys.HostNames() {
		cfg.Names = append(cfg.Names, engine.Name{ID: host, Name: "my" + host})
	}
	for _, n := range sys.Nodes() {
		if id == "" || string(n.ID) != string(n.Host) {
			id = string(n.ID)
		}
	}
	named, err := engine.New(presets.Protocols().Find(sys.Protocol().Name), cfg)
	if err != nil {
		return nil, id // a start line has the scenario's own names
	}
	run := timeline.New(named)
	var words []engine.OwnWord
	for _, p := range played[1:] {
		c := p.Choice
		if c.Verb == engine.CallOp {
			calls := sys.Role(c.From).Calls
			spec := calls[slices.IndexFunc(calls, func(s engine.CallSpec) bool { return s.Name == c.Kind })]
			for i, arg := range c.Args() {
				if i < len(spec.Args) && !spec.Args[i].Optional && plainWord.MatchString(arg) && arg != "nothing" {
					words = append(words, engine.OwnWord{Plain: arg, Own: id + "++" + arg})
				}
			}
		}
		c.Key, c.Text = engine.Reword(c.Key, words), engine.Reword(c.Text, words)
		if _, err := run.Take(c); err != nil {
			break
		}
	}
	return run.Line()[1:], id
}

var (
	plainWord = regexp.MustCompile(`^([a-zA-Z]+|(key|value)\d)$`)
	nodeWord  = regexp.MustCompile(`(\w+)\+\+\w+`)
)

func TestKeysAndValuesStayAsTypedInEveryProtocol(t *testing.T) {
	tallies, scenarios := map[string]*tally{}, map[string]int{}
	for _, name := range presets.Names() {
		preset, _ := presets.Find(name)
		_, rest, _ := strings.Cut(string(preset.Source), "\nprotocol: ")
		protocol, _, _ := strings.Cut(rest, "\n")
		scenarios[protocol]++
		if protocol == "" || scenarios[protocol] > testenv.Pick(1, 1000) {
			continue
		}
		s, err := script.Parse(name, preset.Source)
		if err != nil {
			t.Fatal(err)
		}
		line, id := replayWithNodeWords(t, s)
		for _, at := range line {
			f := &frame{at: at, step: at.Explain(), world: at.State(), tallies: tallies}
			lines := append(f.sentences(), show.Choice(f.world.Protocol(), at.Choice))
			for _, d := range explain.Decisions(f.step) {
				lines = append(lines, d.Text)
			}
			for _, node := range f.step.Changed() {
				lines = append(lines, show.Node(f.world, node))
			}
			for _, text := range lines {
				for _, g := range nodeWord.FindAllStringSubmatch(text, -1) {
					f.check(protocol, g[1] == id, "%s: got %q, want %s, in %q", name, g[0], id, text)
				}
			}
		}
	}
	for protocol, c := range tallies {
		t.Logf("%s: %d words", protocol, c.checked)
		if c.failed > 0 {
			t.Errorf("%s changes %d words: %s", protocol, c.failed, c.example)
		}
	}
	if len(tallies) < 10 {
		t.Errorf("got words in %d protocols, want at least 10", len(tallies))
	}
}
