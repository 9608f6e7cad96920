package cli

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/panel"
)

// echoTool has a parameter of each kind.
var echoTool = engine.Tool{
	Name: "toy", Help: "echo\n\nSays what it is told.\n\nExamples:\n  synod toy --n 3\n",
	Params: []engine.Param{
		{Name: "n", Help: "a number", Kind: engine.Int, Default: "1", Max: 9},
		{Name: "share", Help: "a share", Kind: engine.Float, Default: "0.5", Max: 1},
		{Name: "colour", Help: "a colour", Kind: engine.Word, Default: "red", Choices: []string{"red", "blue"}},
		{Name: "list", Help: "words", Kind: engine.Words},
		{Name: "loud", Help: "loud", Kind: engine.Bool, Default: "false"},
		{Name: "from", Help: "a source", Kind: engine.File, Default: "here", Choices: []string{"here"}},
	},
	Run: func(c engine.ToolCall) (engine.ToolAnswer, error) {
		said := fmt.Sprintf("%v %v %v %v %v %v", c.Int("n"), c.Float("share"), c.Word("colour"),
			c.Words("list"), c.Bool("loud"), c.Words("from"))
		return engine.ToolAnswer{Doc: panel.Doc{panel.Text{{Text: said}}}, Data: said}, nil
	},
}

// A tool's declaration alone defines its command and flags.
func TestToolBecomesCommand(t *testing.T) {
	for line, want := range map[string]string{
		"":                        "1 0.5 red [] false [here]",
		"--n 3 --share 1 --loud":  "3 1 red [] true [here]",
		"-n 3 --colour blue":      "3 0.5 blue [] false [here]",
		"--list a,b --loud=false": "1 0.5 red [a b] false [here]",
		"--from -":                "1 0.5 red [] false [- piped]",
		"--from nowhere":          "1 0.5 red [] false [nowhere]",
		"--json":                  `"result": "1 0.5 red [] false [here]"`,
		"--n 10":                  "--n: '10' is not a number from 0 to 9",
		"--share x":               "--share: 'x' is not a valid number",
		"--colour blau":           "--colour: unknown value 'blau'; expected 'blue'?",
		"--list ,":                "--list is empty",
		"--loud=maybe":            "--loud: 'maybe' is not a boolean; expected true or false",
		"--from .":                "cannot read '.'",
		"--colur red":             "unknown flag: --colur; expected '--colour'?",
		"extra":                   "usage: toy [flags]",
	} {
		var out bytes.Buffer
		a := &app{in: strings.NewReader("piped"), out: &out, errs: &out}
		cmd := a.toolCommand(&echoTool)
		cmd.SilenceErrors, cmd.SilenceUsage = true, true
		cmd.SetFlagErrorFunc(flagError)
		cmd.SetArgs(strings.Fields(line))
		err := cmd.Execute()
		got := out.String()
		if err != nil {
			got = err.Error()
			if bad := (usageError{}); !errors.As(err, &bad) {
				t.Errorf("%q: %v is not a usage error", line, err)
			}
		}
		if !strings.Contains(got, want) {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}
}
