package history

import (
	"slices"

	"synod/engine/declare/chart"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/diagram"
)

// This file judges whether the history of one of two endings keeps its argument in half of a window.

// findDecisive notes what a table has to show of an ending with some findings. Its columns must still have the protocol's ranks.
func (p *Picture) findDecisive(t *chart.Table, findings []recap.Finding) {
	p.needsVectors = slices.ContainsFunc(findings, func(f recap.Finding) bool {
		return f.Kind == recap.Siblings || f.Kind == recap.Split || f.Kind == recap.Overwritten
	})
	isDecided := slices.ContainsFunc(t.Columns, hasDecision) // by a ballot, which those that the notes refer to explain
	for _, column := range t.Columns {
		if p.needsVectors || column.Rank == chart.Cited || (isDecided && column.Rank > chart.Old) {
			p.decisive = append(p.decisive, column.Key)
		}
	}
}

// lastDetailWithVectors is the least level of detail at which the store's cells have their vectors.
const lastDetailWithVectors = 1

// countOmissions returns how many decisive columns the layout hides, or shortens although their vectors matter.
func (l *tableLayout) countOmissions() int {
	omissions := len(l.decisive)
	for _, sl := range l.slots {
		isShortened := l.needsVectors && sl.detail > lastDetailWithVectors
		if !sl.isPlaceholder() && !isShortened && slices.Contains(l.decisive, l.Columns[sl.column].Key) {
			omissions--
		}
	}
	return omissions
}

// CountLosses returns how many more of the columns that decide an ending are whole in the width full than in half.
func (p *Picture) CountLosses(r *diagram.Ruler, half, full, h int) int {
	return max(0, p.arrange(r, half, h).omissions-p.arrange(r, full, h).omissions)
}
