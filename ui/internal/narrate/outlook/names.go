package outlook

import (
	"cmp"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/subject"
	"synod/engine/vocabulary"
)

// Name returns the display name of a node or a host. The picture labels hosts, so a node normally has the name of its
// host. A node keeps its own name if the user has renamed it, or if the name has no digit.
func Name(sys *engine.System, id engine.NodeID) string {
	name := sys.Protocol().NodeName(id)
	host := sys.HostOf(id)
	isRenamed := name != string(id)

	// Host names get into captions by search and replace. For a node called "a", that would also replace the article
	// in "a quorum". A name with a digit cannot be mistaken for a word.
	mayBeWord := !strings.ContainsAny(name, "0123456789")
	if host == "" || isRenamed || mayBeWord {
		return name
	}
	return sys.Protocol().NodeName(engine.NodeID(host))
}

// NameWithRole is like Name, but tells a node from the others on its host, as in "S1's acceptor".
func NameWithRole(sys *engine.System, id engine.NodeID) string {
	name := Name(sys, id)
	if name == sys.Protocol().NodeName(id) {
		return name
	}
	return name + "'s " + sys.Role(id).Label()
}

// FindHostReplacements finds the nodes in text that are displayed under the name of their host. For each, it returns a
// replacement of the node's ID by that name, for use with vocabulary.Reword.
func FindHostReplacements(sys *engine.System, text string) (replacements []vocabulary.OwnWord) {
	for _, n := range sys.Nodes() {
		id := string(n.ID)
		if id == string(n.Host) || !strings.Contains(text, id) {
			continue
		}

		ownName := sys.Protocol().NodeName(n.ID)
		displayName := Name(sys, n.ID) // either ownName or the host's name
		if displayName != ownName {
			replacements = append(replacements, vocabulary.OwnWord{Plain: id, Own: displayName}) // Reword replaces Plain with Own
		}
	}
	return replacements
}

func (ch *change) name(id string) string { return Name(ch.after.System(), engine.NodeID(id)) }

// nameAll replaces the node IDs in a protocol's text by their display names.
func (ch *change) nameAll(text string) string {
	w := ch.after
	nodeToHost := FindHostReplacements(w.System(), text) // for the nodes that are shown under their host's name
	withHostNames := w.Reword(text, nodeToHost)
	return w.Protocol().Named(withHostNames) // applies the names that the user has chosen
}

// relabel translates a text into the terminology that the user has chosen, which is one of the protocol's label
// sets.
func relabel(w *engine.World, text string) string {
	if text == "" {
		return ""
	}
	sys := w.System()
	return w.Reword(text, sys.Protocol().LabelSet(sys.Labels()).Words)
}

// NameKind returns the name that captions use for a kind of message, such as "Promise". chipName is the name on the
// message's chip, or "".
func NameKind(sys *engine.System, kindID, chipName string) string {
	// The terminology that the user has chosen comes first.
	vocabulary := Vocabulary(sys)
	if term := vocabulary.MessageName(kindID, chipName); term != "" {
		return term
	}

	// A textbook protocol uses the chip's name, and a real system the name that its protocol declares.
	isRealSystem := vocabulary.System != ""
	kind := sys.Protocol().Kind(kindID)
	switch {
	case chipName != "" && !isRealSystem:
		return chipName
	case kind == nil:
		return kindID
	case kind.Name == "" || strings.Contains(kind.Name, " "): // several words are a description, not a name
		return cmp.Or(kind.Short, kind.ID)
	}
	return kind.Name
}

// LabelMessage returns the words on a message's chip, such as "Accept 1.P1 pear", or "" if it has no chip.
func LabelMessage(sys *engine.System, m *engine.Message) string {
	defer func() { _ = recover() }() // a Chip that panics is no chip
	body, declared := m.Body.(engine.ChipBody)
	if !declared || sys.Protocol().Kind(m.Kind) == nil {
		return ""
	}

	chip := body.Chip()
	words := []string{NameKind(sys, m.Kind, chip.Name)}
	words = append(words, chip.Details[:min(1, len(chip.Details))]...)
	words = append(words, chip.Payload[:min(1, len(chip.Payload))]...)
	for _, v := range chip.Versions {
		words = append(words, v.Value)
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

// Vocabulary returns the words that the protocol declares for the label set in use.
func Vocabulary(sys *engine.System) subject.Vocabulary {
	if display := declare.Of(sys); display.Vocabulary != nil {
		return display.Vocabulary(sys.Labels())
	}
	return subject.Vocabulary{}
}
