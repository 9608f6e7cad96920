package notation

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"synod/internal/consistency"
	"synod/internal/prose"
	"synod/ui/internal/feature/solver/textbook/acceptors"
	"synod/ui/internal/feature/solver/textbook/clocks"
	"synod/ui/internal/feature/solver/textbook/quorums"
	"synod/ui/internal/feature/solver/textbook/raftlog"
)

// vectorsHeading is the first line of vectors in the standard notation, whose rows alone might be logs.
const vectorsHeading = "Version vectors"

// Format returns the problem in the standard notation, which Read accepts.
func (p *Problem) Format() string {
	var lines []string
	switch p.Kind {
	case Raft:
		for _, s := range p.Raft {
			lines = append(lines, formatServer(s))
		}
	case Paxos:
		for _, a := range p.Paxos.Acceptors {
			if a.Unknown && a.Down {
				a.Name += " (down)"
			}
			lines = append(lines, a.Name+": "+FormatAcceptor(p.Paxos.Numbering, a))
		}
	case History:
		lines = formatHistory(p.History)
	case Clocks:
		lines = formatDiagram(p.Diagram.Diagram)
	case Vectors:
		lines = []string{vectorsHeading}
		for _, v := range p.Vectors.Versions {
			lines = append(lines, v.Name+": "+p.Vectors.Format(v.Vector)+p.Vectors.FormatDot(v))
		}
	case Quorum:
		lines = []string{strings.TrimSpace(fmt.Sprintf("N=%d %s", len(p.Quorum.Names), FormatSizes(p.Quorum)))}
		for i, name := range p.Quorum.Names {
			if p.Quorum.IsWeighted() {
				lines = append(lines, name+": "+prose.Count(p.Quorum.Weights[i], "vote", "votes"))
			}
		}
	}
	return strings.Join(lines, "\n") + "\n"
}

// FormatSizes returns those of R and W that are given, as in "R=2 W=3".
func FormatSizes(s quorums.Sizes) string {
	var parts []string
	for i, size := range []int{s.R, s.W} {
		if size > 0 {
			parts = append(parts, fmt.Sprintf("%c=%d", "RW"[i], size))
		}
	}
	return strings.Join(parts, " ")
}

// FormatStatus returns what is given about a server besides its log, as in "leader, term 4".
func FormatStatus(s raftlog.Server) string {
	var parts []string
	if s.Leads {
		parts = append(parts, "leader")
	}
	if s.HasTerm {
		parts = append(parts, fmt.Sprint("term ", s.Term))
	}
	if s.Down {
		parts = append(parts, "down")
	}
	return strings.Join(parts, ", ")
}

// FormatLastEntry returns where a log ends, as in "last term 4, last index 6".
func FormatLastEntry(log raftlog.Log) string {
	return fmt.Sprintf("last term %d, last index %d", log.LastTerm(), len(log))
}

func formatServer(s raftlog.Server) string {
	name, log := s.Name, strings.Trim(fmt.Sprint(s.Log), "[]")
	if status := FormatStatus(s); status != "" {
		name += " (" + status + ")"
	}
	if s.Unknown {
		log = "?"
	} else if s.HasOnlyLast {
		log = FormatLastEntry(s.Log)
	} else if log == "" {
		log = "-"
	}
	return name + ": " + log
}

// FormatAcceptor returns what is given about an acceptor, as in "promised 22, accepted (20, x)".
func FormatAcceptor(n acceptors.Numbering, a acceptors.Acceptor) string {
	var parts []string
	if a.Unknown {
		return "?"
	}
	if len(a.Trace) > 0 {
		return formatTrace(n, a)
	}
	if a.Promised > 0 {
		parts = append(parts, "promised "+n.Format(a.Promised))
	} else if a.HasPromise {
		parts = append(parts, "promised nothing")
	}
	if a.Vote.Ballot > 0 {
		parts = append(parts, "accepted "+n.FormatVote(a.Vote))
	} else {
		parts = append(parts, "accepted nothing")
	}
	if a.Down {
		parts = append(parts, "down")
	}
	return strings.Join(parts, ", ")
}

// formatTrace returns the messages that an acceptor has received, as in "p1 a1x".
func formatTrace(n acceptors.Numbering, a acceptors.Acceptor) string {
	var words []string
	for _, e := range a.Trace {
		if e.Event != acceptors.Crash {
			words = append(words, formatEntry(n, e))
		}
	}
	if a.Down {
		words = append(words, "down")
	}
	return strings.Join(words, " ")
}

var plainValue = compile(`^[\pL\pN]*$`)

// formatEntry returns an entry in the short notation, if that can express its value.
func formatEntry(n acceptors.Numbering, e acceptors.Entry) string {
	ballot, mark := n.Format(e.Ballot), [...]string{acceptors.Granted: " (ok)", acceptors.Rejected: " (rejected)"}[e.Stated]
	switch {
	case e.Event == acceptors.Restart:
		return "reboot"
	case e.Event == acceptors.Prepare:
		return "p" + ballot + mark
	case e.Event == acceptors.Decide:
		return "decided(" + e.Value + ")"
	case strings.HasPrefix(e.Value, "v") || !plainValue().MatchString(e.Value):
		return "accept(" + ballot + ", " + e.Value + ")" + mark
	case startsWithDigit().MatchString(e.Value):
		return "a" + ballot + "v" + e.Value + mark
	}
	return "a" + ballot + cmp.Or(e.Value, "?") + mark
}

// FormatTime returns a time without trailing zeros, or nothing for that of a pending operation.
func FormatTime(t float64) string {
	if t == consistency.Pending {
		return ""
	}
	return strconv.FormatFloat(t, 'f', -1, 64)
}

func formatHistory(h consistency.History) (lines []string) {
	initial := prose.JoinFunc(h.Keys(), ", ", func(key string) string { return key + " = " + h.Initial[key] })
	lines = append(lines, "initially "+initial)
	for client, name := range h.Clients {
		var ops []string
		for _, o := range h.Ops {
			if o.Client == client && h.Timed {
				ops = append(ops, o.Format()+" "+FormatTime(o.Start)+".."+FormatTime(o.End))
			} else if o.Client == client {
				ops = append(ops, o.Format())
			}
		}
		lines = append(lines, name+": "+strings.Join(ops, ", "))
	}
	return lines
}

func formatDiagram(d clocks.Diagram) (lines []string) {
	for node, name := range d.Nodes {
		var events []string
		for _, e := range d.Events {
			if e.Node == node && e.Name == fmt.Sprintf("%s.%d", name, len(events)+1) {
				events = append(events, e.Action())
			} else if e.Node == node {
				events = append(events, e.Name+" = "+e.Action())
			}
		}
		lines = append(lines, name+": "+strings.Join(events, ", "))
	}
	return lines
}
