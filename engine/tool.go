package engine

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine/panel"
	"synod/internal/usertext"
)

// Tool is a calculator that a protocol offers, such as quorum arithmetic. It takes parameters and
// returns a document and data. The command line exposes each tool as a subcommand.
type Tool struct {
	Name string
	// Help consists of a one-line summary, a description and, after a line "Examples:", example
	// commands.
	Help   string
	Params []Param
	// Run computes the answer. The settings have already been validated against Params. It returns
	// a *ConfigError to blame a parameter; see ToolCall.Misfit.
	Run func(ToolCall) (ToolAnswer, error)
}

// ToolCall is the input of a [Tool].
type ToolCall struct {
	Config
	// Report takes the progress of a long calculation, from 0 to 1, and returns false if the tool
	// should stop. It is never nil. A tool that calls it from several goroutines must synchronize
	// the calls.
	Report func(done float64) bool
}

// ToolAnswer is the output of a [Tool].
type ToolAnswer struct {
	Doc  panel.Doc
	Data any // machine-readable result; must be encodable as JSON
	// Stopped means that Report returned false, so the answer is partial.
	Stopped bool
}

// Ask validates the settings against Params and runs the tool. report may be nil.
func (t *Tool) Ask(settings []Setting, report func(done float64) bool) (ToolAnswer, error) {
	settings = canonicalSettings(settings, t.Params)
	for i, s := range settings {
		p := t.Param(s.Name)
		if p == nil {
			return ToolAnswer{}, configErrorf("params", s.Name, "%s has no parameter '%s'; expected %s",
				t.Name, s.Name, usertext.Nearest(s.Name, paramNames(t.Params)))
		}
		if slices.ContainsFunc(settings[:i], func(o Setting) bool { return o.Name == s.Name }) {
			return ToolAnswer{}, configErrorf("params", s.Name, "it is given twice")
		}
		if err := p.validateValues(s.Values); err != nil {
			return ToolAnswer{}, &ConfigError{"params", s.Name, err}
		}
	}
	if report == nil {
		report = func(float64) bool { return true }
	}
	return t.Run(ToolCall{Config{Settings: settings, params: t.Params}, report})
}

// Param returns the parameter with the given name, or nil.
func (t *Tool) Param(name string) *Param {
	for i := range t.Params {
		if t.Params[i].Name == name {
			return &t.Params[i]
		}
	}
	return nil
}

// Topic splits Help into the summary, the description and the examples.
func (t *Tool) Topic() (short, text, examples string) {
	short, rest, _ := strings.Cut(t.Help, "\n")
	text, examples, _ = strings.Cut(rest, "\nExamples:\n")
	return short, strings.Trim(text, "\n"), strings.TrimRight(examples, "\n")
}

// Misfit returns a *ConfigError for an invalid parameter of a tool.
func (c ToolCall) Misfit(param, format string, args ...any) error {
	return &ConfigError{"params", param, fmt.Errorf(format, args...)}
}
