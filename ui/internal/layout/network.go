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
)

// NetworkPictureWidth returns the width of the picture and the narration in the network layout.
func NetworkPictureWidth(w, diagramWidth int) int {
	if diagramWidth > 0 && w-diagramWidth >= minSidePictureWidth {
		return max(w-max(diagramWidth, w*36/100), minSidePictureWidth)
	}
	return w
}

// ArrangeNetwork lays out the network layout. From the top it has the status line, the picture, the
// narration, the sequence diagram unless that is at the right, the selected choice and the keys.
func ArrangeNetwork(w, h int, req NetworkRequest) Layout {
	l := Layout{Header: canvas.Rect{W: w, H: 1}, Bar: TwoRowBar(w, h)}
	top := 1 + min(1, h/minSpacedHeight)
	width, rows := NetworkPictureWidth(w, req.DiagramWidth), h-top-1-req.ChoiceRows
	narration := max(minNarrationRows, min(req.ReservedRows, rows-req.LeastRows))
	picture, diagram := rows-narration, 0
	if spare := picture - max(req.IdealRows, minAiryRows) - minBelowDiagramRows; width == w && req.DiagramWidth > 0 && spare >= 0 {
		diagram = min(minBelowDiagramRows+spare*2/3, maxBelowDiagramRows)
		picture -= diagram
	}
	// A step that needs more rows takes them from the diagram. Only text that must be read moves the picture.
	wanted, required := req.NarrationRows+req.ExtraRows, max(req.RequiredRows, 1)+req.ExtraRows
	if req.Zoomed {
		required = wanted
	}
	fromDiagram := max(0, min(wanted-narration, diagram))
	narration, diagram = narration+fromDiagram, diagram-fromDiagram
	if diagram < minBelowDiagramRows-2 {
		narration, diagram = narration+diagram, 0
	}
	fromPicture := max(0, min(required-narration, picture-MinMainRows))
	narration, picture = narration+fromPicture, picture-fromPicture
	extra := min(req.ExtraRows, narration-1)

	l.Main = canvas.Rect{Y: top, W: width, H: picture}
	l.Narration = canvas.Rect{Y: top + picture, W: width, H: narration - extra}
	l.Choices = canvas.Rect{Y: h - 1 - req.ChoiceRows - extra, W: width, H: req.ChoiceRows + extra}
	if width < w {
		l.Below = canvas.Rect{X: width, Y: 2, W: w - width, H: h - 4}
	} else if diagram > 0 {
		l.Below = canvas.Rect{Y: l.Narration.Y + l.Narration.H + 1, W: w, H: diagram - 1}
	}
	return l
}
