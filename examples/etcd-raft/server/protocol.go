package server

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

// Version describes one version of the library, from which Protocol makes a synod protocol.
type Version struct {
	Name, Title, About string
	New                func(d Disk) Library // returns the library with the given stored state
	Vote               func(from, to, term uint64, early bool) any
	Kinds              []engine.Kind
	Later              bool // supports AsyncStorageWrites, StepDownOnRemoval and ForgetLeader
}

// Protocol returns a protocol whose steps run the library itself rather than a model of it.
func (v *Version) Protocol() *engine.Protocol {
	disks, help := []string{"fast", "parallel"}, "parallel: entries are applied, and clients told, while the disk still writes, as in etcd"
	calls := []engine.CallSpec{
		{Name: "propose", Args: []engine.ArgSpec{{Name: "value"}}, Help: "Propose: the client is told when this server has applied it"},
		{Name: "read", Help: "ReadIndex: the last value, once this server has applied enough"},
		{Name: "transfer", Args: []engine.ArgSpec{{Name: "server"}}, Help: "TransferLeader"},
		{
			Name: "change",
			Args: []engine.ArgSpec{{Name: "members"}, {Name: "explicit", Optional: true}},
			Help: "ProposeConfChange: v4 a voter, l4 a learner, r1 removed, v4+r1 both in a joint change, leave",
		},
		{Name: "compact", Help: "a snapshot takes the place of what is applied"},
	}
	timers := []engine.TimerSpec{
		{Name: "election", Ticks: [2]int{50, 100}, Bar: true, Help: "no leader was heard from for too long: stand"},
		{Name: "silence", Ticks: [2]int{48, 48}, Help: "no leader was heard from for an election timeout: vote for others again"},
		{Name: "heartbeat", Ticks: [2]int{30, 30}, Help: "tell the others that it leads"},
		{Name: "quorum-check", Ticks: [2]int{100, 100}, Help: "an election timeout has passed: is there a majority? Give up handing over"},
		{Name: "ask-again", Ticks: [2]int{50, 50}, Help: "no answer to a read has come: ask once more"},
		{Name: "write", Ticks: [2]int{2, 5}, Help: "the disk is done with the next write"},
		{Name: "lost-" + engine.AnyNode, Help: "the snapshot for " + engine.AnyNode + " did not arrive (ReportSnapshot)"},
	}
	params := []engine.Param{
		{Name: "servers", Help: "how many there are", Default: "3", Min: 1, Max: 7},
		{Name: "members", Help: "how many of them vote at first; 0: all", Default: "0", Max: 7},
		{Name: "pre-vote", Help: "Config.PreVote", Kind: engine.Bool, Default: "false"},
		{Name: "check-quorum", Help: "Config.CheckQuorum", Kind: engine.Bool, Default: "false"},
		{Name: "reads", Help: "Config.ReadOnlyOption", Kind: engine.Word, Default: "safe", Choices: []string{"safe", "lease"}},
		{
			Name:    "ask-again",
			Help:    "a read without an answer asks once more: under the same id, as etcd did before 3.6.9, or under a new one",
			Kind:    engine.Word,
			Default: "never",
			Choices: []string{"never", "same", "new"},
		},
		{Name: "one-entry", Help: "a message carries one entry (Config.MaxSizePerMsg is 0)", Kind: engine.Bool, Default: "false"},
		{Name: "inflight", Help: "Config.MaxInflightMsgs", Default: "256", Min: 1, Max: 256},
	}
	if v.Later {
		disks, help = append(disks, "slow"), help+"; slow: Config.AsyncStorageWrites, so that each write takes a step"
		calls = append(calls, engine.CallSpec{Name: "forget-leader", Help: "ForgetLeader"})
		timers = append(timers, engine.TimerSpec{Name: "apply", Ticks: [2]int{1, 3}, Help: "the next entries are applied"})
		params = append(params, engine.Param{Name: "step-down", Help: "Config.StepDownOnRemoval", Kind: engine.Bool, Default: "false"})
	}
	params = append(params, engine.Param{Name: "disk", Help: help, Kind: engine.Word, Default: "fast", Choices: disks})
	return &engine.Protocol{
		Name: v.Name, Title: v.Title, Build: v.buildSetup, Rules: engine.MustRules(rules),
		About:  v.About + " Under start a file says what is on the disks and who leads, as for the protocol raft: S1 log x@1 y@2, S1 term 4, S1 vote S2, S1 commit 1, S1 leads.",
		Params: params,
		IsNoOp: func(word string) bool { return strings.HasPrefix(word, "-@") }, // see Entry.Word
		Roles: []engine.Role{{
			ID: "server", Plural: "servers", Hub: true, Summary: []string{"role", "term", "log", "commit"},
			Leads: func(n engine.Node) bool { return n.(server).m.leaderTerm() != 0 },
			Calls: calls, Timers: timers, Workload: engine.Workload{Next: nextRequest},
		}},
		Kinds: v.Kinds,
		Facts: []engine.FactKind{
			{ID: "leads", Glyph: "★", Milestone: true, Says: "{node} leads term {key}, with {value}"},
			{ID: "applied", Glyph: "✓", Says: "{node} applies {value} as {key}"},
			{ID: "committed", Says: "{value} is committed, as index and term {key}"},
			{ID: "acked", Glyph: "!", Milestone: true, Says: "a client is told that {value} is done"},
		},
		Limits: []engine.Limit{
			{Name: "terms", Help: "the highest term that a timer may begin", Default: 2, Over: exceedsTerms},
			{
				Name:    "quorum-checks",
				Help:    "0: no timer asks whether there is a majority, or lets a follower vote again",
				Default: 1,
				Over: func(_ engine.HostView, c engine.Choice, n int) bool {
					return n == 0 && c.Verb == engine.FireTimer && (c.Kind == "quorum-check" || c.Kind == "silence")
				},
			},
		},
	}
}

const rules = `
[log]
name: what the library logs
did: The log of {node}: {1}.
why: These are the library's own words.
`

// exceedsTerms reports whether c would start a term above n.
func exceedsTerms(on engine.HostView, c engine.Choice, n int) bool {
	s, ok := on.Node(c.From).(server)
	if !ok || c.Verb != engine.FireTimer || c.Kind != "election" {
		return false
	}
	st, running := s.m.lib.Status()
	return running && st.Term >= uint64(n)
}

func (v *Version) buildSetup(cfg engine.Config) (engine.Setup, error) {
	n, members := cfg.Int("servers"), cfg.Int("members")
	if members == 0 || members > n {
		members = n
	}
	names, voters := []engine.NodeID{"-"}, []uint64(nil)
	for i := range n {
		names = append(names, engine.NodeID(fmt.Sprint("S", i+1)))
		if i < members {
			voters = append(voters, uint64(i+1))
		}
	}
	lease := cfg.Word("reads") == "lease"
	if lease && !cfg.Bool("check-quorum") {
		return engine.Setup{}, &engine.ConfigError{
			Key:  "params",
			Item: "reads",
			Err:  errors.New("the library takes reads: lease only with check-quorum: true"),
		}
	}
	disks, leader, err := parseStartLines(cfg.Start, n, members, voters)
	if err != nil {
		return engine.Setup{}, err
	}
	s := engine.Setup{Status: summarize, Properties: properties(), Schema: engine.Schema{Epoch: "term", Elected: "leads"}}
	for i := range n {
		sc := &serverConfig{
			Config: Config{
				ID:          uint64(i + 1),
				PreVote:     cfg.Bool("pre-vote"),
				CheckQuorum: cfg.Bool("check-quorum"),
				Lease:       lease,
				Slow:        cfg.Word("disk") == "slow",
				StepDown:    v.Later && cfg.Bool("step-down"),
				OneEntry:    cfg.Bool("one-entry"),
				Inflight:    cfg.Int("inflight"),
			},
			disk: cfg.Word("disk"), names: names, newVote: v.Vote,
		}
		sc.retryID = cfg.Word("ask-again")
		if sc.retryID == "never" {
			sc.retryID = ""
		}
		node := engine.NodeSpec{ID: names[i+1], Role: "server"}
		if leader == i {
			node.Begins = true
			for _, id := range voters {
				if id != sc.ID {
					sc.initialVoters = append(sc.initialVoters, id)
				}
			}
		}
		m := &machine{lib: v.New(disks[i])}
		m.boot(sc)
		m.normalizeClocks()
		if m.app.members.isVoter(sc.ID) {
			node.Arm = []string{"election"}
		}
		node.Node = server{sc, m}
		s.Nodes = append(s.Nodes, node)
	}
	return s, nil
}

// parseStartLines returns the initial disks and the index of the initial leader, or -1 if there is
// none.
func parseStartLines(lines []string, n, members int, voters []uint64) (disks []Disk, leader int, err error) {
	disks, leader = make([]Disk, n), -1
	for i := range members {
		disks[i].Snapshot.Members.Voters = voters
		if members < n { // servers that join later learn the members from a snapshot, as the library's authors advise
			disks[i].Snapshot.Index, disks[i].Snapshot.Term, disks[i].Term, disks[i].Commit = 1, 1, 1, 1
			disks[i].Snapshot.Data = "members:" + formatIDs(voters) + "@1"
		}
	}
	for _, line := range lines {
		if !applyStartLine(disks, &leader, strings.Fields(line)) {
			return nil, 0, &engine.ConfigError{
				Key:  "start",
				Item: line,
				Err:  fmt.Errorf("'%s'; expected a line such as 'S1 log x@1 y@2', 'S1 term 4', 'S1 vote S2', 'S1 commit 1' or 'S1 leads'", line),
			}
		}
	}
	if leader < 0 {
		return disks, leader, nil
	}
	// The leader is set back by one term, so that it can campaign and win at the start. It then
	// appends its own empty entry again.
	d := &disks[leader]
	term := d.Term
	if n := len(d.Log); n > 0 && d.Log[n-1].Term == term && d.Log[n-1].Data == "" {
		d.Log = d.Log[:n-1]
	}
	d.Term, d.Vote = term-1, 0
	for _, id := range voters {
		if o := &disks[id-1]; int(id-1) != leader && o.Term < term {
			o.Term, o.Vote = term, uint64(leader+1)
		}
	}
	return disks, leader, nil
}

// applyStartLine applies one start line and reports whether it is valid.
func applyStartLine(disks []Disk, leader *int, w []string) bool {
	if len(w) < 2 {
		return false
	}
	i, ok := parseServerID(w[0])
	if !ok || i < 1 || i > uint64(len(disks)) {
		return false
	}
	d := &disks[i-1]
	n, err := strconv.ParseUint(w[len(w)-1], 10, 32)
	switch {
	case w[1] == "log":
		for _, word := range w[2:] {
			value, t, _ := strings.Cut(word, "@")
			term, err := strconv.ParseUint(t, 10, 32)
			if err != nil || term == 0 {
				return false
			}
			e := Entry{Index: d.Snapshot.Index + uint64(len(d.Log)+1), Term: term}
			if value != "-" {
				e.Data = "=" + value
			}
			d.Log, d.Term = append(d.Log, e), max(d.Term, term)
		}
	case w[1] == "term" && err == nil:
		d.Term = max(d.Term, n)
	case w[1] == "commit" && err == nil && n <= d.Snapshot.Index+uint64(len(d.Log)):
		d.Commit = n
	case w[1] == "vote" && len(w) == 3:
		d.Vote, ok = parseServerID(w[2])
		return ok && d.Vote <= uint64(len(disks))
	case w[1] == "leads" && d.Term > 0:
		*leader = int(i - 1)
	default:
		return false
	}
	return true
}

// parseServerID returns the number in a server's name, such as 2 for S2.
func parseServerID(name string) (uint64, bool) {
	digits, ok := strings.CutPrefix(name, "S")
	n, err := strconv.ParseUint(digits, 10, 8)
	return n, ok && err == nil && !slices.Contains([]string{"", "0"}, digits)
}
