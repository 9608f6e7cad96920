//go:build !course

package canvas

import (
	"strings"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"
)

// Lipgloss returns s as a Lip Gloss style, for text outside a canvas.
func (t *Theme) Lipgloss(s Style) lipgloss.Style {
	s = t.resolve(s)
	st := lipgloss.NewStyle().Bold(s.IsBold()).Reverse(s.IsReverse() && !s.isTint()).Underline(s.IsUnderlined())
	if c := t.paperOf(s); c != nil {
		st = st.Background(c).Foreground(ansi.Convert256(t.Foreground(Plain))) // the terminal's own colour may not suit it
	}
	if c := t.inkOf(s); c != nil {
		if st.GetReverse() && t.shade != nil { // likewise for the text on a solid fill
			st = st.Background(ansi.Convert256(t.Background()))
		}
		return st.Foreground(c)
	}
	return st.Faint(t.dims && (s.Role() == Muted || s.Role() == Faint) && !s.IsBold())
}

// formatSGR returns the escape sequence with which Lip Gloss starts text in the style s.
func (t *Theme) formatSGR(s Style) string {
	code, _, _ := strings.Cut(t.Lipgloss(s).Render("x"), "x")
	return code
}
