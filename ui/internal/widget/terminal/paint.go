package terminal

import (
	"strings"

	"github.com/charmbracelet/x/ansi"

	"synod/ui/internal/picture/canvas"
)

// PaintBackground gives every cell of a frame the theme's own colours in place of the terminal's.
func PaintBackground(frame string, theme *canvas.Theme) string {
	base := ansi.Style{}.ForegroundColor(theme.Foreground(canvas.Plain)).BackgroundColor(theme.Background()).String()
	return base + strings.NewReplacer(ansi.ResetStyle, ansi.ResetStyle+base, "\n", "\n"+base).Replace(frame) + ansi.ResetStyle
}
