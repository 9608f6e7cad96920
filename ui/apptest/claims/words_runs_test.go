package claims

import (
	"cmp"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/engine/vocabulary"
	"synod/internal/testenv"
	"synod/presets"
	"synod/presets/maelstrom"
	"synod/presets/maelstrom/maelstromtest"
)

// The keys and values of these runs are names of nodes and hosts, but masked: their first letter is moved
// to another alphabet. A test can find them in any text, and unmask them without changing width or order.

// maskOffset moves ASCII letters to the Canadian syllabics, which have no case.
const maskOffset = 0x1400

var maskedWord = regexp.MustCompile(`[\x{1441}-\x{147a}]\w*`)

func mask(word string) string { return string(rune(word[0])+maskOffset) + word[1:] }

func unmask(text string) string {
	return strings.Map(func(r rune) rune {
		if r >= maskOffset+'A' && r <= maskOffset+'z' {
			return r - maskOffset
		}
		return r
	}, unquoteMasked(text))
}

var quotedMask = regexp.MustCompile(`"\\u14\w+"`)

// unquoteMasked decodes the masked words in Maelstrom's messages, which are ASCII.
func unquoteMasked(text string) string {
	return quotedMask.ReplaceAllStringFunc(text, func(quoted string) string {
		word, _ := strconv.Unquote(quoted)
		return word
	})
}

// forEachProtocol runs a subtest for each registered protocol.
func forEachProtocol(t *testing.T, test func(*testing.T, *engine.Protocol)) {
	for _, p := range presets.Protocols() {
		if p.Name == maelstrom.Name {
			p = maelstrom.Protocol(maelstromtest.Ask("again"))
			p.Play.Settings = enginetest.Settings("workload=echo") // the default has only numbers
		}
		t.Run(p.Name, func(t *testing.T) { test(t, p) })
	}
}

// forEachMaskedRun visits random runs under each label set, and the protocol's scenarios: as written, and
// with a rule switched off and a random second half.
func forEachMaskedRun(t *testing.T, p *engine.Protocol, visit func([]*timeline.Point)) {
	rng, labels, played := rand.New(rand.NewPCG(*seed, 0)), p.LabelNames(), 0
	play := func(cfg engine.Config, scripted []*timeline.Point, randomSteps int) {
		cfg.Labels = labels[played%len(labels)]
		played++
		r := newMaskedRun(t, p, cfg, rng)
		for _, at := range scripted {
			r.follow(at.Choice)
		}
		end := r.Cursor().Step + randomSteps
		for tries := 0; tries < 10*randomSteps && r.Cursor().Step < end; tries++ {
			_, _ = r.Take(sweep{request: r.drawRequest}.choose(t, r.Cursor(), rng, 2)) // skips an illegal step
		}
		visit(r.Line())
	}
	for range labels {
		play(p.Play, nil, testenv.Pick(12, 60))
	}
	settings := newPairwise(p, nil)
	for i := 0; i < cmp.Or(*runs, testenv.Pick(0, 10)) && len(settings.pairs) > 0; i++ {
		play(settings.draw().System().Config(), nil, 120)
	}
	maxSteps := testenv.Pick(20, 200)
	for _, s := range parseScenarios(t, p, testenv.Pick(1, 1000)) {
		line := playToEnd(t, s).Line()
		cfg, steps := line[0].State().System().Config(), line[1:min(len(line), maxSteps)]
		play(cfg, steps, 0)
		if switches := p.Switches(); switches != nil && cfg.Off == nil && cfg.Start == nil {
			cfg.Off = []string{pick(rng, switches...)}
		}
		play(cfg, steps[:len(steps)/2], testenv.Pick(10, 60))
	}
}

// parseScenarios returns the first scenarios of a protocol.
func parseScenarios(t *testing.T, p *engine.Protocol, limit int) (scripts []*script.Script) {
	for _, name := range presets.Names() {
		preset, _ := presets.Find(name)
		if len(scripts) == limit || !strings.Contains(string(preset.Source), "\nprotocol: "+p.Name+"\n") {
			continue
		}
		s, err := script.Parse(name, preset.Source)
		if err != nil {
			t.Fatal(err)
		}
		scripts = append(scripts, s)
	}
	return scripts
}

// maskedRun is a run in which every host has a display name, and the keys and values are masked names.
type maskedRun struct {
	*timeline.Timeline
	t        *testing.T
	sys      *engine.System
	words    []string             // masked, in random order
	replaced []vocabulary.OwnWord // the word for each of a scenario's own
}

func newMaskedRun(t *testing.T, p *engine.Protocol, cfg engine.Config, rng *rand.Rand) *maskedRun {
	sys := newWorld(t, p, cfg).System()
	cfg.Names = slices.Clone(sys.Config().Names)
	names := slices.Concat(sys.NodeNames(), sys.HostNames())
	for _, host := range sys.HostNames() {
		if !slices.ContainsFunc(cfg.Names, func(n vocabulary.Name) bool { return n.ID == host }) {
			cfg.Names = append(cfg.Names, vocabulary.Name{ID: host, Name: inventName(host, names, cfg.Names)})
		}
	}
	names = append(names, pick(rng, cfg.Names...).Name, pick(rng, cfg.Names...).Name)
	slices.Sort(names)
	names = slices.Compact(names)
	start := newWorld(t, p, cfg)
	r := &maskedRun{Timeline: timeline.New(start), t: t, sys: start.System()}
	for _, i := range rng.Perm(len(names)) {
		r.words = append(r.words, mask(names[i]))
	}
	return r
}

// inventName returns an unused display name as wide as the ID, so that the same texts fit.
func inventName(id string, ids []string, taken []vocabulary.Name) string {
	for letter := 'Z'; ; letter-- {
		name := string(letter) + id[1:]
		if !slices.Contains(ids, name) && vocabulary.ID(taken, name) == name {
			return name
		}
	}
}

func newWorld(t *testing.T, p *engine.Protocol, cfg engine.Config) *engine.World {
	t.Helper()
	w, err := engine.New(p, cfg)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// The required arguments of an operation that have none of these names are the user's own words.
var (
	nodeArgs   = []string{"node", "server", "process", "acceptor"}
	numberArgs = []string{"number", "offset", "delta"}
)

func isWordArg(arg engine.ArgSpec) bool {
	return !arg.Optional && !slices.Contains(nodeArgs, arg.Name) && !slices.Contains(numberArgs, arg.Name)
}

// follow takes a scenario's step with masked words. If that is illegal, it tries a similar message.
func (r *maskedRun) follow(c engine.Choice) {
	if c.Verb == engine.CallOp {
		r.assignWords(c)
	}
	c.Key, c.Text = vocabulary.Reword(c.Key, r.replaced), vocabulary.Reword(c.Text, r.replaced)
	if _, err := r.Take(c); err == nil || !c.Verb.OfMessage() {
		return
	}
	for _, e := range r.Cursor().State().Flight() {
		if e.From == c.From && e.To == c.To && e.Kind == c.Kind {
			c.Key, c.Text = e.Key, e.Text
			_, _ = r.Take(c)
			return
		}
	}
}

var plainWord = regexp.MustCompile(`^[a-zA-Z][\w-]*$`)

// assignWords picks a masked word for each new key or value of a call, except for those of the start lines.
func (r *maskedRun) assignWords(c engine.Choice) {
	calls := r.sys.Role(c.From).Calls
	spec := calls[slices.IndexFunc(calls, func(s engine.CallSpec) bool { return s.Name == c.Kind })]
	reserved := append(strings.Fields(strings.Join(r.sys.Config().Start, " ")), "nothing")
	for i, arg := range c.Args() {
		isNew := !slices.ContainsFunc(r.replaced, func(w vocabulary.OwnWord) bool { return w.Plain == arg })
		isWord := i < len(spec.Args) && isWordArg(spec.Args[i]) && plainWord.MatchString(arg)
		if isNew && isWord && !slices.Contains(reserved, arg) && len(r.replaced) < len(r.words) {
			r.replaced = append(r.replaced, vocabulary.OwnWord{Plain: arg, Own: r.words[len(r.replaced)]})
		}
	}
}

// drawRequest returns a call, a legal one if it can, and prefers those with a key or a value.
func (r *maskedRun) drawRequest(at *timeline.Point, rng *rand.Rand) string {
	var requests []string
	for _, n := range r.sys.Nodes() {
		for _, spec := range r.sys.Role(n.ID).Calls {
			request := "call " + string(n.ID) + " " + spec.Name
			for _, arg := range spec.Args {
				request += " " + r.drawArg(arg, rng)
			}
			requests = append(requests, request)
			if slices.ContainsFunc(spec.Args, isWordArg) {
				requests = append(requests, request, request)
			}
		}
	}
	rng.Shuffle(len(requests), func(i, j int) { requests[i], requests[j] = requests[j], requests[i] })
	isLegal := func(request string) bool {
		return at.State().Try(enginetest.Choice(r.t, request), new(engine.Step)) == nil
	}
	return requests[max(0, slices.IndexFunc(requests, isLegal))]
}

func (r *maskedRun) drawArg(arg engine.ArgSpec, rng *rand.Rand) string {
	switch {
	case arg.Optional:
		return ""
	case slices.Contains(nodeArgs, arg.Name):
		return pick(rng, r.sys.NodeNames()...)
	case slices.Contains(numberArgs, arg.Name):
		return strconv.Itoa(1 + rng.IntN(3))
	case arg.Name == "key":
		return r.words[0]
	}
	return pick(rng, r.words...)
}
