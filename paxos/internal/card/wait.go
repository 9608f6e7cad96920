package card

import (
	"fmt"

	"synod/engine"
	"synod/internal/progress"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// MajorityWait returns the wait of node id for a majority of the voters, of which it has counted some and
// can still hear from others. The caller adds the words.
func MajorityWait(w *engine.World, id engine.NodeID, group members.Group, voters, counted, coming sets.Set) progress.Wait {
	majority := voters.Size()/2 + 1
	counted &= voters
	wait := progress.Wait{Node: string(id), Missing: max(0, majority-counted.Size()), Coming: group.Words(coming & voters &^ counted)}
	wait.CanFinish = len(wait.Coming) >= wait.Missing
	linked := group.Linked(w, id) & voters
	if wait.CanFinish || (linked|counted|coming&voters).Size() >= majority {
		return wait
	}
	lack := progress.Shortfall{Rule: fmt.Sprintf("a majority is %d", majority)}
	for _, voter := range group.List(voters) {
		if w.Up(voter) {
			lack.Available = append(lack.Available, string(voter))
		} else {
			lack.Down = append(lack.Down, string(voter))
		}
	}
	lack.Missing = majority - len(lack.Available)
	if lack.Missing <= 0 {
		lack.Asker, lack.Available = string(id), group.Words(linked)
	}
	wait.Obstacle = lack.String()
	return wait
}
