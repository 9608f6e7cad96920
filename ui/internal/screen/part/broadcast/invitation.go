package broadcast

import (
	"fmt"
	"strings"

	"rsc.io/qr"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/overlay"
)

// invitation is the overlay with the lecture's address and its QR code.
type invitation struct {
	overlay.Dismissable
	*Lecture
	code  *qr.Code
	ascii bool // there are no half blocks to draw the code with
}

// Invitation returns the overlay that shows where to follow the lecture, or nil if it has no address.
func (l *Lecture) Invitation(ascii bool) overlay.Overlay {
	if l == nil || l.config.URL == "" {
		return nil
	}
	// Scheme and host are case-insensitive, and capitals make a smaller code. An address always fits.
	code, _ := qr.Encode(strings.ToUpper(l.config.URL), qr.L)
	return &invitation{Lecture: l, code: code, ascii: ascii}
}

const (
	quietZone    = 4 // empty modules around a QR code, which cameras need
	addressWidth = 36
)

// Draw draws the code as large as the window allows, and the address beside it.
func (v *invitation) Draw(_ overlay.Host, c *canvas.Canvas) {
	w, h := c.Size()
	size := v.code.Size + 2*quietZone
	scale := max(0, min((h-2)*2/(size+1), (w-addressWidth)/size))
	if v.ascii {
		scale = 0
	}
	codeW, codeH := size*scale, (size*scale+1)/2
	textW, followers := min(w-codeW-9, 44), 0
	if v.config.Room != nil {
		followers = v.config.Room.Tally().Pages
	}
	paragraphs := []widget.Paragraph{
		{Text: v.config.URL, Style: canvas.Select.Bold()}, {Text: " "},
		{Text: v.config.Reach}, {Text: " "},
		{Text: fmt.Sprintf("Followers: %d", followers)},
	}
	if v.problem != "" {
		paragraphs = append(paragraphs, widget.Paragraph{Text: " "}, widget.Paragraph{Text: v.problem})
	}
	text := widget.WrapParagraphs(paragraphs, textW)
	rows := max(codeH, len(text))
	inside, _ := widget.CenterBox(c, "follow on your own screen", codeW+5+textW, 2+rows)
	background := c.Theme().Background()
	v.drawCode(inside, scale, int(background.R)+int(background.G)+int(background.B) < 3*128)
	w, _ = inside.Size()
	widget.DrawLines(inside.In(canvas.Rect{X: codeW + 1, W: w - codeW - 1, H: rows}), max(0, (codeH-len(text))/2), text)
}

// drawCode draws the code in half blocks. On a dark background it draws the light modules, so that
// the code is always dark on light.
func (v *invitation) drawCode(c *canvas.Canvas, scale int, darkBackground bool) {
	end := (v.code.Size + 2*quietZone) * scale
	filled := func(x, y int) bool {
		return y < end && v.code.Black(x/scale-quietZone, y/scale-quietZone) != darkBackground
	}
	for y := 0; y < end; y += 2 {
		for x := range end {
			glyph := " "
			switch upper, lower := filled(x, y), filled(x, y+1); {
			case upper && lower:
				glyph = "█"
			case upper:
				glyph = "▀"
			case lower:
				glyph = "▄"
			}
			c.Put(x, y/2, glyph, canvas.Plain)
		}
	}
}
