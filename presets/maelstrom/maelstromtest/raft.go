package maelstromtest

import "slices"

// raft implements lin-kv with Raft. Followers refuse requests. Its bugs are:
//
//	vote-twice     votes for several candidates in one term
//	no-log-check   votes for a candidate whose log is behind
//	old-term       commits an entry of an earlier term by counting replicas (figure 8)
//	local-read     a leader reads without asking the others
//	no-prev-check  a follower does not compare the term of the preceding entry
//	early-commit   a leader commits without waiting for a majority
//	longest-log    a voter compares only the lengths of the logs
//	term-only      a voter compares only their last terms
//	stale-vote     a candidate counts votes from earlier terms
//	stale-append   a follower accepts entries from an earlier term's leader
//	truncate       a follower truncates its log even if the entries match
//	commit-all     a follower commits entries that the leader has not confirmed
//
// Source: Ongaro and Ousterhout 2014, figure 2
type raft struct {
	*node
	bug         string
	role        string
	term        int
	votedFor    string
	votes       map[string]bool
	entries     []any // fields with term, client and request; index 0 is a sentinel
	commit      int
	next, match map[string]int
	silence     int // ticks since the election timer was reset
}

const electionTicks = 4

func newRaft(n *node, bug string) server {
	return &raft{node: n, bug: bug, role: "follower", entries: []any{fields{"term": 0}}}
}

func (r *raft) termAt(i int) int { return toInt(r.entries[i].(fields)["term"]) }

func (r *raft) lastIndex() int { return len(r.entries) - 1 }

func (r *raft) onTick() {
	if r.role == "leader" {
		r.replicateAll()
	} else {
		r.silence++
		if r.silence >= electionTicks {
			r.role, r.term, r.votedFor, r.votes, r.silence = "candidate", r.term+1, r.id, map[string]bool{r.id: true}, 0
			for _, p := range r.peers {
				r.send(p, fields{"type": "request_vote", "term": r.term, "last_term": r.termAt(r.lastIndex()), "last_index": r.lastIndex()})
			}
			r.leadIfElected()
		}
	}
}

func (r *raft) handle(m message) {
	if term := toInt(m.body["term"]); term > r.term {
		r.role, r.term, r.votedFor = "follower", term, ""
	}
	current := toInt(m.body["term"]) == r.term
	switch m.kind() {
	case "request_vote":
		r.onRequestVote(m, current)
	case "vote":
		if (current || r.bug == "stale-vote") && r.role == "candidate" && m.body["granted"] == true {
			r.votes[m.src] = true
			r.leadIfElected()
		}
	case "append":
		r.onAppend(m, current)
	case "appended":
		if current && r.role == "leader" && toInt(m.body["request_term"]) == r.term {
			r.onAppended(m)
		}
	default:
		r.onRequest(m)
	}
}

func (r *raft) onRequest(m message) {
	switch {
	case r.role != "leader":
		m.reply("error", "code", 11)
	case m.kind() == "read" && r.bug == "local-read":
		r.send(m.src, r.applyToKeys(m.body))
	default:
		r.entries = append(r.entries, fields{"term": r.term, "client": m.src, "request": m.body})
		r.replicateAll()
		r.advanceCommit()
	}
}

func (r *raft) onRequestVote(m message, current bool) {
	free := r.votedFor == "" || r.votedFor == m.src || (r.bug == "vote-twice" && r.votedFor != r.id)
	theirs, ours := []int{toInt(m.body["last_term"]), toInt(m.body["last_index"])}, []int{r.termAt(r.lastIndex()), r.lastIndex()}
	switch r.bug {
	case "longest-log":
		theirs, ours = theirs[1:], ours[1:]
	case "term-only":
		theirs, ours = theirs[:1], ours[:1]
	}
	granted := current && free && (slices.Compare(theirs, ours) >= 0 || r.bug == "no-log-check")
	if granted {
		r.votedFor, r.silence = m.src, 0
	}
	r.send(m.src, fields{"type": "vote", "term": r.term, "granted": granted})
}

func (r *raft) leadIfElected() {
	if !r.isMajority(len(r.votes)) {
		return
	}
	r.role, r.next, r.match = "leader", map[string]int{}, map[string]int{}
	for _, p := range r.peers {
		r.next[p] = len(r.entries)
	}
	r.replicateAll()
}

func (r *raft) replicateAll() {
	for _, p := range r.peers {
		r.replicate(p)
	}
}

func (r *raft) replicate(to string) {
	prev := min(r.next[to]-1, r.lastIndex())
	r.send(to, fields{
		"type":      "append",
		"term":      r.term,
		"prev":      prev,
		"prev_term": r.termAt(prev),
		"entries":   r.entries[prev+1:],
		"commit":    r.commit,
	})
}

func (r *raft) onAppend(m message, current bool) {
	if current {
		r.role, r.silence = "follower", 0
	}
	index := toInt(m.body["prev"])
	ok := (current || r.bug == "stale-append") && index <= r.lastIndex() &&
		(r.termAt(index) == toInt(m.body["prev_term"]) || r.bug == "no-prev-check")
	if ok {
		for _, e := range m.body["entries"].([]any) {
			index++
			if index > r.lastIndex() || r.termAt(index) != toInt(e.(fields)["term"]) || r.bug == "truncate" {
				r.entries = append(r.entries[:index], e)
			}
		}
		r.commitUpTo(min(toInt(m.body["commit"]), index))
	} else if current && r.bug == "commit-all" {
		r.commitUpTo(min(toInt(m.body["commit"]), r.lastIndex()))
	}
	r.send(m.src, fields{"type": "appended", "term": r.term, "request_term": m.body["term"], "ok": ok, "index": min(index, len(r.entries))})
}

func (r *raft) onAppended(m message) {
	index := toInt(m.body["index"])
	if m.body["ok"] != true {
		r.next[m.src] = max(1, min(r.next[m.src], index))
		r.replicate(m.src)
		return
	}
	r.match[m.src] = max(r.match[m.src], index)
	r.next[m.src] = r.match[m.src] + 1
	r.advanceCommit()
}

func (r *raft) advanceCommit() {
	for i := r.lastIndex(); i > r.commit; i-- {
		replicas := 1
		for _, p := range r.peers {
			if r.match[p] >= i {
				replicas++
			}
		}
		if (r.isMajority(replicas) || r.bug == "early-commit") && (r.termAt(i) == r.term || r.bug == "old-term") {
			r.commitUpTo(i)
		}
	}
}

func (r *raft) commitUpTo(index int) {
	for r.commit < index {
		r.commit++
		e := r.entries[r.commit].(fields)
		if reply := r.applyToKeys(e["request"].(fields)); r.role == "leader" {
			r.send(e["client"].(string), reply)
		}
	}
}
