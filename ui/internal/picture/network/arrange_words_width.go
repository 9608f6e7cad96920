package network

// This file tells a screen how wide the picture has to be for the run's long values, so that the other panes of a large
// window take only columns that cost no letters.

// WholeWordsWidth returns about the width from which a picture keeps the run's long values whole, or 0 if it has none.
// It is 0 for logs too, because a log can grow to fill any width.
func (n *Network) WholeWordsWidth() int {
	switch {
	case n.wordRoom.value == 0 || (n.peers != nil && !n.hasLongValue()):
		return 0
	case n.wordRoom.width == 0:
		n.wordRoom.width = n.measureWholeWordsWidth()
	}
	return n.wordRoom.width
}

// PreferredWidth is WholeWordsWidth for a store whose coordinators have cards, or 0. Those columns are not worth a pane.
func (n *Network) PreferredWidth() int {
	if n.roleGroup == nil || n.WholeWordsWidth() == 0 {
		return 0
	}
	least, whole := (&arranger{net: n, w: minWholeWordsWidth}).leastRoleWidths(), n.wholeRoleWidths()
	return max(usualRoleWidth, whole.role) + max(usualRoleGap, whole.gap) + max(n.essentialReplicaWidth(), whole.replica) + least.ring
}

func (n *Network) measureWholeWordsWidth() int {
	a := &arranger{net: n}
	switch {
	case n.peers == nil:
		return n.wholeColumnsWidth()
	case a.needsRows():
		return max(a.wholeTableWidth(), n.essentialRingWidth())
	}
	return n.wholeTriangleWidth()
}

// maxNarrowRingValue is the longest value for which the narrowest cards beside a hash ring will do.
const maxNarrowRingValue = 9

// essentialRingWidth returns the width at which a store with a hash ring and coordinators' cards has whole labels, and
// replicas that need not leave out keys. It is 0 for other pictures, and if the run's values fit in less.
func (n *Network) essentialRingWidth() int {
	if n.roleGroup == nil || !n.hasHashRing || n.wordRoom.value <= maxNarrowRingValue {
		return 0
	}
	return usualRoleWidth + max(usualRoleGap, n.wholeRoleWidths().gap) + n.essentialReplicaWidth() + minCircleWidth
}

func (n *Network) wholeColumnsWidth() (width int) {
	for i, g := range n.groups {
		switch {
		case g.role.Sink:
			width += minSinkGap + n.wholeSinkWidth()
		case i == 0:
			width += n.wholeDecisionWidth(g)
		default:
			width += n.wholeLabelGap() + max(n.wholeDecisionWidth(g), n.wordRoom.label)
		}
	}
	return width
}

// wholeTableWidth returns the least width at which rows of peers keep every long value whole, or else gain no more.
func (a *arranger) wholeTableWidth() int {
	const maxWidth = maxGutter + maxRowWidth + maxCircleWidth

	cardWidth := max(a.net.peers.wholeRowWidth()-frameWidth, a.net.wholeQuorumNoteWidth()) + a.net.peers.textIndent() + 1
	clientWidth := 0
	for _, h := range a.net.outsiders() {
		for _, c := range h.group.wordSamples {
			clientWidth = max(clientWidth, h.group.textIndent()+c.measureTightLine())
		}
	}

	a.h = maxHeight
	for a.w = minWholeWordsWidth; a.w < maxWidth; a.w++ {
		s := a.newRowStack(stackedClients)
		hasWholeLabels := gutterLabelLimit(s.gutterWidth) >= a.net.wordRoom.label
		if hasWholeLabels && s.cardWidth >= cardWidth && s.cardWidth+s.ringWidth >= min(clientWidth, maxRowWidth) {
			break
		}
	}
	return a.w
}

// measureTightLine returns the width of a card's rows on one line, in their tight wording.
func (c *content) measureTightLine() int {
	const gap = 2
	width := -gap
	for i := range c.rows {
		width += gap + c.rows[i].format(tightForm, noPadding).Width()
	}
	return width
}
