package moments

import (
	"synod/engine/script"
	"synod/engine/timeline"
)

// Pass is a stretch of an author's script that has been played up to a rewind. A later pass replaces the text of the
// points that it visits again, so the Pass keeps what they had.
type Pass struct {
	End, BackTo *timeline.Point
	Text        map[*timeline.Point][]*script.Entry // only where a later pass has changed it
}

// KeepText preserves the text at p for the passes so far. It must be called before the script changes that text.
func (x *Index) KeepText(p *timeline.Point) {
	for _, pass := range x.Passes {
		if _, isKept := pass.Text[p]; !isKept {
			pass.Text[p] = x.notes[p]
		}
	}
}

// RereadPass returns the pass that the user is reading again, or nil. Choosing another line of t leaves that pass.
func (x *Index) RereadPass(t *timeline.Timeline) *Pass {
	line := t.Line()
	if len(x.ToReread) == 0 || x.ToReread[0].End != line[len(line)-1] {
		return nil
	}
	return x.ToReread[0]
}
