package runscreen

import (
	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/widget/layout"
)

// borders moves the borders between the panes.
type borders struct {
	shared *shared
	view   *viewChoices
	replan func() // brings the plan up to date with view
}

func (b *borders) widenPicture(by int) tea.Cmd { return b.moveBorder(layout.Offsets{W: by}) }

// growPane makes the focused pane taller.
func (b *borders) growPane(by int) tea.Cmd {
	if b.view.isSideViewFocused { // moveBorder resizes the main pane, which must shrink for another pane to grow
		by = -by
	}
	return b.moveBorder(layout.Offsets{H: by})
}

// moveBorder enlarges the main pane, and says so if it cannot.
func (b *borders) moveBorder(by layout.Offsets) tea.Cmd {
	b.setOffsets(b.view.offsets)
	before := b.view.offsets
	b.setOffsets(layout.Offsets{W: before.W + by.W, H: before.H + by.H})
	switch {
	case b.shared.plan.division.Side.H == 0:
		b.shared.host.SetStatus(msgNoBorders)
	case b.view.offsets == before:
		b.shared.host.SetStatus(msgBorderAtLimit)
	}
	return nil
}

// setOffsets moves the borders as far as the layout allows.
func (b *borders) setOffsets(wanted layout.Offsets) {
	b.view.offsets = wanted
	b.replan()
	b.view.offsets = b.shared.plan.division.Offsets
}

// resetArrangement puts the borders and the nodes back in their default places.
func (b *borders) resetArrangement() tea.Cmd {
	b.view.offsets, b.shared.run.View.Order = layout.Offsets{}, nil
	b.shared.host.SetStatus(msgArrangementReset)
	return nil
}
