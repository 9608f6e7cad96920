package outlook

import (
	"strings"

	"synod/engine"
)

// Name returns the name that the picture has for a node or a host. Call it when a sentence is built: in a
// finished one, a node cannot be told from a value with the same spelling.
//
// A node that shares its host has the host's name, unless the user has named it. An ID without a digit
// may be an ordinary word, such as "a" or "leader", and stays.
func Name(sys *engine.System, id engine.NodeID) string {
	name := sys.Protocol().NodeName(id)
	if host := sys.HostOf(id); host != "" && name == string(id) && strings.ContainsAny(name, "0123456789") {
		return sys.Protocol().NodeName(engine.NodeID(host))
	}
	return name
}

// HostWords returns a replacement for each node in a text that the screen calls by the name of its host.
func HostWords(sys *engine.System, text string) (hosts []engine.OwnWord) {
	for _, n := range sys.Nodes() {
		id := string(n.ID)
		if id == string(n.Host) || !strings.Contains(text, id) {
			continue
		}

		name := Name(sys, n.ID)
		if goesByHost := name != sys.Protocol().NodeName(n.ID); goesByHost {
			hosts = append(hosts, engine.OwnWord{Plain: id, Own: name})
		}
	}
	return hosts
}

func (ch *change) name(id string) string { return Name(ch.after.System(), engine.NodeID(id)) }

// nameAll substitutes the names in a text that a protocol has written with IDs, such as a need.
func (ch *change) nameAll(text string) string {
	w := ch.after
	return w.Protocol().Named(w.Reword(text, HostWords(w.System(), text)))
}

// relabel returns a text in the words of the state's label set.
func relabel(w *engine.World, text string) string {
	if text == "" {
		return ""
	}
	sys := w.System()
	return w.Reword(text, sys.Protocol().LabelSet(sys.Labels()).Words)
}
