package claims

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/network"
)

var anyWord = regexp.MustCompile(`[\pL\d]+`)

func templatesOf(r *engine.Rule) []string {
	return []string{r.Did, r.Why, r.Decision, r.Refusal, r.Compared, r.Headline, r.Reason, r.Mark}
}

// checkArgs compares the arguments of the step's rules with their declarations.
func (f *frame) checkArgs() {
	sys := f.world.System()
	ids := slices.Concat(sys.NodeNames(), sys.HostNames())
	for _, why := range f.step.Whys {
		kinds := strings.Fields(sys.Protocol().Rule(why.Rule).Args)
		isDeclared := len(kinds) == len(why.Args)
		for i := 0; isDeclared && i < len(kinds); i++ {
			hasWord := maskedWord.MatchString(why.Args[i])
			hasNode := slices.ContainsFunc(anyWord.FindAllString(why.Args[i], -1), func(w string) bool { return slices.Contains(ids, w) })
			switch kinds[i] {
			case "key", "value", "text":
				isDeclared = !hasNode
			case "node", "ballot":
				isDeclared = !hasWord
			}
		}
		f.check("args of "+why.Rule, isDeclared, "got %q, want %q", why.Args, kinds)
	}
}

// texts returns what each part of the screen shows.
func (f *frame) texts(net *network.Network) map[string][]string {
	p, view := f.world.Protocol(), &network.View{At: f.at}
	texts := map[string][]string{
		"caption": f.caption(), "status": f.status(), "history": f.history(), "cards": net.Describe(view),
		"log": {narrate.Choice(p, f.at.Choice), narrate.FormatTypable(p, f.at.Choice)},
	}
	if c := f.at.Choice; c.Verb != engine.FireTimer && c.Verb != engine.Assume {
		c.Text = ""
		texts["commands"] = []string{narrate.FormatTypable(p, c)}
	}
	if slices.Contains([]engine.Verb{engine.CutLink, engine.HealLink, engine.PartitionHosts}, f.at.Choice.Verb) {
		texts["faults"] = []string{narrate.Step(f.step).Lead}
	}
	for _, d := range explain.Decisions(f.step) {
		texts["decisions"] = append(texts["decisions"], d.Text)
	}
	for _, node := range f.step.Changed() {
		texts["fields"] = append(texts["fields"], narrate.Node(f.world, node))
	}
	if f.step.Taken != nil {
		texts["labels"] = net.MessageLabels(f.step.Taken)[:1]
	}
	for _, why := range f.step.Whys {
		rule := p.Rule(why.Rule)
		for _, template := range templatesOf(rule) {
			if !strings.Contains(engine.Why{Args: strings.Fields(rule.Args)}.Fill(template), "phrase") {
				texts["rules"] = append(texts["rules"], narrate.Fill(f.step, why, template))
			}
		}
	}
	return texts
}

// typedParts know which of their words are nodes. The other parts quote a protocol's free text, in which a
// node keeps its ID if that is also a key or a value; see engine.Rule.Args.
var typedParts = []string{"rules", "commands", "faults"}

// compareText checks a text of the unmasked run against that of the masked one, word by word.
func (f *frame) compareText(part, got, masked string) {
	check := func(kind string, isTrue bool) {
		f.check(kind, isTrue, "%s: got %q, want %q", part, got, unmask(masked))
	}
	gotWords, maskedWords := anyWord.FindAllString(got, -1), anyWord.FindAllString(masked, -1)
	if len(gotWords) != len(maskedWords) {
		check("other text", f.world.Protocol().Outside) // there, a quoted mask leaves less room in a label
		return
	}
	sys := f.world.System()
	for i, word := range maskedWords {
		switch want := unmask(word); {
		case want != word:
			check("keys and values", gotWords[i] == want)
		case sys.ID(want) != want:
			isFallback := !slices.Contains(typedParts, part) && narrate.WithDisplayNames(sys, gotWords[i]) == want
			check("display names", gotWords[i] == want || isFallback)
		case gotWords[i] != want:
			check("other text", false)
		}
	}
}

// state returns what the screen is drawn from, without display names.
func (f *frame) state() string {
	var parts []string
	for _, n := range f.world.System().Nodes() {
		for _, field := range f.world.Node(n.ID).Fields() {
			parts = append(parts, field.ID, field.Text)
		}
	}
	for _, e := range f.world.Flight() {
		parts = append(parts, string(e.To), e.Key, e.Text)
	}
	for _, why := range f.step.Whys {
		parts = append(parts, why.Args...)
	}
	if ring := f.world.HashRing(); ring != nil {
		parts = append(parts, fmt.Sprint(ring.Replicas))
	}
	return strings.Join(parts, "\n")
}

// checkWords repeats a masked run with the unmasked words, which must make no other difference on the
// screen. It compares the two only until a hash or the order of a word makes their states differ.
func checkWords(line []*timeline.Point, tallies map[string]*tally) {
	start := line[0].State()
	twin, isSame := timeline.New(start), true
	maskedNet, net := network.New(start), network.New(start)
	for _, at := range line[1:] {
		masked := &frame{at: at, step: at.Explain(), world: at.State(), tallies: tallies}
		masked.checkArgs()
		c := at.Choice
		c.Key, c.Text = unmask(c.Key), unmask(c.Text)
		next, err := twin.Take(c)
		if err != nil || !isSame {
			isSame = false
			continue
		}
		f := &frame{at: next, step: next.Explain(), world: next.State(), tallies: tallies}
		isSame = f.state() == unmask(masked.state())
		if !isSame {
			continue
		}
		got := f.texts(net)
		for part, want := range masked.texts(maskedNet) {
			f.check("other text", len(got[part]) == len(want), "got %q, want %q", got[part], want)
			for i := range min(len(want), len(got[part])) {
				f.compareText(part, got[part][i], unquoteMasked(want[i]))
			}
		}
	}
}

func takesWords(p *engine.Protocol) bool {
	hasWord := func(spec engine.CallSpec) bool { return slices.ContainsFunc(spec.Args, isWordArg) }
	return slices.ContainsFunc(p.Roles, func(r engine.Role) bool { return slices.ContainsFunc(r.Calls, hasWord) })
}

func TestKeysAndValuesStayAsTypedInEveryProtocol(t *testing.T) {
	testenv.NeedLong(t, "it draws runs of every protocol")
	forEachProtocol(t, func(t *testing.T, p *engine.Protocol) {
		tallies := map[string]*tally{}
		forEachMaskedRun(t, p, func(line []*timeline.Point) { checkWords(line, tallies) })
		if tallies["display names"] == nil || (takesWords(p) && tallies["keys and values"] == nil) {
			t.Error("got no display name or no value on the screen, want both")
		}
		for _, kind := range slices.Sorted(maps.Keys(tallies)) {
			if c := tallies[kind]; c.failed > 0 {
				t.Errorf("%s: %d of %d are wrong: %s", kind, c.failed, c.checked, c.example)
			}
		}
	})
}

// screenAtEnd returns all texts of the last frame of a scenario.
func screenAtEnd(t *testing.T, source string) string {
	t.Helper()
	s, err := script.Parse("test", []byte("synod: 1\n"+source+"\n"))
	if err != nil {
		t.Fatal(err)
	}
	at := playToEnd(t, s).Cursor()
	f := &frame{at: at, step: at.Explain(), world: at.State()}
	parts := slices.Collect(maps.Values(f.texts(network.New(f.world))))
	return strings.Join(slices.Concat(parts...), "\n")
}

func TestValuesAndNodesOfTheSameNameAreToldApart(t *testing.T) {
	const hosts = "protocol: paxos\nparams: {hosts: true}\n"
	for _, c := range []struct{ source, want string }{
		{hosts + "start: [A1 voted 1.P1 A3]\n---\ncrash S2", "accepted A3 in 1.S1"},
		{hosts + "---\nassume A1 voted 1.P1 A3", "accepted A3 in 1.S1"},
		{hosts + "---\ncall P1 propose A2\ndrop P1>A2 prepare", "from S1 to S2"},
		{"protocol: multi-paxos\nstart: [A1 voted 1 1.S1 c9.1 put seat A3]\n---\nfire S2 lead\ndeliver S2>A1 prepare", "'put seat A3'"},
		{hosts + "---\ncall P1 propose A2\nuntil chosen() != \"\"", "S1 and S2"},
		{"protocol: multi-paxos\n---\nfire S1 lead\ndeliver all\ndeliver all\ncall c1 put seat A2\ncrash S3", "a majority (S1, S2)"},
		{"protocol: write-all\nlabels: hdfs\n---\ncall c1 append R2\ndeliver c1>R1 append\ncrash R1", "on disk holds R2."},
	} {
		if got := screenAtEnd(t, c.source); !strings.Contains(got, c.want) {
			t.Errorf("%s\ngot\n%s\nwant %q in it", c.source, got, c.want)
		}
	}
}
