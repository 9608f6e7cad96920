package engine

import (
	"slices"
	"strings"
)

// Match translates a choice that was taken in the state from into the corresponding choice in w,
// where a rule, a parameter or the protocol differs. A partition keeps its groups, and hosts that
// only w has join the largest. Any other choice that does not act on a message is unchanged.
// Messages are matched one to one, as follows:
//
//   - A message that is in flight in both states matches itself.
//   - Of the others, those with the same address (sender, receiver, kind and key) match in
//     send order.
//   - If each state has only one other message of that kind between the two nodes, they match.
//
// The error explains why no corresponding choice can be taken.
func (w *World) Match(from *World, c Choice) (Choice, error) {
	if c.Deviation != "" {
		return w.matchDeviation(from, c)
	}
	if full, err := from.Resolve(c); err == nil {
		c = full
	}
	if c.Verb == PartitionHosts && !slices.Equal(w.sys.hosts, from.sys.hosts) {
		c.Key = w.matchGroups(from, c.Groups())
	}
	if !c.Verb.OfMessage() || w.isInFlight(c) {
		return w.Resolve(c)
	}
	there, here := from.messagesNotIn(w, c), w.messagesNotIn(from, c)
	onlyOneEach := len(there) == 1 && len(here) == 1
	hasOtherAddress := func(o Choice) bool { return !o.SameAddress(c) }
	if !onlyOneEach {
		there, here = slices.DeleteFunc(there, hasOtherAddress), slices.DeleteFunc(here, hasOtherAddress)
	}
	if i := slices.Index(there, c); i >= 0 && i < len(here) {
		return w.Resolve(here[i])
	}
	address := c
	address.Text = ""
	return c, refusalf(c, "%s", w.describeMissingMessage(address))
}

// matchGroups returns the key of the partition of w's hosts that corresponds to some groups of from's hosts.
func (w *World) matchGroups(from *World, groups [][]HostID) string {
	// Hosts that are not listed form a group. If there were none, the new hosts must not become one.
	if len(slices.Concat(groups...)) == len(from.sys.hosts) {
		largest := 0
		for i, group := range groups {
			if len(group) >= len(groups[largest]) {
				largest = i
			}
		}
		for _, host := range w.sys.hosts {
			if !slices.Contains(from.sys.hosts, host) {
				groups[largest] = append(groups[largest], host)
			}
		}
	}

	var parts []string
	for _, group := range groups {
		var names []string
		for _, host := range group {
			if slices.Contains(w.sys.hosts, host) {
				names = append(names, string(host))
			}
		}
		if names != nil {
			parts = append(parts, strings.Join(names, " "))
		}
	}
	return strings.Join(parts, " | ")
}

// SameAddress reports whether two choices have the same verb, sender, receiver, kind and key.
func (c Choice) SameAddress(o Choice) bool {
	c.Text, c.N, o.Text, o.N = "", 0, "", 0
	return c == o
}

// isInFlight reports whether exactly the message that c names is in flight.
func (w *World) isInFlight(c Choice) bool { return w.SentAt(c) >= 0 }

// SentAt returns the number of the step that sent the message that c names exactly: 0 for the
// initial state, or -1 if it is not in flight.
func (w *World) SentAt(c Choice) int {
	if e, found := w.findExact(c); found {
		return int(e.Sent)
	}
	return -1
}

// messagesNotIn returns the messages with c's sender, receiver and kind that are in flight in w but
// not in other, as choices with c's verb.
func (w *World) messagesNotIn(other *World, c Choice) []Choice {
	kind := Choice{From: c.From, To: c.To, Kind: c.Kind}
	var out []Choice
	flight, dupes := w.flight.candidates(w.sys.linkID(c), c.Kind, ""), duplicateFinder{}
	for i, e := range flight {
		if o := e.Choice(c.Verb); kind.matchesMessage(e.Message) && !dupes.isDuplicate(flight, i) && !other.isInFlight(o) {
			out = append(out, o)
		}
	}
	return out
}
