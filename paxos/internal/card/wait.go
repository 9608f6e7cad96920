package card

import (
	"fmt"

	"synod/engine"
	"synod/internal/progress"
	"synod/internal/prose"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// MajorityWait works out whether node id can still get replies from a majority of the voters. It has the
// replies of counted, and those of coming can still arrive. The caller fills in the Wait's goal and wording.
func MajorityWait(w *engine.World, id engine.NodeID, group members.Group, voters, counted, coming sets.Set) progress.Wait {
	majority := voters.Size()/2 + 1
	counted &= voters
	wait := progress.Wait{Node: string(id), Missing: max(0, majority-counted.Size()), Coming: group.Words(coming & voters &^ counted)}
	wait.CanFinish = len(wait.Coming) >= wait.Missing

	// If a retry could reach a majority, nothing is in the way for good.
	obtainable := (group.Linked(w, id) | counted | coming) & voters
	if wait.CanFinish || obtainable.Size() >= majority {
		return wait
	}

	wait.Obstacle = findShortfall(w, id, group, voters).String()
	return wait
}

// findShortfall returns why node id reaches no majority of the voters. Crashes are blamed before cut links.
func findShortfall(w *engine.World, id engine.NodeID, group members.Group, voters sets.Set) progress.Shortfall {
	majority := voters.Size()/2 + 1
	lack := progress.Shortfall{Rule: fmt.Sprintf("a majority is %d", majority), HasCuts: len(w.Cuts()) > 0}
	for _, voter := range group.List(voters) {
		if w.Up(voter) {
			lack.Available = append(lack.Available, Name(w, voter))
		} else {
			lack.Down = append(lack.Down, Name(w, voter))
		}
	}

	if voters != group.All() {
		lack.Among = "the voters"
	}

	lack.Missing = majority - len(lack.Available)
	if lack.Missing <= 0 { // enough voters are up, so the node must be cut off from them
		lack.Asker = Name(w, id)
		lack.Available = Names(w, group.List(group.Linked(w, id)&voters))
	}
	return lack
}

// DescribePreemption says that the ballot of node id has lost too many acceptors to a higher one.
func DescribePreemption(w *engine.World, id engine.NodeID, lost []engine.NodeID) string {
	return fmt.Sprintf("%s's ballot is already preempted: %s %s promised a higher one.",
		Name(w, id), prose.List(Names(w, lost)), prose.Plural(len(lost), "has", "have"))
}

// Name returns the display name of a node, for a sentence.
func Name(w *engine.World, id engine.NodeID) string { return w.System().Protocol().NodeName(id) }

// Names returns the display names of nodes.
func Names(w *engine.World, ids []engine.NodeID) []string {
	return prose.FormatEach(ids, w.System().Protocol().NodeName)
}
