package card

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// Contender is a running server of a protocol with a leader, as an observer sees it.
type Contender struct {
	ID      engine.NodeID
	Voters  sets.Set // its configuration
	Reached sets.Set // the members that it can exchange messages with
	Leads   bool     // it believes that it is the leader
	// IsOutdated is set if a higher term or ballot among the members that it reaches will stop it.
	IsOutdated bool
	// IsElectable is set if it may campaign, and a majority would then support it.
	IsElectable bool
	// IsBarred is set if a majority would support it, but it may not campaign.
	IsBarred bool
}

func (c Contender) hasMajority() bool { return 2*(c.Reached&c.Voters).Size() > c.Voters.Size() }

// CanCommit reports whether the server leads a majority that no later leader has won over.
func (c Contender) CanCommit() bool { return c.Leads && c.hasMajority() && !c.IsOutdated }

// Leadership is who leads a cluster, and who could.
type Leadership struct {
	World      *engine.World
	Members    members.Group // what the sets of the contenders refer to
	Contenders []Contender
	Epoch      string // "term" or "ballot"
	// Irremovable is a leader that cannot commit, and that no timeout will replace. It is usually "".
	Irremovable engine.NodeID
	// IsRace is set if a follower of that leader may yet time out, before its next heartbeat arrives.
	IsRace bool
}

// Describe fills in r.Capacity, the text that tells the user whether the cluster can serve a new request, and the
// related fields of r. r.Waits, the elections and commits in progress, must be filled in already.
func (l Leadership) Describe(r *progress.Report) {
	r.IsLeaderOutdated = slices.ContainsFunc(l.Contenders, func(c Contender) bool { return c.Leads && c.hasMajority() && c.IsOutdated })

	viable, whoCanLead := l.findViableLeaders()
	switch {
	case !slices.ContainsFunc(l.Contenders, Contender.hasMajority):
		r.Capacity, r.Blockage = l.describeNoMajority(), "no quorum"
	case viable == nil:
		r.Capacity, r.Blockage = ranked.New(ranked.Quorum, l.describeNoCandidate()), "no server can be elected"
	case l.IsRace: // neither blocked nor free
		r.Capacity = ranked.New(ranked.Quorum, l.describeStaleLeaders()...).
			Add(ranked.Reason, "Its next heartbeat may come too late to prevent an election.")
		r.LacksQuorum, r.CapacityFirst = true, true
		return
	case l.Irremovable != "":
		r.Capacity = ranked.New(ranked.Quorum, l.describeStaleLeaders()...).Add(ranked.Reason, "It keeps the others from being elected.")
		r.Blockage = "leader " + string(l.Irremovable) + " cannot commit"
		if r.IsLeaderOutdated {
			r.Blockage = "leader " + string(l.Irremovable) + " is outdated"
		}
	}
	if r.Blockage != "" { // nothing new can commit, but acks in flight may still complete an earlier entry
		r.LacksQuorum = true
		r.IsBlocked = !slices.ContainsFunc(r.Waits, canStillCommit)
		return
	}

	r.Capacity = l.addStaleLeaders(whoCanLead)
	r.CapacityFirst = true // show it before r.Waits: who can lead matters more than any one request
	r.Stranded, r.StrandedNodes = l.describeStranded(viable)

	hasLeader := slices.ContainsFunc(l.Contenders, func(c Contender) bool { return c.Leads })
	r.IsLeaderStuck = hasLeader && !slices.ContainsFunc(l.Contenders, Contender.CanCommit)
}

// addStaleLeaders extends a sentence such as "S2 and S3 are a majority, and can elect a leader." with a warning for
// each stale leader, such as "S1 still acts as leader, but cannot commit new entries."
func (l Leadership) addStaleLeaders(whoCanLead string) ranked.Text {
	warnings := l.describeStaleLeaders()

	// The warnings are the main news if a leader has lost its majority and has no successor yet.
	hasLostMajority := slices.ContainsFunc(l.Contenders, func(c Contender) bool { return c.Leads && !c.hasMajority() })
	hasSuccessor := slices.ContainsFunc(l.Contenders, Contender.CanCommit)
	if hasLostMajority && !hasSuccessor {
		return ranked.New(ranked.Quorum, warnings...).Add(ranked.Reason, whoCanLead)
	}
	return ranked.New(ranked.Reason, whoCanLead).Add(ranked.Quorum, warnings...)
}

// canStillCommit reports whether wait is for the acks of a log entry, and enough of them can still arrive.
func canStillCommit(wait progress.Wait) bool {
	isElection := wait.IsRival // only candidates compete with each other
	return wait.CanFinish && !isElection
}

// describeNoMajority returns the shortfall of the server that is closest to a majority.
func (l Leadership) describeNoMajority() ranked.Text {
	if len(l.Contenders) == 0 {
		return ranked.New(ranked.Quorum, "No server is running.")
	}

	best := slices.MaxFunc(l.Contenders, func(a, b Contender) int { return a.Reached.Size() - b.Reached.Size() })
	lack := findShortfall(l.World, best.ID, l.Members, best.Voters)
	if lack.Asker != "" {
		return ranked.Join(ranked.New(ranked.Quorum, "No server reaches a majority."), lack.Explain())
	}
	return lack.Explain()
}

// describeNoCandidate says why a connected majority can elect no leader.
func (l Leadership) describeNoCandidate() string {
	var barred []string
	for _, c := range l.Contenders {
		if c.IsBarred {
			barred = append(barred, Name(l.World, c.ID))
		}
	}
	if barred == nil {
		return "A majority is connected, but none of its servers can be elected."
	}
	return prose.ListWith(barred, "or") + " could win an election, but may not campaign in this cluster."
}

// findViableLeaders returns the leader that can commit, or else the servers that could be elected, with a
// sentence that says so. It returns nil if there are neither.
func (l Leadership) findViableLeaders() (viable []Contender, sentence string) {
	if i := slices.IndexFunc(l.Contenders, Contender.CanCommit); i >= 0 {
		leader := l.Contenders[i]
		majority := strings.Join(Names(l.World, l.Members.List(leader.Reached&leader.Voters)), ", ")
		return []Contender{leader}, fmt.Sprintf("The leader %s reaches a majority (%s), so it can commit.", Name(l.World, leader.ID), majority)
	}

	var electors sets.Set
	for _, c := range l.Contenders {
		if c.IsElectable {
			viable = append(viable, c)
			electors |= c.Reached & c.Voters
		}
	}
	names := Names(l.World, l.Members.List(electors))
	return viable, fmt.Sprintf("%s %s a majority, and can elect a leader.", prose.List(names), prose.Plural(len(names), "is", "are"))
}

// describeStaleLeaders returns a sentence for each server that leads only in its own view.
func (l Leadership) describeStaleLeaders() (sentences []string) {
	for _, c := range l.Contenders {
		name := Name(l.World, c.ID)
		switch {
		case !c.Leads:
		case !c.hasMajority():
			sentences = append(sentences, name+" still acts as leader, but cannot commit new entries.")
		case c.IsOutdated:
			sentences = append(sentences, name+" still acts as leader, but its "+l.Epoch+" is outdated.")
		}
	}
	return sentences
}

// describeStranded returns a sentence such as "S3 and c1 are cut off from the leader.", and those nodes, or ""
// if no follower or client is cut off. viable holds the working leader, or else the servers that could be elected.
func (l Leadership) describeStranded(viable []Contender) (sentence string, nodes []string) {
	w := l.World

	var stranded []string
	for _, node := range w.System().Nodes() {
		isFollower := slices.ContainsFunc(l.Contenders, func(c Contender) bool { return c.ID == node.ID && !c.Leads })
		isClient := w.System().Role(node.ID).Client && w.Up(node.ID)
		isServed := slices.ContainsFunc(viable, func(c Contender) bool { return w.Connected(node.ID, c.ID) })
		if (isFollower || isClient) && !isServed {
			stranded = append(stranded, Name(w, node.ID))
			nodes = append(nodes, string(node.ID))
		}
	}
	if stranded == nil {
		return "", nil
	}

	from := "any possible leader"
	if slices.ContainsFunc(viable, Contender.CanCommit) {
		from = "the leader"
	}
	return fmt.Sprintf("%s %s cut off from %s.", prose.List(stranded), prose.Plural(len(stranded), "is", "are"), from), nodes
}
