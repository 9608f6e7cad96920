package vector

import (
	"unicode/utf8"

	"synod/ui/internal/picture/diagram"
)

// boldWidths and plainWidths are the advance widths of printable ASCII in Helvetica, in thousandths
// of the font size. Arial and Liberation Sans have the same metrics.
var boldWidths = [95]uint16{
	278, 333, 474, 556, 556, 889, 722, 238, 333, 333, 389, 584, 278, 333, 278, 278, // space to /
	556, 556, 556, 556, 556, 556, 556, 556, 556, 556, 333, 333, 584, 584, 584, 611, // 0 to ?
	975, 722, 722, 722, 722, 667, 611, 778, 722, 278, 556, 722, 611, 833, 722, 778, // @ to O
	667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 333, 278, 333, 584, 556, // P to _
	333, 556, 611, 556, 611, 556, 333, 611, 611, 278, 278, 556, 278, 889, 611, 611, // ` to o
	611, 611, 389, 556, 333, 611, 556, 778, 556, 556, 500, 389, 280, 389, 584, // p to ~
}

var plainWidths = [95]uint16{
	278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, // space to /
	556, 556, 556, 556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556, // 0 to ?
	1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833, 722, 778, // @ to O
	667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556, // P to _
	333, 556, 556, 500, 556, 556, 278, 556, 556, 222, 222, 500, 222, 833, 556, 556, // ` to o
	556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584, // p to ~
}

// fontSize is in pixels.
const fontSize = 16

// symbolWidth is the width of a symbol that is drawn as a shape.
const symbolWidth = 13

// BoldWidth returns the width of s in bold type, in pixels.
func BoldWidth(s string) int { return textWidth(s, &boldWidths) }

// PlainWidth returns the width of s in regular type, in pixels.
func PlainWidth(s string) int { return textWidth(s, &plainWidths) }

func textWidth(s string, advances *[95]uint16) int {
	sum, marks := 0, 0
	for _, r := range s {
		switch {
		case shapes[r] != "":
			marks++
		case r >= ' ' && r < 0x7f:
			sum += int(advances[r-' '])
		case r < utf8.RuneSelf:
		case r == '·': // almost as narrow as a full stop
			sum += 333
		case r < 0x2e80:
			sum += 700
		default:
			sum += 1000
		}
	}
	return marks*symbolWidth + (sum*fontSize+999)/1000
}

// shapes holds SVG paths for the symbols that few fonts have, about 10 by 10 and centred on the
// origin.
var shapes = map[rune]string{
	'★': "M0-6 1.7-2 6-1.8 2.6 1 3.8 5.2 0 2.9-3.8 5.2-2.6 1-6-1.8-1.7-2z",
	'✓': "M-5 0-3-2-1 0.5 3.5-5 5.5-3.2-1 5z",
	'✗': "M-4-5.5 0-1.5 4-5.5 5.5-4 1.5 0 5.5 4 4 5.5 0 1.5-4 5.5-5.5 4-1.5 0-5.5-4z",
	'◂': "M3-5V5L-5 0z",
	'▸': "M-3-5V5L5 0z",
	'◆': "M0-5.5 5 0 0 5.5-5 0z",
	'▼': "M-5-4H5L0 5z",
	'‖': "M-3.5-5h2V5h-2zM1.5-5h2V5h-2z",
	'●': "M-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0z",
	'○': "M-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0zM-3 0a3 3 0 1 1 6 0a3 3 0 1 1-6 0z",
}

// Wrap breaks s into lines that are no wider than w in bold type.
func Wrap(s string, w int) []string { return diagram.Wrap(BoldWidth, s, w) }
