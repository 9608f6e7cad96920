package primarybackup

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/vocabulary"
	"synod/internal/prose"
)

// recordsPattern matches consecutive records as fields and messages write them: "pear@1 fig@2".
var recordsPattern = regexp.MustCompile(`[^\s(@]+@\d+(?: [^\s@]+@\d+)*`)

// recordNotation returns a function that rewrites each record in a text for display: "pear@1" becomes
// "pear (epoch 1)". The label set supplies the modelled system's word for an epoch.
func recordNotation(labels vocabulary.LabelSet) func(text string) string {
	epochWord := vocabulary.Reword("epoch", labels.Words)
	spellOut := func(match string) string { return spellOutRecords(match, epochWord) }

	return func(text string) string {
		mayHaveRecords := strings.Contains(text, "@")
		isSingleWord := !strings.Contains(text, " ") // such as a cell of the state grid, which must stay short
		if !mayHaveRecords || isSingleWord {
			return text
		}
		return recordsPattern.ReplaceAllStringFunc(text, spellOut)
	}
}

// formatCaptionArg implements [engine.Setup.Format]. It formats an argument of a caption in the form that the
// caption's rule declares in rules.txt.
func formatCaptionArg(w *engine.World, form, _, text string) string {
	switch form {
	case "phrase": // prose gets the modelled system's terms: in GFS, "leader" becomes "primary"
		return w.Reword(text, labelSet(w.System().Labels()).Words)
	case "records": // "pear@1 tea@2" becomes "pear, tea"
		return listValues(text)
	}
	return text
}

// listValues rewrites "pear@1 tea@2" as "pear, tea". Captions leave the epochs of records to the picture, because
// they are easily mistaken for the epoch of the member's copy.
func listValues(records string) string {
	return prose.JoinFunc(strings.Fields(records), ", ", func(field string) string {
		value, _, _ := strings.Cut(field, "@")
		return value
	})
}

// spellOutRecords rewrites "pear@1 fig@1 tea@2" as "pear, fig (epoch 1), tea (epoch 2)".
func spellOutRecords(text, epochWord string) string {
	var log entries
	for field := range strings.FieldsSeq(text) {
		log = append(log, parseRecord(field))
	}

	parts := make([]string, len(log))
	for i, r := range log {
		parts[i] = r.value
		endsEpoch := i == len(log)-1 || log[i+1].epoch != r.epoch
		if endsEpoch {
			parts[i] += " (" + epochWord + " " + strconv.Itoa(r.epoch) + ")"
		}
	}
	return strings.Join(parts, ", ")
}

// clientOf returns the client that made the request with the given ID.
func clientOf(id string) string {
	client, _, _ := strings.Cut(id, ".")
	return client
}

// explainRole completes a sentence about a member that starts with "It".
func (m member) explainRole() string {
	switch {
	case m.conf.epoch == 0 && m.epoch == 0:
		return "has no copy"
	case m.conf.epoch == 0:
		return "is waiting to hear from " + string(m.authority)
	case m.isPaused():
		return "is paused"
	case m.isLeader():
		return "leads"
	case m.conf.leader == "":
		return "has nobody to follow"
	case !m.aligned:
		return "is still comparing its copy with " + string(m.conf.leader) + "'s"
	}
	return "follows " + string(m.conf.leader)
}

// describeExtent returns how much of a log the prefix es is: "everything up to pear".
func (es entries) describeExtent() string {
	if len(es) == 0 {
		return "nothing yet"
	}
	return "everything up to " + es[len(es)-1].value
}

// describeChange returns what turns one in-sync set into another: "drop R2", "add R3", or both.
func (s *settings) describeChange(from, to set) string {
	var changes []string
	if dropped := from &^ to; dropped != 0 {
		changes = append(changes, "drop "+s.formatSet(dropped))
	}
	if added := to &^ from; added != 0 {
		changes = append(changes, "add "+s.formatSet(added))
	}
	return cmp.Or(prose.List(changes), "keep "+s.formatSet(to))
}
