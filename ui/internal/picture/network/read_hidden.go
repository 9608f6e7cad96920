package network

import (
	"slices"
	"strings"

	"synod/engine"
)

// The names in a Hidden that stand for parts of the picture, not for a row of a card.
const (
	quorumsName = "quorums"
	matchName   = "match"
)

// Hidden is what a lesson leaves out of the picture: the names of nodes, kinds of messages and fields,
// as in the script's hide line.
type Hidden string

func (h Hidden) has(name string) bool {
	return h != "" && slices.Contains(strings.Fields(string(h)), name)
}

// isHidden reports whether a message is left out, because of its kind or one of its ends.
func (n *Network) isHidden(m *engine.Message) bool {
	return n.hidden.has(m.Kind) || n.hidden.has(string(m.From)) || n.hidden.has(string(m.To))
}

// visibleRows returns the rows of a card that are not left out. A name that is both a kind of message
// and a row's label means the message.
func (n *Network) visibleRows(rows []engine.Row) []engine.Row {
	if n.hidden == "" {
		return rows
	}
	return slices.DeleteFunc(slices.Clone(rows), func(r engine.Row) bool {
		return n.hidden.has(r.Field) || (n.hidden.has(r.Label) && n.sys.Protocol().Kind(r.Label) == nil)
	})
}
