package layout

import "synod/ui/canvas"

// NetworkRequest is what the network layout depends on besides the size of the window.
type NetworkRequest struct {
	LeastRows, IdealRows int // of the picture: with which it stays whole, and beyond which it gains nothing

	ReservedRows  int // that are kept for narration at every step, so that the picture does not move
	RequiredRows  int // that the user must be able to read at this step
	NarrationRows int // that this step has, with its reason
	ChoiceRows    int // that are kept for the selected choice
	ExtraRows     int // that the selected choice and a search's answer need beyond those

	DiagramWidth int  // that the sequence diagram needs; 0 hides it
	Zoomed       bool // all narration is shown, at the cost of the picture
}

const (
	minNarrationRows = 2
	// minSidePictureWidth is how wide the picture stays when the diagram is beside it.
	minSidePictureWidth = 108
	// minAiryRows is the height that the picture keeps for its links before a diagram appears below it.
	minAiryRows = 17
	// minBelowDiagramRows and maxBelowDiagramRows limit that diagram, with the blank row above it.
	minBelowDiagramRows, maxBelowDiagramRows = 8, 24
	// minSpacedHeight is the window height from which a blank row follows the status line.
	minSpacedHeight = 34
	// basePictureRows is the picture's height at 80×24. With more, it leaves a blank row below it.
	basePictureRows = 16
	// minListWidth and minListRows are the least room for the list of key moments.
	minListWidth, minListRows = 46, 6
)

// NetworkPictureWidth returns the width of the picture and the narration in the network layout.
func NetworkPictureWidth(w, diagramWidth int) int {
	if diagramWidth > 0 && w-diagramWidth >= minSidePictureWidth {
		return max(w-max(diagramWidth, w*36/100), minSidePictureWidth)
	}
	return w
}

// ArrangeNetwork lays out the network layout. From the top it has the status line, the picture, the
// narration, the sequence diagram unless that is at the right, the selected choice, the timeline and the
// keys. The list of key moments gets what the picture and the diagram do not need.
func ArrangeNetwork(w, h int, req NetworkRequest) Layout {
	l := Layout{Header: canvas.Rect{W: w, H: 1}, Timeline: canvas.Rect{Y: h - 2, W: w, H: 1}, Bar: TwoRowBar(w, h)}
	l.Bar.Status.Y--
	top := 1 + min(1, h/minSpacedHeight)
	width, rows := NetworkPictureWidth(w, req.DiagramWidth), h-top-2-req.ChoiceRows
	narration := max(minNarrationRows, min(req.ReservedRows, rows-req.LeastRows))
	picture, diagram := rows-narration, 0
	if spare := picture - max(req.IdealRows, minAiryRows) - minBelowDiagramRows; width == w && req.DiagramWidth > 0 && spare >= 0 {
		diagram = min(minBelowDiagramRows+spare*2/3, maxBelowDiagramRows)
		picture -= diagram
	}
	list := 0
	if spare := picture - max(req.IdealRows, minAiryRows) - minListRows; width < w && spare >= 0 {
		list = minListRows + spare*2/3
		picture -= list
	}
	gap := 0
	if picture > max(basePictureRows, req.LeastRows) {
		gap = 1
		picture--
	}
	// A step that needs more rows takes them from the list or the diagram, then from the gap. Only text that must be read moves the picture.
	wanted, required := req.NarrationRows+req.ExtraRows, max(req.RequiredRows, 1)+req.ExtraRows
	if req.Zoomed {
		required = wanted
	}
	fromList := max(0, min(wanted-narration, list))
	narration, list = narration+fromList, list-fromList
	fromDiagram := max(0, min(wanted-narration, diagram))
	narration, diagram = narration+fromDiagram, diagram-fromDiagram
	if diagram < minBelowDiagramRows-2 {
		narration, diagram = narration+diagram, 0
	}
	if wanted > narration {
		narration, gap = narration+gap, 0
	}
	fromPicture := max(0, min(required-narration, picture-MinMainRows))
	narration, picture = narration+fromPicture, picture-fromPicture
	extra := min(req.ExtraRows, narration-1)

	l.Main = canvas.Rect{Y: top, W: width, H: picture}
	l.Narration = canvas.Rect{Y: top + picture + gap, W: width, H: narration - extra}
	l.Choices = canvas.Rect{Y: h - 2 - req.ChoiceRows - extra, W: width, H: req.ChoiceRows + extra}
	l.placeDiagramAndList(h, req.DiagramWidth, diagram+list)
	return l
}

// The heights of a history: the least that is readable, and that beyond which it gains little.
const MinHistoryRows, IdealHistoryRows = 11, 17

// The smallest window that has the history beside the network, and the least width of each.
const (
	minHistoryWindowW, minHistoryWindowH = 120, 40
	minHistoryWidth, minNetworkWidth     = 48, 72
)

// CutHistory returns the rectangle for a history beside the network, which is empty in a small window. It
// takes it from the top of a diagram at the right, or else from the network if that still fits.
func (l *Layout) CutHistory(w, h int, fits func(w, h int) bool) (history canvas.Rect) {
	switch {
	case w < minHistoryWindowW || h < minHistoryWindowH:
	case l.Main.W < w:
		history = l.Below
		history.H = max(IdealHistoryRows, l.Below.H*2/5)
		l.Below.Y, l.Below.H = l.Below.Y+history.H+1, l.Below.H-history.H-1
	default:
		for networkW := max(minNetworkWidth, w/2); w-networkW >= minHistoryWidth; networkW += 2 {
			if fits(networkW, l.Main.H) {
				l.Main.W = networkW
				return canvas.Rect{X: networkW, Y: l.Main.Y, W: w - networkW, H: l.Main.H}
			}
		}
	}
	return history
}

// placeDiagramAndList places the sequence diagram and the list of key moments. So many rows are free below
// the narration.
func (l *Layout) placeDiagramAndList(h, diagramWidth, rows int) {
	w := l.Header.W
	free := canvas.Rect{Y: l.Narration.Y + l.Narration.H + 1, W: l.Main.W, H: max(0, rows-1)}
	switch listWidth := min(w-diagramWidth, w*45/100); {
	case l.Main.W < w:
		l.Below = canvas.Rect{X: l.Main.W, Y: 2, W: w - l.Main.W, H: h - 5}
		l.Moments = free
	case listWidth >= minListWidth:
		l.Below, l.Moments = free, free
		l.Below.W = w - listWidth
		l.Moments.X, l.Moments.W = l.Below.W, listWidth
	default:
		l.Below = free
	}
}
