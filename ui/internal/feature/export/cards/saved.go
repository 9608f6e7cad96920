package cards

import (
	"errors"
	"fmt"

	"synod/ui/internal/storage/recfile"
)

// SavedCluster is the run of a Cluster in a form that outlives its page.
type SavedCluster struct {
	Protocol  string       `json:"protocol"`
	Seed      uint64       `json:"seed"`
	Quorums   []quorumSize `json:"quorums"`
	Recording string       `json:"recording"`
	Point     string       `json:"point"` // of the cursor
}

// Save returns the run with all its branches.
func (c *Cluster) Save() SavedCluster {
	s := c.session
	return SavedCluster{
		Protocol:  c.name,
		Seed:      s.Sim.Seed,
		Quorums:   c.describeQuorums(),
		Recording: s.Journal.CompleteText(),
		Point:     s.Timeline.Cursor().ID(),
	}
}

// Restore returns a paused cluster with the saved run.
func (saved *SavedCluster) Restore() (*Cluster, error) {
	recording, _, err := recfile.Load(saved.Protocol, []byte(saved.Recording))
	if err != nil {
		return nil, err
	}
	c, err := StartCluster(saved.Protocol, saved.Seed)
	if err != nil {
		return nil, err
	}
	for i, size := range saved.Quorums {
		if sizes := c.describeQuorums(); i < len(sizes) && size.Value != sizes[i].Value {
			c.setQuorum(fmt.Sprintf("%s=%d", size.Name, size.Value))
		}
	}

	s := c.session
	if !s.Journal.ReplayRecording(recording) {
		return nil, errors.New("this release cannot repeat the run")
	}
	switch p := s.Timeline.Find(saved.Point); {
	case p == nil:
	case p.On(s.Timeline.Line()):
		s.Seek(p.Step)
	default:
		s.Jump(p)
	}
	c.running = false
	c.noteResult("", true)
	return c, nil
}
