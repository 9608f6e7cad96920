package staleness

import (
	_ "embed"
	"math"
	"strconv"

	"synod/engine"
	"synod/engine/panel"
)

//go:embed help.txt
var helpText string

// maxReplicas limits N.
const maxReplicas = 100

// Tool returns the declaration of the command synod staleness.
func Tool() engine.Tool {
	return engine.Tool{Name: "staleness", Help: helpText, Run: runTool, Params: []engine.Param{
		{Name: "n", Help: "N: replicas per key", Kind: engine.Int, Default: "3", Min: 1, Max: maxReplicas},
		{Name: "r", Help: "R: replies that a read waits for", Kind: engine.Int, Default: "1", Min: 1, Max: maxReplicas},
		{Name: "w", Help: "W: acks that a write waits for", Kind: engine.Int, Default: "1", Min: 1, Max: maxReplicas},
		{Name: "latency", Help: "message latency: a name, a file, or an expression such as 'exp(0.5)'",
			Kind: engine.File, Default: "lnkd-disk", Choices: Names()},
		{Name: "t", Help: "times after the write to report, in ms, such as 1,10,100; default: where the result changes",
			Kind: engine.Words},
		{Name: "trials", Help: "number of trials", Kind: engine.Int, Default: "1000000", Min: 1, Max: 1e9},
		{Name: "seed", Help: "random seed; the same seed gives the same result", Kind: engine.Int, Default: "1", Max: math.MaxInt},
		{Name: "workers", Singular: "worker", Help: "number of parallel workers; 0: one per processor. It does not affect the result",
			Kind: engine.Int, Default: "0", Max: 1024},
	}}
}

func runTool(c engine.ToolCall) (engine.ToolAnswer, error) {
	t := Trial{N: c.Int("n"), R: c.Int("r"), W: c.Int("w"), Trials: c.Int("trials"), Seed: uint64(c.Int("seed")), Workers: c.Int("workers")}
	for _, param := range []string{"r", "w"} {
		if k := c.Int(param); k > t.N {
			return engine.ToolAnswer{}, c.Misfit(param, "%d is more than the %d replicas; expected 1 to %d", k, t.N, t.N)
		}
	}
	text, read, err := parseLatencyFlag(c)
	if err != nil {
		return engine.ToolAnswer{}, err
	}
	t.Legs = read.Legs
	times, err := parseTimesFlag(c)
	if err != nil {
		return engine.ToolAnswer{}, err
	}
	r := t.Run(c.Report)
	if r.Done == 0 {
		return engine.ToolAnswer{Doc: panel.Doc{}, Data: Report{}, Stopped: true}, nil
	}
	report := r.newReport(text, times)
	report.Times, report.ReadAs = read.Times, read.As
	return engine.ToolAnswer{Doc: report.Doc(), Data: report, Stopped: r.Done < t.Trials}, nil
}

// parseLatencyFlag parses --latency, an expression or a file, and returns its text for display.
func parseLatencyFlag(c engine.ToolCall) (text string, read Reading, err error) {
	words := c.Words("latency")
	if len(words) > 1 {
		if read, err = ReadFile(words[0], words[1]); err != nil {
			return "", read, c.Misfit("latency", "%w", err)
		}
		return words[0], read, nil
	}
	if read.Legs, err = Parse(words[0]); err != nil {
		return "", read, c.Misfit("latency", "%w", err)
	}
	text = Text(words[0])
	if text != words[0] {
		text = words[0] + ", " + text
	}
	return text, read, nil
}

// parseTimesFlag parses --t, the times after the write to report.
func parseTimesFlag(c engine.ToolCall) ([]float64, error) {
	var out []float64
	for _, w := range c.Words("t") {
		x, err := strconv.ParseFloat(w, 64)
		if err != nil || !(x >= 0 && x <= 1e9) {
			return nil, c.Misfit("t", "'%s' is not a time; expected a non-negative number of ms", w)
		}
		out = append(out, x)
	}
	return out, nil
}
