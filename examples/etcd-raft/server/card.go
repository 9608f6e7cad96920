package server

import (
	"strconv"
	"strings"

	"synod/engine"
)

// Card shows the server's role, term and vote, and the log on its disk.
func (s server) Card() engine.Card {
	d := s.m.lib.Disk()
	st, running := s.m.lib.Status()
	if !running {
		st = Status{Term: d.Term, Vote: d.Vote, Commit: d.Commit}
	}
	term := engine.Tint{Round: int(st.Term)}
	c := engine.Card{
		State: st.Role,
		Width: 22,
		Lines: 2,
		Rows:  []engine.Row{{Label: "term", Field: "term", Text: strconv.Itoa(term.Round), Tint: term}},
	}
	if running && st.Role != "follower" {
		c.Tint = term
	} else if st.Vote != 0 {
		c.Rows = append(c.Rows, engine.Row{Label: "voted", Field: "vote", Text: string(s.names[st.Vote]), Inline: true, Rank: 1})
	}
	if members := s.m.app.members; running && (len(members.Voters) != len(s.names)-1 || len(members.Outgoing) > 0) {
		c.Rows = append(c.Rows, engine.Row{Label: "members", Field: "members", Text: members.String(), Rank: 1})
	}
	first := int(d.Snapshot.Index) + 1
	c.Rows = append(c.Rows, engine.Row{
		Label: "log",
		Value: engine.Log{First: first, Last: first + len(d.Log) - 1, At: func(index int) engine.Entry {
			e := &d.Log[index-first]
			return engine.Entry{Text: e.label(), Tint: engine.Tint{Round: int(e.Term)}, Committed: e.Index <= st.Commit}
		}},
	})
	return c
}

// label returns the entry's value, or what kind of entry it is.
func (e *Entry) label() string {
	switch {
	case e.Change != "":
		return "config"
	case e.Data == "":
		return "no-op"
	}
	_, value, _ := strings.Cut(e.Data, "=")
	return value
}

// summarize reports the highest commit index of any server.
func summarize(w *engine.World) []engine.Status {
	var committed uint64
	for _, node := range w.System().Nodes() {
		lib := w.Node(node.ID).(server).m.lib
		st, _ := lib.Status()
		committed = max(committed, st.Commit, lib.Disk().Commit)
	}
	if committed == 0 {
		return nil
	}
	return []engine.Status{{Text: strconv.FormatUint(committed, 10) + " committed", Good: true}}
}

// Chip shows the library's name for the message, with its entries or its rejection.
func (b messageBody) Chip() engine.Chip {
	term, _ := strconv.Atoi(b.key)
	chip := engine.Chip{Tint: engine.Tint{Round: term}, Quiet: strings.HasPrefix(b.kind, "heartbeat") || (b.kind == "appresp" && !b.rejects)}
	switch {
	case b.rejects:
		chip.Details = []string{"rejected", "✗"}
	case len(b.entries) == 1:
		chip.Details = []string{b.entries[0].label()}
	case len(b.entries) > 1:
		chip.Details = []string{strconv.Itoa(len(b.entries)) + " entries"}
	case strings.HasSuffix(b.kind, "vote"):
		chip.Details = []string{"term " + b.key}
	}
	return chip
}
