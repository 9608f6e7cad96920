package witness

import (
	"fmt"
	"slices"

	"synod/internal/prose"
	"synod/ui/internal/feature/solver/textbook/quorums"
)

// Names of the runs with two quorums that miss each other.
const (
	StaleRead   = "stale-read"
	SplitWrites = "split-writes"
)

// MaxReplicas is the most that the simulator's quorum store has.
const MaxReplicas = 9

// Quorum returns the runs in which quorums miss each other: the one with the given name, or all if the
// name is empty. The store has no weights, so each request waits for as many replicas as its quorum has.
func Quorum(s quorums.Sizes, name string) (File, error) {
	r := &recorder{}
	n := len(s.Names)
	header := fmt.Sprintf(
		"title: Witness for a problem on quorums\nprotocol: quorum\nparams:\n  nodes: %d\n  n: %[1]d\n  r: %d\n  w: %d\n  repair: none\n",
		n, min(s.R, n), min(s.W, n))
	r.begin(header+r.nameNodes("dev", s.Names, func(name string) bool { return name == "c1" || name == "c2" }), nil)
	request := func(client, call, count string, quorum []string) {
		var ids []string
		for _, name := range quorum {
			ids = append(ids, r.ids[slices.Index(s.Names, name)])
		}
		if s.IsWeighted() {
			r.playf("call %s %s via %s at %s:%d", client, call, ids[0], count, len(ids))
		} else {
			r.playf("call %s %s via %s", client, call, ids[0])
		}
		r.playf("deliver %s>%s", client, ids[0])
		for _, id := range ids[1:] {
			r.playf("deliver %s>%s", ids[0], id)
			r.playf("deliver %s>%s", id, ids[0])
		}
		r.playf("deliver %s>%s", ids[0], client)
		r.dropAll()
	}
	write := func(client, value string, quorum []string) {
		r.writef("> %s writes %s. It reaches only %s, a write quorum.", client, value, prose.List(quorum))
		request(client, "put x "+value, "w", quorum)
		r.writef(`expect outcome("%s.1") == "ok"`, client)
	}
	var chapters []chapter
	if m := s.Meeting(s.R, s.W); !m.Always {
		chapters = append(chapters, chapter{StaleRead, "A read misses a write", func() {
			write("c1", "pear", m.Other)
			r.writef("> c2 reads from %s, a read quorum, and does not see pear.", prose.List(m.One))
			request("c2", "get x", "r", m.One)
			r.writef(`expect result("c2.1") == "nothing"`)
		}})
	}
	if m := s.Meeting(s.W, s.W); !m.Always {
		chapters = append(chapters, chapter{SplitWrites, "Two writes miss each other", func() {
			write("c1", "pear", m.One)
			write("c2", "fig", m.Other)
			r.writef("> Both writes have succeeded, and no replica has seen both.")
		}})
	}
	return r.finish(selectChapters(chapters, name))
}
