package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"synod/engine"
	"synod/engine/vocabulary"
)

// listsNames reports whether an override has words in place of a number of nodes or clients.
func listsNames(p *engine.Protocol, param, value string) bool {
	isCount := func(q engine.Param) bool {
		return (q.Name == "nodes" || q.Name == "clients") && strings.EqualFold(q.Name, param)
	}
	return !p.Outside && slices.ContainsFunc(p.Params, isCount) && strings.IndexFunc(value, unicode.IsLetter) == 0
}

// nameNodes gives the words, in order, to the nodes that a parameter counts. It refuses a single word, which is more
// likely a mistake such as nodes=three.
func nameNodes(p *engine.Protocol, param string, words []string) (names []vocabulary.Name, err error) {
	if len(words) == 1 {
		return nil, fmt.Errorf("%s is '%s'; expected a number, or several names with commas between them", param, abbreviate(words[0]))
	}
	w, err := engine.New(p, engine.Config{Settings: withSetting(nil, param, []string{strconv.Itoa(len(words))})})
	if err != nil {
		return nil, err
	}

	sys := w.System()
	for _, node := range sys.Nodes() {
		if sys.Role(node.ID).Client == strings.EqualFold(param, "clients") && len(names) < len(words) {
			names = append(names, vocabulary.Name{ID: string(node.ID), Name: words[len(names)]})
		}
	}
	return names, nil
}

// fitNames returns the display names for cfg, which replaces the configuration of sys. Those that were not given
// are only kept for nodes that exist. If sys has names, an added node gets that of free play.
func fitNames(sys *engine.System, cfg engine.Config, given []vocabulary.Name) []vocabulary.Name {
	usual, old := sys.Protocol().Play.Names, cfg.Names
	isOwn := func(n vocabulary.Name) bool { return !slices.Contains(usual, n) }
	if len(given) == 0 && !slices.ContainsFunc(old, isOwn) { // the engine fits those of free play
		return old
	}

	if len(old) == 0 && cfg.PlayNames {
		old = usual
	}
	cfg.Names = withNames(old, given)
	for _, n := range usual {
		if hasName(old, usual[0].ID) && !hasName(cfg.Names, n.ID) && sys.HostIndex(engine.NodeID(n.ID)) < 0 {
			cfg.Names = append(cfg.Names, n)
		}
	}
	return withoutRefused(sys.Protocol(), cfg, func(e *engine.ConfigError) bool {
		return e.Key == "names" && !hasName(given, e.Item)
	}).Names
}

// withNames returns a copy of names that ends with newer, which replace any for the same nodes.
func withNames(names, newer []vocabulary.Name) []vocabulary.Name {
	kept := slices.DeleteFunc(slices.Clone(names), func(n vocabulary.Name) bool { return hasName(newer, n.ID) })
	return append(kept, newer...)
}

func hasName(names []vocabulary.Name, id string) bool {
	return slices.ContainsFunc(names, func(n vocabulary.Name) bool { return n.ID == id })
}
