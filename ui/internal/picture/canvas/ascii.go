package canvas

import (
	"synod/ui/internal/text/fallback"
	"synod/ui/internal/text/signs"
	"synod/ui/internal/text/textwidth"
)

// ASCII returns s with each character replaced by its ASCII fallback, keeping its width.
func ASCII(s string) string { return fallback.Cells(s) }

// SetASCIIOperators sets whether ≤, ≥ and ≠ are drawn as <=, >= and !=. An ASCII canvas always does that.
func (c *Canvas) SetASCIIOperators(on bool) { c.g.spells = on }

// spellSigns returns s as it is drawn in at most maxWidth cells. In ASCII, a sign such as ≤ takes two.
func (c *Canvas) spellSigns(s string, maxWidth int) string {
	if (!c.g.ascii && !c.g.spells) || !signs.Has(s) {
		return s
	}
	if spelled := signs.Spell(s); textwidth.Cells(spelled) <= maxWidth {
		return spelled
	}
	return signs.SpellTightly(s)
}
