package engine

import (
	"slices"
	"strings"

	"synod/internal/usertext"
)

// First is an initial value of a register, as given by the start state. A register has several if
// its replicas disagree.
type First struct {
	Key      string   // "" if there is only one register
	Value    string   // as a client would read it
	Replaced []string // older values of the same register
	Assumed  bool     // it comes from an Assume step, so it may have been written during the run
	// Acknowledged means that the write was acknowledged to a client, so no read may return a value
	// that it replaced.
	Acknowledged bool
	At           []NodeID // the nodes that hold it, if the protocol reports them
}

// Began records in s.First that a replica has held these values of a register before the start,
// oldest first.
func (s *Setup) Began(key string, values ...string) {
	for n, value := range values {
		i := slices.IndexFunc(s.First, func(f First) bool { return f.Key == key && f.Value == value })
		if i < 0 {
			s.First = append(s.First, First{Key: key, Value: value, Replaced: values[:n:n]})
			continue
		}
		f := &s.First[i]
		if slices.Equal(f.Replaced, values[:n]) {
			continue
		}
		for _, older := range values[:n] {
			if !slices.Contains(f.Replaced, older) {
				f.Replaced = append(f.Replaced, older)
			}
		}
	}
}

// splitAcknowledged separates the Acknowledged start lines from those that the protocol parses.
func splitAcknowledged(start []string) (acks, rest []string) {
	for _, line := range start {
		if words := strings.Fields(line); strings.HasSuffix(strings.Join(words, " "), " "+Acknowledged) {
			acks = append(acks, line)
		} else {
			rest = append(rest, line)
		}
	}
	return acks, rest
}

// applyAcknowledged marks the value in an Acknowledged line, and removes the values that it
// replaced from s.First, since no client may read them any more.
func (s *Setup) applyAcknowledged(line string) error {
	what := strings.TrimSuffix(strings.Join(strings.Fields(line), " "), " "+Acknowledged)
	var known []string
	for i := range s.First {
		f := s.First[i]
		known = append(known, f.keyAndValue())
		if f.keyAndValue() != what {
			continue
		}
		s.First[i].Acknowledged = true
		s.First = slices.DeleteFunc(s.First, func(older First) bool {
			return older.Key == f.Key && slices.Contains(f.Replaced, older.Value) && !slices.Contains(older.Replaced, f.Value)
		})
		return nil
	}
	if len(known) == 0 {
		return configErrorf("start", line,
			"'%s': the initial state has no value that could have been acknowledged; add a line that gives a node that value", line)
	}
	return configErrorf("start", line, "'%s': no node has that value in the initial state; expected %s",
		line, usertext.Nearest(what, known))
}

// keyAndValue formats the value as an Acknowledged line names it.
func (f *First) keyAndValue() string { return strings.TrimSpace(f.Key + " " + f.Value) }

// Holds records, for display, that a node holds an initial value. Call [Setup.Began] for the value
// first.
func (s *Setup) Holds(node NodeID, key, value string) {
	for i := range s.First {
		if f := &s.First[i]; f.Key == key && f.Value == value && !slices.Contains(f.At, node) {
			f.At = append(f.At, node)
		}
	}
}
