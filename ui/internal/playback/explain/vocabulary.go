package explain

import (
	"synod/engine"
	"synod/internal/subject"
)

// Vocabulary returns the words that the protocol declares for the label set in use.
func Vocabulary(sys *engine.System) subject.Vocabulary {
	for _, node := range sys.Nodes() {
		if speaker, declares := node.Node.(subject.Speaker); declares {
			return speaker.Vocabulary(sys.Labels())
		}
	}
	return subject.Vocabulary{}
}
