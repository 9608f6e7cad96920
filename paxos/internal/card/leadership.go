package card

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/progress"
	"synod/internal/prose"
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
}

// Describe adds sentences to r on who can commit or be elected, and who is cut off. r.Waits must be filled in already.
func (l Leadership) Describe(r *progress.Report) {
	if !slices.ContainsFunc(l.Contenders, Contender.hasMajority) {
		r.Capacity = l.describeNoMajority()
		r.LacksQuorum = true
		r.IsBlocked = !slices.ContainsFunc(r.Waits, canStillCommit)
		return
	}

	viable, whoCanLead := l.findViableLeaders()
	if viable == nil {
		return // a majority is connected but can elect no one, which only the protocol can explain
	}

	// A stale leader is either cut off from the majority, or connected and about to hear of a higher term.
	staleLeaders := l.describeStaleLeaders()
	hasCutOffLeader := slices.ContainsFunc(l.Contenders, func(c Contender) bool { return c.Leads && !c.hasMajority() })
	hasWorkingLeader := slices.ContainsFunc(l.Contenders, Contender.CanCommit)
	r.IsLeaderStuck = staleLeaders != nil && !hasWorkingLeader

	// What still works comes first, unless a leader has lost its majority and has no successor yet.
	sentences := append([]string{whoCanLead}, staleLeaders...)
	if hasCutOffLeader && !hasWorkingLeader {
		sentences = append(staleLeaders, whoCanLead)
	}

	r.Stranded = l.describeStranded(viable)
	r.Capacity = strings.Join(sentences, " ")
	r.CapacityFirst = true
}

// canStillCommit reports whether wait is for the acks of a log entry, and enough of them can still arrive.
func canStillCommit(wait progress.Wait) bool {
	isElection := wait.IsRival // only candidates compete with each other
	return wait.CanFinish && !isElection
}

// describeNoMajority returns the shortfall of the server that is closest to a majority.
func (l Leadership) describeNoMajority() string {
	if len(l.Contenders) == 0 {
		return "No server is running."
	}

	best := slices.MaxFunc(l.Contenders, func(a, b Contender) int { return a.Reached.Size() - b.Reached.Size() })
	lack := findShortfall(l.World, best.ID, l.Members, best.Voters)
	if isPartitioned := lack.Asker != ""; isPartitioned {
		return "No server reaches a majority. " + lack.ForCluster()
	}
	return lack.String()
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
			sentences = append(sentences, name+" acts as leader only until it hears of a higher "+l.Epoch+".")
		}
	}
	return sentences
}

// describeStranded returns a sentence such as "S3 and c1 are cut off from the leader.", or "" if no follower
// or client is cut off. viable holds the working leader, or else the servers that could be elected.
func (l Leadership) describeStranded(viable []Contender) string {
	w := l.World

	var stranded []string
	for _, node := range w.System().Nodes() {
		isFollower := slices.ContainsFunc(l.Contenders, func(c Contender) bool { return c.ID == node.ID && !c.Leads })
		isClient := w.System().Role(node.ID).Client && w.Up(node.ID)
		isServed := slices.ContainsFunc(viable, func(c Contender) bool { return w.Connected(node.ID, c.ID) })
		if (isFollower || isClient) && !isServed {
			stranded = append(stranded, Name(w, node.ID))
		}
	}
	if stranded == nil {
		return ""
	}

	from := "any possible leader"
	if slices.ContainsFunc(viable, Contender.CanCommit) {
		from = "the leader"
	}
	return fmt.Sprintf("%s %s cut off from %s.", prose.List(stranded), prose.Plural(len(stranded), "is", "are"), from)
}
