package members

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
	"synod/quorum/sets"
)

// Most is the maximum size of a group. Single digits keep the node names in numeric order.
const Most = 9

// Group is the ordered list of the nodes of one role. Bit i of a [sets.Set] refers to member i.
type Group []engine.NodeID

// Named returns a group of n nodes named letter+"1", letter+"2", and so on.
func Named(letter string, n int) Group {
	g := make(Group, n)
	for i := range g {
		g[i] = engine.NodeID(letter + strconv.Itoa(i+1))
	}
	return g
}

// Bit returns the set that contains only id, or the empty set if id is not a member.
func (g Group) Bit(id engine.NodeID) sets.Set {
	if i := g.Index(id); i >= 0 {
		return sets.Of(i)
	}
	return 0
}

// Index returns the position of id in the group, or -1 if it is not a member.
func (g Group) Index(id engine.NodeID) int { return slices.Index(g, id) }

// Others returns all members except id.
func (g Group) Others(id engine.NodeID) []engine.NodeID { return g.List(g.All() &^ g.Bit(id)) }

// All returns the set of all members.
func (g Group) All() sets.Set { return sets.First(len(g)) }

// List returns the IDs of the members in s.
func (g Group) List(s sets.Set) []engine.NodeID {
	var out []engine.NodeID
	for _, i := range s.Members() {
		out = append(out, g[i])
	}
	return out
}

// Names returns the members in s as comma-separated text, such as "A1, A3".
func (g Group) Names(s sets.Set) string { return strings.Join(g.Words(s), ", ") }

// Words returns the names of the members in s.
func (g Group) Words(s sets.Set) []string {
	var out []string
	for _, i := range s.Members() {
		out = append(out, string(g[i]))
	}
	return out
}

// Rename returns s with each member mapped through to, for symmetry reduction.
func (g Group) Rename(s sets.Set, to func(engine.NodeID) engine.NodeID) (out sets.Set) {
	for _, i := range s.Members() {
		out |= g.Bit(to(g[i]))
	}
	return out
}

// Linked returns the members that are up and have working links to and from id.
func (g Group) Linked(w *engine.World, id engine.NodeID) (s sets.Set) {
	x := w.System().HostOf(id)
	for i, m := range g {
		if y := w.System().HostOf(m); w.HostUp(y) && !w.Cut(x, y) && !w.Cut(y, x) {
			s |= sets.Of(i)
		}
	}
	return s
}

// TooFew returns a line that names the members that are down if the rest are not a majority, and
// nil otherwise.
func (g Group) TooFew(w *engine.World, majority sets.System) []string {
	var up sets.Set
	for i, m := range g {
		if w.Up(m) {
			up |= sets.Of(i)
		}
	}
	if majority.Has(up) {
		return nil
	}
	return []string{fmt.Sprintf("no majority is up, only %d of %d (down: %s)", up.Size(), len(g), g.Names(g.All()&^up))}
}

// Missing returns a line that explains why id cannot reach a quorum of q, or nil if the linked
// members form one. The purpose, such as "for Phase 1", is inserted into the line and may be empty.
func (g Group) Missing(id engine.NodeID, linked sets.Set, q sets.System, purpose string) []string {
	if q.Has(linked) {
		return nil
	}
	want, unreachable := fmt.Sprintf("a quorum (%s)", q), g.All()&^linked
	if minSize, bySize := q.Least(); bySize {
		want = fmt.Sprintf("%d of %s", minSize, g.Names(g.All()))
	}
	if purpose != "" {
		purpose = " " + purpose
	}
	verb := "are"
	if unreachable.Size() == 1 {
		verb = "is"
	}
	return []string{fmt.Sprintf("%s needs %s up and reachable%s; %s %s down or unreachable", id, want, purpose, g.Names(unreachable), verb)}
}

// CountForm is the form of the texts that [Count] returns.
const CountForm engine.Form = "{n} of {n}|{n} (quorum)|{n} (no quorum)"

// CountField returns a field with the text of [Count].
func CountField(id string, s sets.Set, q sets.System) engine.Field {
	if minSize, bySize := q.Least(); bySize {
		return engine.Count{Have: s.Size(), Need: minSize}.Field(id, false)
	}
	return engine.Field{ID: id, Text: Count(s, q)}
}

// Count formats the progress of s towards a quorum, such as "1 of 2". If quorums are not defined by
// size alone, it returns the size and whether s is a quorum.
func Count(s sets.Set, q sets.System) string {
	minSize, bySize := q.Least()
	switch {
	case bySize:
		return strconv.Itoa(s.Size()) + " of " + strconv.Itoa(minSize)
	case q.Has(s):
		return strconv.Itoa(s.Size()) + " (quorum)"
	}
	return strconv.Itoa(s.Size()) + " (no quorum)"
}

// InTurn returns one of the minimal quorums, rotating by round and by the index of the requester,
// so that a single failed member cannot block every attempt.
func InTurn(q sets.System, asker, round int) sets.Set {
	quorums := q.Minimal()
	return quorums[(max(0, asker)+round-1)%len(quorums)]
}

// Via parses the trailing call arguments "via S2", which select the member that a client contacts.
// Without arguments it returns the first member. On bad input it returns an error message that
// refers to members by role, such as "server".
func (g Group) Via(args []string, role string) (id engine.NodeID, problem string) {
	rest, via := engine.SplitVia(args)
	switch {
	case len(args) == 0:
		return g[0], ""
	case len(rest) > 0 && rest[0] != "via":
		return "", "'" + rest[0] + "' is not valid here; expected 'via' and a " + role
	case g.Index(via) < 0:
		return "", "via must name a " + role + "; expected " + usertext.Nearest(args[len(args)-1], g.Words(g.All()))
	}
	return via, ""
}

// ViaArgs declares the optional call arguments that [Group.Via] parses.
func ViaArgs(role string) []engine.ArgSpec {
	return []engine.ArgSpec{{Name: "via", Optional: true}, {Name: role, Optional: true}}
}

// Said formats a ballot, vote or list for the narration, with "none" in place of "-" or empty text.
func Said(x fmt.Stringer) string { return SaidText(x.String()) }

// SaidText is like [Said] for a string.
func SaidText(s string) string {
	if s == "-" || s == "" {
		return "none"
	}
	return s
}

// Formed records, for display only, that the members in s form a quorum.
func (g Group) Formed(s sets.Set, fx *engine.Effects) {
	if fx.Explaining() {
		fx.Quorum(g.List(s)...)
	}
}

// Quorums parses the quorum system in a configuration parameter, for n nodes whose names start with
// letter.
func Quorums(cfg engine.Config, param, letter string, n int) (sets.System, error) {
	s, err := sets.Parse(cfg.Words(param), n, letter)
	if err != nil {
		return s, &engine.ConfigError{Key: "params", Item: param, Err: err}
	}
	return s, nil
}
