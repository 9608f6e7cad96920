package export

import (
	"io"

	"synod/engine/timeline"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/picture/diagram"
)

// Picture is a range of a run to be drawn for a printed page.
type Picture struct {
	Title    string
	Line     []*timeline.Point // the run's points, from its start
	From, To int               // the first and last step, inclusive, counting from 1
	ASCII    bool              // write only ASCII
	Messages bool              // also show the messages that are still in flight at the end

	Run *transcript.PlayedRun // if set, the picture also names the delays after its last step

	network bool    // draw the network after the last step instead
	asks    bool    // see Panel
	figure  *Figure // if set, drawn instead
}

// pageWidth is the width of an A4 page within its margins, at 96 pixels per inch.
const pageWidth = 720.0

// SVG writes the range as a sequence diagram. Time runs down, with a row per step, a line per node,
// and a labelled arrow from where each message was sent to where it was delivered.
func (p Picture) SVG(out io.Writer) error {
	if p.figure != nil {
		return p.figure.writeScaled(out, p.Title, true)
	}
	f, to := &Figure{Run: p.Run, ASCII: p.ASCII, Messages: p.Messages}, min(p.To, len(p.Line)-1)
	if p.network {
		f.Panels = []Panel{{At: p.Line[to], Since: p.Line[to], showsStep: true, asks: p.asks}}
	} else {
		f.Time = diagram.SequenceOf(p.Line, max(1, p.From), to)
	}
	return f.writeScaled(out, p.Title, true)
}
