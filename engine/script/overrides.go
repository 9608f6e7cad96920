package script

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/variant"
	"synod/engine/vocabulary"
	"synod/internal/usertext"
)

// OverridesInTitle separates a title from the overrides that Script.Under has applied. It is part of
// the file format: a recording is resumed with the overrides that its title names.
const OverridesInTitle = ", with "

// Changed returns the configuration of sys with overrides applied. The overrides are separated by
// spaces: NAME=VALUE or NAME=VALUE,VALUE sets a parameter, -RULE and +RULE switch a rule off and
// on, network=WORD selects the network, +SITE.VALUE removes a mutation and mutate=none all of them.
// nodes=Sx,Sy and clients=Ann,Bob also name what they count. The calls and the names of a node that
// no longer exists are removed. The result is for a new run, so it has every correction.
func Changed(sys *engine.System, overrides string) (engine.Config, error) {
	cfg, p := sys.Config(), sys.Protocol()
	cfg.Edition = variant.Edition{}
	var givenNames []vocabulary.Name
	for _, word := range joinListValues(p, splitOverrides(overrides)) {
		name, value, isParam := strings.Cut(word, "=")
		isNamed := func(m variant.Mutation) bool { return m.Name == word[1:] }
		var err error
		switch {
		case name == "network" && isParam:
			cfg.Network, err = ParseNetwork(value)
		case name == "mutate" && isParam:
			cfg.Mutations, err = nil, checkMutateOverride(cfg, value)
		case listsNames(p, name, value):
			var names []vocabulary.Name
			names, err = nameNodes(p, name, strings.Split(value, ","))
			givenNames = withNames(givenNames, names)
			cfg.Settings = withSetting(cfg.Settings, name, []string{strconv.Itoa(len(names))})
		case isParam && value != "":
			cfg.Settings = withSetting(cfg.Settings, name, strings.Split(value, ","))
		case word[0] == '+' && slices.ContainsFunc(cfg.Mutations, isNamed):
			cfg.Mutations = slices.DeleteFunc(slices.Clone(cfg.Mutations), isNamed)
		case (word[0] == '-' && cfg.On(word[1:])) || (word[0] == '+' && !cfg.On(word[1:])):
			cfg = Flipped(cfg, word[1:])
		case word[0] == '-' || word[0] == '+':
			err = redundantSwitchError(p, word)
		default:
			err = fmt.Errorf("'%s' is not a change; expected NAME=VALUE, -RULE to switch a rule off, or +RULE to switch it on", word)
		}
		if err != nil {
			return cfg, err
		}
	}

	cfg.Names = fitNames(sys, cfg, givenNames)
	cfg.Menu = withoutInvalidCalls(p, cfg, cfg.Menu)
	return cfg, nil
}

// joinListValues appends plain words to the override before them, if that sets a list, as in
// "quorum1=weights 2 1 1 need 3" or "nodes=Sx, Sy".
func joinListValues(p *engine.Protocol, words []string) (overrides []string) {
	inList := false
	for _, word := range words {
		name, _, isParam := strings.Cut(word, "=")
		if inList && !isParam && word[0] != '+' && word[0] != '-' {
			last := &overrides[len(overrides)-1]
			*last = strings.TrimSuffix(*last, ",") + "," + word
			continue
		}
		isList := func(param engine.Param) bool {
			return param.Kind == engine.Words && strings.EqualFold(param.Name, name)
		}
		inList = isParam && (slices.ContainsFunc(p.Params, isList) || strings.HasSuffix(word, ","))
		overrides = append(overrides, word)
	}
	return overrides
}

// checkMutateOverride returns an error unless mutate=value removes mutations from cfg.
func checkMutateOverride(cfg engine.Config, value string) error {
	switch {
	case value != "none":
		return fmt.Errorf("'mutate=%s' is not a change; expected mutate=none, or lines below 'mutate:' in the file's header",
			abbreviate(value))
	case len(cfg.Mutations) == 0:
		return errors.New("there are no mutations for mutate=none to remove")
	}
	return nil
}

// withoutInvalidCalls returns m without the calls that are not valid under cfg.
func withoutInvalidCalls(p *engine.Protocol, cfg engine.Config, m engine.Menu) engine.Menu {
	cfg.Menu = m
	return withoutRefused(p, cfg, func(e *engine.ConfigError) bool { return e.Key == "menu.calls" }).Menu
}

// withoutRefused returns cfg without the items that p refuses, up to the first that isOptional rejects.
func withoutRefused(p *engine.Protocol, cfg engine.Config, isOptional func(*engine.ConfigError) bool) engine.Config {
	for {
		_, err := engine.New(p, cfg)
		if e, ok := errors.AsType[*engine.ConfigError](err); !ok || !isOptional(e) {
			return cfg
		}
		fewer, removed := withoutOffendingItem(cfg, p, err)
		if !removed {
			return cfg
		}
		cfg = fewer
	}
}

// Flipped returns cfg with one rule toggled.
func Flipped(cfg engine.Config, rule string) engine.Config {
	if cfg.On(rule) {
		cfg.Off = append(slices.Clone(cfg.Off), rule)
		return cfg
	}
	cfg.Off = slices.DeleteFunc(slices.Clone(cfg.Off), func(id string) bool { return id == rule })
	return cfg
}

// redundantSwitchError returns the error for a +RULE or -RULE that changes nothing or names no
// switchable rule.
func redundantSwitchError(p *engine.Protocol, word string) error {
	if r := p.Rule(word[1:]); r != nil && r.Switch {
		return fmt.Errorf("%s is already %s", r.ID, map[byte]string{'-': "off", '+': "on"}[word[0]])
	}
	return fmt.Errorf("there is no rule '%s' that can be switched; expected %s", word[1:], usertext.Nearest(word[1:], p.Switches()))
}

// withSetting returns a copy of settings in which a parameter has the given values.
func withSetting(settings []engine.Setting, name string, values []string) []engine.Setting {
	out := slices.Clone(settings)
	for i := range out {
		if strings.EqualFold(out[i].Name, name) {
			out[i].Values = values
			return out
		}
	}
	return append(out, engine.Setting{Name: name, Values: values})
}

// Bounded returns the menu m with overrides applied. Each is KEY=VALUE for a key of the menu or a
// limit of the protocol, such as crashes=1 or fire=false. calls=none removes all calls, and
// calls=menu sets them to offered.
func Bounded(m engine.Menu, offered []engine.Choice, bounds []string) (engine.Menu, error) {
	for _, word := range bounds {
		name, value, _ := strings.Cut(word, "=")
		n, err := strconv.Atoi(value)
		switch count := menuBudgetField(&m, name); {
		case count != nil && value == "any":
			*count = engine.Any
		case menuSwitchField(&m, name) != nil && (value == "true" || value == "false"):
			*menuSwitchField(&m, name) = value == "false"
		case name == "calls" && value == "none":
			m.Calls = nil
		case name == "calls" && value == "menu":
			m.Calls = offered
		case name == "losses" && value != "":
			m.Losses = strings.Split(value, ",")
		case n > maxBound:
			return m, fmt.Errorf("'%s' is too large; expected at most %d", abbreviate(word), maxBound)
		case err != nil || n < 0:
			return m, fmt.Errorf("'%s' is not a bound; expected one such as crashes=1, fire=false or calls=none", abbreviate(word))
		case name == "leap":
			m.Leap = n
		case count != nil:
			*count = n
		default:
			m.Bounds = slices.DeleteFunc(slices.Clone(m.Bounds), func(b engine.Bound) bool { return b.Limit == name })
			m.Bounds = append(m.Bounds, engine.Bound{Limit: name, N: n})
		}
	}
	return m, nil
}

// isMenuOverride reports whether word overrides the menu and not the protocol's configuration. A
// parameter may be named like a switch or a limit, such as repair or epochs, so the value decides.
func isMenuOverride(p *engine.Protocol, word string) bool {
	name, value, assigns := strings.Cut(word, "=")
	if slices.Contains(menuSwitches, name) {
		return value == "true" || value == "false"
	}
	isChoice := func(param engine.Param) bool { return param.Name == name && slices.Contains(param.Choices, value) }
	if slices.ContainsFunc(p.Params, isChoice) {
		return false
	}
	limit := func(l engine.Limit) bool { return l.Name == name }
	return assigns && (slices.Contains(menuKeys, name) || slices.ContainsFunc(p.Limits, limit))
}

// isSwitchSatisfied reports whether a +RULE or -RULE already holds in sys. A file may be played
// with other rules than its claims were written for.
func isSwitchSatisfied(sys *engine.System, word string) bool {
	r := sys.Protocol().Rule(word[1:])
	return r != nil && r.Switch && ((word[0] == '+' && sys.Config().On(r.ID)) || (word[0] == '-' && !sys.Config().On(r.ID)))
}

// Under returns a copy of the script with overrides applied, written as in claims: NAME=VALUE,
// -RULE, +RULE, network=WORD, and menu overrides such as crashes=1. Menu overrides are applied to
// the script's menu and also returned, for callers that build another menu. The entries are
// unchanged; a step that is no longer possible fails when it is played.
func (s *Script) Under(overrides string, protocols Registry) (other *Script, bounds []string, err error) {
	if _, err := s.World(protocols); err != nil {
		return nil, nil, err
	}
	plain := &Script{Head: s.Head} // without the faults that its entries unlock
	plain.Head.Lesson = Lesson{}
	w, err := plain.World(protocols)
	if err != nil {
		return nil, nil, err
	}
	fields := splitOverrides(overrides)
	head, bounds, err := plain.overrideHeader(fields, w.System())
	if err != nil {
		return nil, nil, err
	}
	out := *s
	if head != nil {
		if _, err := head.World(protocols); err != nil {
			return nil, nil, errors.New(errorText(err))
		}
		out.Head.Config, out.Head.Check, out.Notice = head.Head.Config, head.Head.Check, ""
	}
	m := &out.Head.Config.Menu
	if *m, err = Bounded(*m, m.Calls, bounds); err != nil {
		return nil, nil, err
	}
	out.overrides = strings.Join(fields, " ")
	if out.overrides != "" {
		out.Head.Encoding = 0 // the recorded fingerprints no longer apply
		out.Head.Title = strings.TrimPrefix(out.Head.Title+OverridesInTitle+out.overrides, ", ")
	}
	return &out, bounds, nil
}

var (
	// commaBeforeSetting matches a comma between two settings, as opposed to one between values.
	commaBeforeSetting = regexp.MustCompile(`[,;]\s*([\w-]+=)`)
	spacedEquals       = regexp.MustCompile(`\s+=\s*`)
	quotedSetting      = regexp.MustCompile(`=(?:'([^']+)'|"([^"]+)")`)
)

// splitOverrides returns the words of a text such as "N = 5, R=3 -RULE".
func splitOverrides(overrides string) []string {
	overrides = spacedEquals.ReplaceAllString(usertext.Plain(overrides), "=")
	overrides = quotedSetting.ReplaceAllString(overrides, "=$1$2")
	return strings.Fields(commaBeforeSetting.ReplaceAllString(overrides, " $1"))
}

// Changed reports whether the script has overrides of its file's configuration; see Under.
func (s *Script) Changed() bool { return s.overrides != "" }

// Otherwise returns the file's initial state under the rules and parameters that c overrides, or
// nil if it overrides none. bounds holds c's overrides of the menu, for Bounded.
func (s *Script) Otherwise(c *Claim, sys *engine.System, protocols Registry) (start *engine.World, bounds []string, err error) {
	other, bounds, err := s.overrideHeader(c.With, sys)
	if other == nil || err != nil {
		return nil, bounds, err
	}
	start, err = other.World(protocols)
	return start, bounds, err
}

// overrideHeader returns a script with only the header, under the overrides of rules and parameters
// in words, or nil if there are none. It returns the overrides of the menu separately.
func (s *Script) overrideHeader(words []string, sys *engine.System) (other *Script, bounds []string, err error) {
	var config []string
	for _, word := range words {
		switch {
		case isMenuOverride(sys.Protocol(), word):
			bounds = append(bounds, word)
		case !isSwitchSatisfied(sys, word):
			config = append(config, word)
		}
	}
	if _, err := Bounded(engine.Menu{}, nil, bounds); err != nil || len(config) == 0 {
		return nil, bounds, err
	}
	other = &Script{Head: s.Head}
	other.Head.Lesson = Lesson{} // its goal may name nodes that no longer exist
	if other.Head.Config, err = Changed(sys, strings.Join(config, " ")); err != nil {
		return nil, nil, err
	}
	if check := s.Head.Check; check != nil {
		m := withoutInvalidCalls(sys.Protocol(), other.Head.Config, *check)
		other.Head.Check = &m
	}
	return other, bounds, nil
}
