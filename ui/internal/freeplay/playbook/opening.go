package playbook

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
)

// Opening is a setting with which the automatic clients of a new cluster show something once. It changes no rule.
// A setting that changes what nodes do belongs in Protocol.Play, or in a System.
type Opening struct {
	Param, Value string
	When         string // an expression over the parameters, as in a Consequence
}

// Sets reports whether the opening, which may be nil, sets the parameter of s.
func (o *Opening) Sets(s engine.Setting) bool { return o != nil && s.Name == o.Param }

// WithOpening returns a copy of a cluster's script, which has no steps, with the opening that suits it. It returns the
// script itself if there is none, or if the script sets that parameter itself.
func WithOpening(cluster *script.Script, protocols script.Registry) *script.Script {
	w, err := cluster.World(protocols)
	if err != nil { // opening the script reports it
		return cluster
	}

	sys := w.System()
	opening := Of(sys.Protocol().Name).Opening
	if opening == nil || sys.Config().Given(opening.Param) || evaluate(opening.When, sys) != true {
		return cluster
	}

	opened := *cluster
	config := &opened.Head.Config
	config.Settings = append(slices.Clip(config.Settings), engine.Setting{Name: opening.Param, Values: []string{opening.Value}})
	return &opened
}

// WithoutOpening returns a protocol's settings without its opening.
func WithoutOpening(protocol string, settings []engine.Setting) []engine.Setting {
	others := slices.DeleteFunc(slices.Clone(settings), Of(protocol).Opening.Sets)
	if len(others) == 0 {
		return nil
	}
	return others
}

// CutOpening returns overrides, in the notation of Script.Under, without the opening of a protocol. It reports whether
// they had it.
func CutOpening(protocol, overrides string) (others string, found bool) {
	opening, words := Of(protocol).Opening, strings.Fields(overrides)
	if opening == nil {
		return overrides, false
	}

	i := slices.Index(words, opening.Param+"="+opening.Value)
	if i < 0 {
		return overrides, false
	}
	return strings.Join(slices.Delete(words, i, i+1), " "), true
}
