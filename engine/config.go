package engine

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine/variant"
	"synod/engine/vocabulary"
	"synod/internal/usertext"
	"synod/internal/usertext/settingname"
)

// ParamKind is the type of a parameter.
type ParamKind uint8

// The parameter types.
const (
	Int ParamKind = iota
	Bool
	Word  // a single word; one of Choices, if there are any
	Words // a list of words
	Float // a real number from Min to Max
	// File is one of Choices or arbitrary text. The command line also accepts a file name, and then
	// passes two values: the name and the contents.
	File
)

// Param declares a configuration parameter of a protocol or a tool.
type Param struct {
	Name     string
	Help     string
	Kind     ParamKind
	Default  string // in the syntax of a file header
	Min, Max int    // the inclusive range of an Int or Float
	Choices  []string
	// DefaultIn returns the default in a configuration, if other parameters can move it. Default is then the usual one.
	DefaultIn func(Config) string
	// Most is the value that allows the most behaviours, or "" if there is no such value. The model
	// checker reports that a search with any other value is incomplete.
	Most string
	// Ticks marks a duration that is measured by host clocks.
	Ticks bool
	// Singular is the noun for one of the nodes that it counts, as in the model checker's suggestion "with 1 server".
	Singular string
}

// Setting is the value of one parameter. A list parameter has several values.
type Setting struct {
	Name   string
	Values []string
}

// Network is the delivery semantics of messages in flight.
type Network uint8

// The network semantics.
const (
	// Bag is an unordered network. A message leaves it when it is delivered or dropped, and may be
	// duplicated.
	Bag Network = iota
	// SentSet is a lossy, duplicating network. Any message that was ever sent can be delivered any
	// number of times, which covers all loss, duplication and reordering.
	SentSet
	// Fifo is a network of FIFO links that neither lose nor duplicate messages, except that a crash
	// discards everything in flight to or from the host.
	Fifo

	// FifoBuffer is the number of messages that a FIFO link keeps while it is cut or its receiver is
	// down. Beyond that, the oldest may be dropped, so that a long run does not pile them up. A search
	// never drops them.
	FifoBuffer = 32
)

var networkWords = [...]string{"bag", "set", "fifo"}

func (n Network) String() string { return networkWords[n] }

// Config is one configuration of a protocol, as given by the header of a .synod file.
// Protocol.Build reads parameters and rule switches through its methods.
type Config struct {
	Settings []Setting
	Off      []string // IDs of the rules that are switched off
	Network  Network
	Menu     Menu
	Promised []string          // IDs of the properties that should hold; nil means all
	About    string            // ID of the property that the scenario is about
	Start    []string          // protocol-specific lines that describe the initial state
	Labels   string            // name of the label set to display; "" means Plain
	Names    []vocabulary.Name // display names of nodes and hosts
	Heard    []string          // recorded answers of external programs; see Keeper
	// PlayNames displays the nodes under the names of Protocol.Play if Names is empty. It is the choice of
	// a front end, and no part of a header, so files and recordings do not change with it.
	PlayNames bool
	// Mutations replace values that the protocol computes; see Protocol.Mutable.
	Mutations []variant.Mutation
	// Edition selects the corrections that are in force. It is not a setting: only a stored run has an earlier one.
	Edition variant.Edition
	// AssumedIn is the state in which the lines of Start are assumed, or nil if they describe the initial state.
	AssumedIn *World
	params    []Param
	rules     []Rule
	lookups   *lookupChecker // validates the lookups of Build; may be nil
}

// Int returns the value of an Int parameter.
func (c Config) Int(name string) int {
	c.lookups.checkParam(name, Int)
	n, _ := strconv.Atoi(c.Word(name))
	return n
}

// Float returns the value of a Float or Int parameter.
func (c Config) Float(name string) float64 {
	c.lookups.checkParam(name, Float, Int)
	x, _ := strconv.ParseFloat(c.Word(name), 64)
	return x
}

// Given reports whether a parameter is set explicitly.
func (c Config) Given(name string) bool {
	c.lookups.checkParam(name)
	return slices.ContainsFunc(c.Settings, func(s Setting) bool { return s.Name == name })
}

// Bool returns the value of a Bool parameter.
func (c Config) Bool(name string) bool {
	c.lookups.checkParam(name, Bool)
	return c.Word(name) == "true"
}

// Word returns the first value of a parameter, or "" if it has none.
func (c Config) Word(name string) string {
	if v := c.Words(name); len(v) > 0 {
		return v[0]
	}
	return ""
}

// Words returns all values of a parameter, or its default. If Build asks for a parameter that the
// protocol does not declare, [New] returns an error.
func (c Config) Words(name string) []string {
	c.lookups.checkParam(name)
	for _, s := range c.Settings {
		if s.Name == name {
			return s.Values
		}
	}
	for _, p := range c.params {
		switch {
		case p.Name != name:
		case p.DefaultIn != nil:
			return strings.Fields(p.DefaultIn(c))
		default:
			return strings.Fields(p.Default)
		}
	}
	return nil
}

// On reports whether a rule is in force, that is, not switched off.
func (c Config) On(rule string) bool {
	c.lookups.checkRule(rule)
	return !slices.Contains(c.Off, rule)
}

// Corrections returns the corrected rules that are in force in the configuration's edition.
func (c Config) Corrections() (inForce variant.Corrections) {
	for i := range c.rules {
		if rule := &c.rules[i]; !c.Edition.Has(rule.Corrected) {
			inForce.Missing = append(inForce.Missing, rule.ID)
		}
	}
	return inForce
}

// ConfigError is an invalid configuration. Key and Item locate the problem in the header of a file.
type ConfigError struct {
	Key  string // the header key, such as params, off, mutate, menu.calls, properties, about, start or labels
	Item string // the parameter, rule, property or line; "" means the key as a whole
	Err  error
}

func (e *ConfigError) Error() string { return e.Err.Error() }

func (e *ConfigError) Unwrap() error { return e.Err }

// configErrorf returns a *ConfigError for an item of a header key.
func configErrorf(key, item, format string, args ...any) error {
	return &ConfigError{key, item, fmt.Errorf(format, args...)}
}

// canonicalSettings returns a copy of the settings with names and choices in the case in which the
// parameters declare them, with yes, no, on and off as true and false, and with a list that is
// written as one text split into its words.
func canonicalSettings(settings []Setting, params []Param) []Setting {
	settings = slices.Clone(settings)
	for i := range settings {
		s := &settings[i]
		j := slices.IndexFunc(params, func(p Param) bool { return p.Name == s.Name })
		if j < 0 {
			j = slices.IndexFunc(params, func(p Param) bool { return strings.EqualFold(p.Name, s.Name) })
		}
		if j < 0 {
			continue
		}
		s.Name, s.Values = params[j].Name, slices.Clone(s.Values)
		if params[j].Kind == Words && len(s.Values) == 1 && strings.Contains(strings.TrimSpace(s.Values[0]), " ") {
			s.Values = strings.Fields(s.Values[0])
		}
		for k, v := range s.Values {
			s.Values[k] = params[j].canonicalValue(v)
		}
	}
	return settings
}

func (p Param) canonicalValue(v string) string {
	switch lower := strings.ToLower(v); {
	case p.Kind == File || slices.Contains(p.Choices, v):
	case p.Kind == Bool && slices.Contains([]string{"true", "yes", "on"}, lower):
		return "true"
	case p.Kind == Bool && slices.Contains([]string{"false", "no", "off"}, lower):
		return "false"
	default:
		if i := slices.IndexFunc(p.Choices, func(c string) bool { return strings.EqualFold(c, v) }); i >= 0 {
			return p.Choices[i]
		}
	}
	return v
}

// adviseOnUnknown says what to write in place of a setting that names no parameter.
func (p *Protocol) adviseOnUnknown(s Setting) string {
	names := paramNames(p.Params)
	isMisspelt := slices.Contains(names, strings.ReplaceAll(s.Name, "_", "-"))
	if advice, ok := settingname.Find(p.Name, s.Name, strings.Join(s.Values, ",")); ok && !isMisspelt {
		return advice.Text
	}
	return "expected " + usertext.Nearest(s.Name, names)
}

// validate checks the settings and switched-off rules against the protocol's declaration.
func (c Config) validate(p *Protocol) error {
	for i, s := range c.Settings {
		j := slices.IndexFunc(p.Params, func(q Param) bool { return q.Name == s.Name })
		if j < 0 {
			return configErrorf("params", s.Name, "protocol %s has no parameter '%s'; %s", p.Name, s.Name, p.adviseOnUnknown(s))
		}
		if slices.ContainsFunc(c.Settings[:i], func(o Setting) bool { return o.Name == s.Name }) {
			return configErrorf("params", s.Name, "parameter '%s' is given twice", s.Name)
		}
		if err := p.Params[j].validateValues(s.Values); err != nil {
			return configErrorf("params", s.Name, "parameter '%s': %w", s.Name, err)
		}
	}
	for _, id := range c.Off {
		if r := p.Rule(id); r == nil || !r.Switch {
			return configErrorf("off", id, "protocol %s has no rule '%s' that can be switched off; expected %s",
				p.Name, id, usertext.Nearest(id, p.Switches()))
		}
	}
	if len(c.Mutations) > 0 && len(p.Mutable) == 0 {
		return configErrorf("mutate", "", "protocol %s has no values that can be mutated; switch one of its rules off with 'off:' instead",
			p.Name)
	}
	return nil
}

func (p Param) validateValues(values []string) error {
	switch {
	case p.Kind == File:
		return nil
	case p.Kind != Words && len(values) != 1:
		return fmt.Errorf("there are %d values; expected one", len(values))
	}
	for _, v := range values {
		switch n, err := strconv.Atoi(v); {
		case p.Kind == Int && (err != nil || n < p.Min || n > p.Max):
			return fmt.Errorf("'%s' is not a number from %d to %d", v, p.Min, p.Max)
		case p.Kind == Float && !p.isFloatInRange(v):
			return fmt.Errorf("'%s' is not a valid number; expected one from %d to %d, such as 0.5", v, p.Min, p.Max)
		case p.Kind == Bool && v != "true" && v != "false":
			return fmt.Errorf("'%s' is not a boolean; expected true or false", v)
		case len(p.Choices) > 0 && !slices.Contains(p.Choices, v):
			return fmt.Errorf("unknown value '%s'; expected %s", v, usertext.Nearest(v, p.Choices))
		case !usertext.IsWord(v):
			return fmt.Errorf("'%s' is not %s", v, wordSyntax)
		}
	}
	return nil
}

// isFloatInRange reports whether v is a number from p.Min to p.Max.
func (p Param) isFloatInRange(v string) bool {
	x, err := strconv.ParseFloat(v, 64)
	return err == nil && x >= float64(p.Min) && x <= float64(p.Max)
}

func paramNames(params []Param) []string {
	var names []string
	for _, q := range params {
		names = append(names, q.Name)
	}
	return names
}

// Switches returns the IDs of the rules that can be switched off.
func (p *Protocol) Switches() []string {
	var ids []string
	for _, r := range p.Rules {
		if r.Switch {
			ids = append(ids, r.ID)
		}
	}
	return ids
}
