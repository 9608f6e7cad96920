package playbook

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"synod/engine"
	"synod/engine/vocabulary"
)

// System is a real system that runs as a cluster: a protocol with the system's defaults and labels.
type System struct {
	Name     string // on the command line, and that of its label set
	Title    string
	About    string // what its clients do, in half a line
	Protocol string
	// With has the overrides that the system does not prescribe, such as the number of clients.
	With       string
	Defaults   []Default
	Properties []string // those that it promises, the main one first; nil means those of the protocol's free play
	Sequel     Sequel   // where it uses majorities, if its cluster shows none
}

// Default is a default of a real system, with the overrides that model it.
type Default struct{ With, Text, Source string }

// Systems returns the real systems, in the order of the start screen.
var Systems = sync.OnceValue(func() (systems []System) {
	decode("systems", &systems)
	return systems
})

// FindSystem returns the real system with the given name, or nil.
func FindSystem(name string) *System {
	if i := slices.IndexFunc(Systems(), func(s System) bool { return s.Name == name }); i >= 0 {
		return &Systems()[i]
	}
	return nil
}

// Overrides returns how the system differs from its protocol's free play, in the notation of Script.Under.
func (s *System) Overrides() string {
	words := []string{s.With}
	for _, d := range s.Defaults {
		words = append(words, d.With)
	}
	return strings.Join(words, " ")
}

// SystemOf returns the real system whose labels and protocol a cluster uses, or nil.
func SystemOf(sys *engine.System) *System {
	if s := FindSystem(sys.Labels()); s != nil && s.Protocol == sys.Protocol().Name {
		return s
	}
	return nil
}

// HasOwnSetup reports whether a configuration has the settings in With, on which About relies.
func (s *System) HasOwnSetup(cfg engine.Config) bool {
	return Default{With: s.With}.findDepartures(cfg) == nil
}

// HasDefaultRules reports whether a cluster is a real system, and has only those rules off that the system has.
func HasDefaultRules(sys *engine.System) bool {
	isDeparture := func(rule string) bool { return !IsOffByDefault(sys, rule) }
	return SystemOf(sys) != nil && !slices.ContainsFunc(sys.Config().Off, isDeparture)
}

// IsOffByDefault reports whether a cluster is a real system that has a rule off unless it is configured otherwise.
func IsOffByDefault(sys *engine.System, rule string) bool {
	s := SystemOf(sys)
	return s != nil && slices.Contains(strings.Fields(s.Overrides()), "-"+rule)
}

// CompareWithDefaults returns the defaults of the real system whose labels a cluster uses, starting with those
// that the cluster departs from. It returns nil if no such system runs as a cluster.
func CompareWithDefaults(sys *engine.System) []vocabulary.Difference {
	s := SystemOf(sys)
	if s == nil {
		return nil
	}

	var departures, kept []vocabulary.Difference
	for _, d := range s.Defaults {
		d.With = scaleMajorities(d.With, sys)
		if actual := d.findDepartures(sys.Config()); actual != nil {
			text := fmt.Sprintf("This run departs from a default, with %s. %s", strings.Join(actual, " and "), d.Text)
			departures = append(departures, vocabulary.Difference{Text: text, Source: d.Source})
		} else {
			kept = append(kept, vocabulary.Difference{Text: "A default that this run keeps: " + d.Text, Source: d.Source})
		}
	}
	return append(departures, kept...)
}

// findDepartures returns the settings of a configuration that differ from the default.
func (d Default) findDepartures(cfg engine.Config) (actual []string) {
	for word := range strings.FieldsSeq(d.With) {
		name, value, isParam := strings.Cut(word, "=")
		switch {
		case isParam && cfg.Word(name) != value:
			actual = append(actual, name+": "+cfg.Word(name))
		case word[0] == '-' && cfg.On(word[1:]):
			actual = append(actual, "the rule "+word[1:]+" on")
		case word[0] == '+' && !cfg.On(word[1:]):
			actual = append(actual, "the rule "+word[1:]+" off")
		}
	}
	return actual
}
