package arithmetic

import (
	_ "embed"
	"math"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/panel"
	"synod/quorum/sets"
)

//go:embed help.txt
var helpText string

// nodePrefix starts the name of each node.
const nodePrefix = "A"

// Tool returns the declaration of the command synod quorum.
func Tool() engine.Tool {
	return engine.Tool{Name: "quorum", Help: helpText, Run: runTool, Params: []engine.Param{
		{Name: "n", Help: "number of nodes; default: 3, or as many as --weights, --grid or --sets has",
			Kind: engine.Int, Min: 1, Max: sets.Max},
		{Name: "r", Help: "read quorums: a number of nodes or votes, majority, or with --grid a shape such as rows", Kind: engine.Words},
		{Name: "w", Help: "write quorums, in the same notation; both default to majority", Kind: engine.Words},
		{Name: "weights", Help: "the votes of each node, such as 2,1,1", Kind: engine.Words},
		{Name: "grid", Help: "nodes in a grid of ROWSxCOLUMNS, such as 3x3. The shapes for --r and --w are " +
			strings.Join(sets.GridForms(), ", ") + "; the defaults are cover-columns and column-and-cover", Kind: engine.Word},
		{Name: "sets", Help: "explicit quorums, such as A1+A2,A2+A3,A1+A3; write quorums follow a /", Kind: engine.Words},
		{Name: "p", Help: "probability that a node is down; default: 0.001, 0.01 and 0.1", Kind: engine.Float, Max: 1},
		{Name: "reads", Help: "fraction of operations that are reads", Kind: engine.Float, Default: "0.5", Max: 1},
		{Name: "read-capacity", Help: "reads per second that a node can serve: one number, or one per node", Kind: engine.Words},
		{Name: "write-capacity", Help: "the same for writes", Kind: engine.Words},
		{Name: "versions", Help: "how many versions a read may miss; default: a few common values", Kind: engine.Int, Min: 1, Max: 1000},
		{Name: "writes-between", Help: "number of writes of a key between two reads by a client",
			Kind: engine.Float, Default: "1", Max: 1000},
		{Name: "partition", Help: "the sides of a partition, such as A1+A2,A3; a node that is not listed is down", Kind: engine.Words},
		{Name: "paxos", Help: "use Paxos terms: reads are Phase 1, writes are Phase 2", Kind: engine.Bool, Default: "false"},
		{Name: "example", Help: "an example or exercise from the literature, with its answer; other flags modify it",
			Kind: engine.Word, Choices: exampleNames()},
	}}
}

func runTool(c engine.ToolCall) (engine.ToolAnswer, error) {
	example := findExample(c.Word("example"))
	c.Settings = append(slices.Clone(c.Settings), example.defaultSettings(c.Config)...)
	q, err := parseQuestion(c)
	if err != nil {
		return engine.ToolAnswer{}, err
	}
	r, err := q.Answer()
	if err != nil || example.ID == "" {
		return engine.ToolAnswer{Doc: r.Doc(), Data: r}, err
	}
	return engine.ToolAnswer{Doc: example.render(r), Data: r}, nil
}

// parseQuestion builds a Question from the flags.
func parseQuestion(c engine.ToolCall) (Question, error) {
	q := Question{P: -1, Versions: c.Int("versions"), WritesBetween: c.Float("writes-between"), Phases: c.Bool("paxos")}
	q.Workload.Reads = c.Float("reads")
	if c.Given("p") {
		q.P = c.Float("p")
	}
	var err error
	if q.Reads, q.Writes, err = parseQuorums(c); err != nil {
		return q, err
	}
	n := q.Reads.Nodes()
	if q.ReadCapacity, err = parseCapacities(c, "read-capacity", n); err != nil {
		return q, err
	}
	if q.WriteCapacity, err = parseCapacities(c, "write-capacity", n); err != nil {
		return q, err
	}
	q.Sides, err = parsePartition(c, n)
	return q, err
}

// parseCapacities parses one capacity for all nodes or one per node. It returns nil if the flag is
// absent.
func parseCapacities(c engine.ToolCall, param string, n int) ([]float64, error) {
	words := c.Words(param)
	if len(words) == 0 {
		return nil, nil
	}
	if len(words) == 1 {
		words = slices.Repeat(words, n)
	}
	if len(words) != n {
		return nil, c.Misfit(param, "there are %d numbers for %d nodes; expected one, or %d", len(words), n, n)
	}
	out := make([]float64, n)
	for i, w := range words {
		x, err := strconv.ParseFloat(w, 64)
		if err != nil || !(x >= 1e-9) || math.IsInf(x, 0) || x > 1e9 {
			return nil, c.Misfit(param, "'%s' is not a capacity; expected a number above 0, such as 1000", w)
		}
		out[i] = x
	}
	return out, nil
}

// parsePartition parses --partition into disjoint sets of nodes.
func parsePartition(c engine.ToolCall, n int) ([]sets.Set, error) {
	var out []sets.Set
	var all sets.Set
	for _, w := range c.Words("partition") {
		s, err := sets.ParseSet(w, n, nodePrefix)
		if err != nil {
			return nil, c.Misfit("partition", "%w", err)
		}
		if twice := s & all; twice != 0 {
			return nil, c.Misfit("partition", "%s%d is on two sides", nodePrefix, twice.Members()[0]+1)
		}
		all |= s
		out = append(out, s)
	}
	return out, nil
}

//go:embed examples.txt
var examplesText string

// example is a worked example from examples.txt, which reuses the format of rule catalogues: Phase
// holds the settings, Did the question and Why the answer.
type example engine.Rule

var examples = engine.MustRules(examplesText)

func exampleNames() []string {
	var names []string
	for _, e := range examples {
		names = append(names, e.ID)
	}
	return names
}

// findExample returns the named example, or the zero value.
func findExample(name string) example { return example(examples.Find(name)) }

// defaultSettings returns the example's settings that the caller has not overridden.
func (e example) defaultSettings(given engine.Config) []engine.Setting {
	var out []engine.Setting
	for field := range strings.FieldsSeq(e.Phase) {
		name, value, _ := strings.Cut(field, "=")
		if !given.Given(name) {
			out = append(out, engine.Setting{Name: name, Values: strings.Split(value, ",")})
		}
	}
	return out
}

// render returns the example's question, a summary of r, and the answer.
func (e example) render(r Report) panel.Doc {
	doc := panel.Doc{panel.Text{{Text: e.Name + " (" + e.Source + ")", Bold: true}}, panel.Text{{Text: e.Did}}}
	return append(append(doc, r.summaryDoc()...), panel.Text{{Text: e.Why}})
}
