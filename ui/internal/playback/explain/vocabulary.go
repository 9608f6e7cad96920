package explain

import (
	"strings"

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

// TitleWithSystem puts the name of the real system that the run models before a title, as in "Kafka · Lost write".
// The title is unchanged if there is no such system, or if the title is empty or starts with that name.
func TitleWithSystem(sys *engine.System, title string) string {
	name := Vocabulary(sys).System
	if name == "" || title == "" || strings.HasPrefix(title, name) {
		return title
	}
	return name + " · " + title
}
