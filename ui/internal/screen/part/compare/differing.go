package compare

import (
	"strconv"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

// This file draws only what differs between two states, for a window in which two networks would not be
// readable.

// minDifferingRows is the height that text leaves to the list.
const minDifferingRows = 6

// differingRow is something that differs, as each run has it. A side that lacks it is empty.
type differingRow struct {
	label string
	texts [2]string
	style canvas.Style
}

// listDiffering returns the differences between two states of the same nodes: what clients were told,
// the nodes' fields, and the messages in flight.
func listDiffering(d *timeline.Difference, worlds [2]*engine.World) (rows []differingRow) {
	protocols := [2]*engine.Protocol{worlds[0].Protocol(), worlds[1].Protocol()}
	for k := range max(len(d.Ops[0]), len(d.Ops[1])) {
		row := differingRow{label: "⇒", style: canvas.Plain.Bold()}
		for i, ops := range d.Ops {
			if k < len(ops) && ops[k].Outcome != engine.Pending {
				row.texts[i] = narrate.Outcome(protocols[i], outlook.WithCardResponse(worlds[i], ops[k]))
			}
		}
		if row.texts != [2]string{} {
			rows = append(rows, row)
		}
	}
	for _, n := range d.Nodes {
		label := protocols[0].NodeName(n.ID)
		if n.Up[0] != n.Up[1] {
			state := map[bool]string{true: "up", false: "down"}
			rows, label = append(rows, differingRow{label, [2]string{state[n.Up[0]], state[n.Up[1]]}, canvas.Fresh.Bold()}), ""
		}
		for _, f := range n.Fields {
			row := differingRow{label: label, style: canvas.Fresh.Bold()}
			for i, p := range protocols {
				row.texts[i] = p.FieldName(f.ID) + ": " + p.Named(narrate.DashIfEmpty(f.Text[i]))
			}
			rows, label = append(rows, row), ""
		}
	}
	for k := range max(len(d.Flight[0]), len(d.Flight[1])) {
		row := differingRow{label: "▶", style: canvas.Plain}
		for i, messages := range d.Flight {
			if k < len(messages) {
				row.texts[i] = narrate.WithDisplayNamesIn(worlds[i], narrate.Message(protocols[i], messages[k]))
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// drawDiffering draws the rows into the two pictures' canvases, at the same heights. It counts those that
// do not fit.
func drawDiffering(sides [2]*canvas.Canvas, rows []differingRow, moreKey string) {
	w, h := sides[0].Size()
	indent := 0
	for _, row := range rows {
		indent = max(indent, textwidth.Cells(row.label)+1)
	}
	if len(rows) == 0 {
		sides[0].Text(0, 0, "No node or message differs now.", canvas.Muted)
	}
	y := 0
	for n, row := range rows {
		lines := [2][]string{textwidth.Wrap(narrate.Clean(row.texts[0]), w-indent), textwidth.Wrap(narrate.Clean(row.texts[1]), w-indent)}
		height := max(len(lines[0]), len(lines[1]))
		if y+height+min(1, len(rows)-n-1) > h {
			sides[1].Text(0, min(y, h-1), "… "+strconv.Itoa(len(rows)-n)+" more · "+moreKey, canvas.Select)
			return
		}
		for i, c := range sides {
			if row.texts[i] != "" {
				c.Text(0, y, row.label, canvas.Plain.Bold())
			}
			for k, line := range lines[i] {
				c.Text(indent, y+k, line, row.style)
			}
		}
		y += height
	}
}
