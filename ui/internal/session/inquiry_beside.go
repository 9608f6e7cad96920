package session

import (
	"synod/engine/script"
	"synod/engine/timeline"
)

// SecondQuestion is a question in the script of a second run, with the step after which it is asked.
type SecondQuestion struct {
	Entry *script.Entry
	Step  int
}

// OpenSecond returns the run to compare with: that of the script other, which is called words, or
// else what words means to OpenNamed.
func (in *Inquiry) OpenSecond(words string, other *script.Script, protocols script.Registry) (*SecondRun, error) {
	if other == nil {
		return in.OpenNamed(words, protocols)
	}
	return in.OpenScript(other, words, protocols)
}

// Counterpart returns the point of the second run that is shown beside point p of the first.
func (sec *SecondRun) Counterpart(p *timeline.Point) *timeline.Point {
	if right, _ := sec.LocateInMoments(p); right != nil {
		return right
	}
	return sec.Pairs.At(p).Right
}

// Narration returns the chapters and narration of the second run's script at p, up to the first
// question that is not in answers, because what follows may give the answer away.
func (sec *SecondRun) Narration(p *timeline.Point, answers map[*script.Entry]int) (entries []*script.Entry) {
	for _, event := range sec.texts {
		switch e := event.Entry; {
		case event.Point != p:
		case e.Kind != script.Ask:
			entries = append(entries, e)
		case answers[e] == 0:
			return entries
		}
	}
	return entries
}

// ScriptTo returns a script with only the header, and the steps that lead to a point of the second run, with their
// authors and inputs. It returns nil if that run does not begin at the start of a script.
func (sec *SecondRun) ScriptTo(p *timeline.Point) *script.Script {
	if sec.head == nil {
		return nil
	}
	h := sec.head
	header := &script.Script{Head: script.Head{Version: h.Version, Title: sec.Title, Protocol: h.Protocol, Config: h.Config}}
	for _, at := range p.Line()[1:] {
		header.Entries = append(header.Entries, sec.entriesFor(at)...)
	}
	return header
}

// entriesFor returns the step to a point of the second run as a recording has it, after its inputs.
func (sec *SecondRun) entriesFor(p *timeline.Point) []script.Entry {
	if sec.inputLog != nil {
		return sec.inputLog.EntriesFor(p)
	}
	if sec.doc != nil && sec.doc.FirstVisit(p) != nil {
		return sec.doc.EntriesFor(p)
	}
	return script.EntriesFor(p)
}

// guestQuestion is a question of another script that is asked at a point of this run.
type guestQuestion struct {
	entry *script.Entry
	at    *timeline.Point
}
