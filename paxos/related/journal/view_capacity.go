package journal

import (
	"synod/engine"
	"synod/engine/declare/progress"
	"synod/paxos/internal/card"
)

// reportProgress implements [declare.Display.Progress]. It says which NameNode can write the edit log, or can take over.
func (c *cluster) reportProgress(w *engine.World) progress.Report {
	var sentences []string
	canWrite := false
	for _, id := range c.namenodes {
		if !w.Up(id) {
			continue
		}

		name := card.Name(w, id)
		hasMajority := c.quorum.Has(c.journalnodes.Linked(w, id))
		canWrite = canWrite || hasMajority
		switch other := w.Node(id).(namenode); {
		case other.isWriter() && !hasMajority:
			sentences = append(sentences, name+" reaches no majority of the JournalNodes, so its next write will stop it.")
		case other.isWriter() && other.isSuperseded(w):
			sentences = append(sentences, name+" still acts as the writer, but a later epoch has fenced it.")
		case other.isWriter():
			sentences = append(sentences, name+" reaches a majority of the JournalNodes, so it can write.")
		case !hasMajority:
			sentences = append(sentences, name+" reaches no majority of the JournalNodes, so it cannot take over.")
		case c.useFencing && c.namenodes.Linked(w, id) != c.namenodes.All():
			sentences = append(sentences, name+" cannot take over, because it has to fence a NameNode that it cannot reach.")
		default:
			sentences = append(sentences, name+" reaches a majority, so it could take over.")
		}
	}

	if sentences == nil {
		sentences = []string{"No NameNode is running."}
	}
	return progress.Report{
		Capacity:      progress.RankCapacity(!canWrite, sentences...),
		CapacityFirst: true,
		LacksQuorum:   !canWrite,
		IsBlocked:     !canWrite,
	}
}
