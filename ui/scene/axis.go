package scene

import (
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/show"
)

// Axis records every column and value that appears during a run. Column widths are derived from it,
// so that nothing moves sideways from one step to the next.
type Axis struct {
	keys       []string
	texts      map[string][]axisValue // every value that appears in a column, by column key
	heads      map[string]string
	values     []string // distinct values, in order of first appearance
	affixes    []string // prefixes and suffixes that all values share
	strip      *engine.Strip
	affixesFor int // len(values) when affixes was last computed
}

// Measure returns the Axis of the given points of a run, which may span several branches.
func Measure(run []*timeline.Point) *Axis {
	a := &Axis{}
	for _, p := range run {
		a.Add(p.State())
	}
	return a
}

// Add extends the axis with the columns and values of w.
func (a *Axis) Add(w *engine.World) {
	s := primaryStrip(w.System())
	if s == nil {
		return
	}
	if a.texts == nil {
		a.texts, a.heads = map[string][]axisValue{}, map[string]string{}
	}
	a.keys = a.mergeKeys(keysOf(w, s), s)
	for _, key := range a.keys {
		if h := w.System().Protocol().Named(fullHeading(w, s, key)); h != "" {
			a.heads[key] = h
		}
	}
	a.strip = s
	for _, n := range w.System().Nodes() {
		if st := w.System().Role(n.ID).Strip; st != nil {
			for _, c := range cellsOf(w, n.ID, st) {
				a.addValue(w, s, c)
			}
		}
	}
	for _, e := range w.Flight() {
		if st := w.System().Role(e.To).Strip; st != nil && st.Lands != nil {
			for _, c := range st.Lands(e.Message) {
				a.addValue(w, s, c)
			}
		}
	}
	for _, kind := range s.Known {
		for f := range w.Facts().Of(kind) {
			if c, ok := s.At(f); ok && !s.InTime {
				a.addValue(w, s, c)
			}
		}
	}
	if a.affixesFor != len(a.values) && !s.InTime { // values written by the user are never shortened
		a.affixes, a.affixesFor = a.commonTermSuffix(), len(a.values)
		var rest []string
		for _, v := range a.values {
			rest = append(rest, a.trimAffixes(v))
		}
		a.affixes = append(a.affixes, commonAffixes(rest)...)
	}
}

// wideAxis is the total width above which a suffix shared by all values is dropped.
const wideAxis = 70

// commonTermSuffix returns the term suffix, such as "@1", that all values share. It returns nil if
// there is none, or if the axis is narrow enough to keep it.
func (a *Axis) commonTermSuffix() []string {
	wide, first := 0, a.values[0]
	for _, at := range a.texts {
		most := 0
		for _, t := range at {
			most = max(most, len(t.text))
		}
		wide += most + 3
	}
	at := strings.LastIndexByte(first, '@')
	if wide <= wideAxis || at <= 0 || !allHave(a.values, first[at:], strings.HasSuffix) {
		return nil
	}
	return []string{first[at:]}
}

// addValue records that cell c appears in its column.
func (a *Axis) addValue(w *engine.World, s *engine.Strip, c engine.Cell) {
	text := w.System().Protocol().Named(show.Cell(s, c))
	if text == "" {
		return
	}
	t := axisValue{text, c.Known}
	if !slices.Contains(a.texts[c.Key], t) {
		a.texts[c.Key] = append(a.texts[c.Key], t)
	}
	if !slices.Contains(a.values, text) {
		a.values = append(a.values, text)
	}
}

// axisValue is a value that appears in a column at some step.
type axisValue struct {
	text  string
	known bool // drawn with a ✓
}

// mergeKeys returns the run's column keys merged with now, in display order. Versions keep the
// order in which they were written, even if another branch had a different one.
func (a *Axis) mergeKeys(now []string, s *engine.Strip) []string {
	first, then := a.keys, now
	if s.InTime {
		first, then = now, a.keys
	}
	out := slices.Clone(first)
	for _, k := range then {
		if !slices.Contains(out, k) {
			out = append(out, k)
		}
	}
	if !s.InTime {
		slices.SortStableFunc(out, s.Order)
	}
	return out
}

// trimAffixes removes from text the prefixes and suffixes that all values of the run share.
func (a *Axis) trimAffixes(text string) string {
	for _, cut := range a.affixes {
		if rest, ok := strings.CutPrefix(text, cut); ok && rest != "" {
			text = rest
		} else if rest, ok := strings.CutSuffix(text, cut); ok && rest != "" {
			text = rest
		}
	}
	return text
}

// commonAffixes returns the whole words that all values begin or end with, outermost first.
// Single-word values, such as "no-op", are ignored.
func commonAffixes(all []string) (cuts []string) {
	for {
		var long []string
		for _, v := range all {
			if strings.IndexFunc(v, isWordSeparator) > 0 {
				long = append(long, v)
			}
		}
		if len(long) < 2 {
			return cuts
		}
		head := long[0][:strings.IndexFunc(long[0], isWordSeparator)+1]
		tail := long[0][strings.LastIndexFunc(long[0], isWordSeparator):]
		cut := head
		if !allHave(long, head, strings.HasPrefix) {
			cut = tail
			if !allHave(long, tail, strings.HasSuffix) {
				return cuts
			}
		}
		if slices.ContainsFunc(all, func(v string) bool {
			return strings.ContainsFunc(cut, isWordSeparator) && v == strings.TrimFunc(cut, isWordSeparator)
		}) {
			return cuts // the affix is itself a value
		}
		cuts = append(cuts, cut)
		all = nil
		for _, v := range long {
			v = strings.TrimSuffix(strings.TrimPrefix(v, cut), cut)
			if v == "" {
				return cuts
			}
			all = append(all, v)
		}
	}
}

func isWordSeparator(r rune) bool { return r == ' ' || r == '=' || r == ':' }

// allHave reports whether has(v, part) holds for every v in all.
func allHave(all []string, part string, has func(s, part string) bool) bool {
	return !slices.ContainsFunc(all, func(v string) bool { return !has(v, part) })
}

// cellsOf returns the cells to draw for a node: those it holds and those it once held.
func cellsOf(w *engine.World, id engine.NodeID, s *engine.Strip) (cells []engine.Cell) {
	if s.Cells != nil {
		cells = slices.Clip(s.Cells(w.Node(id)))
	}
	if s.Ever != nil {
		cells = append(cells, s.Ever(w, id)...)
	}
	return cells
}

// keysOf returns the column keys mentioned by any fact, node or message in flight, in display
// order.
func keysOf(w *engine.World, s *engine.Strip) (keys []string) {
	seen := map[string]bool{"": true}
	add := func(k string) {
		if !seen[k] {
			seen[k] = true
			keys = append(keys, k)
		}
	}
	for _, kind := range s.Known {
		for f := range w.Facts().Of(kind) {
			if c, ok := s.At(f); ok {
				add(c.Key)
			}
		}
	}
	slices.Reverse(keys) // facts are listed newest first
	for _, n := range w.System().Nodes() {
		if st := w.System().Role(n.ID).Strip; st != nil {
			for _, c := range cellsOf(w, n.ID, st) {
				add(c.Key)
			}
			for _, m := range marksOf(w.Node(n.ID), st) {
				if !m.Behind {
					add(m.Key)
				}
			}
		}
	}
	for _, e := range w.Flight() {
		if st := w.System().Role(e.To).Strip; st != nil && st.Lands != nil {
			for _, c := range st.Lands(e.Message) {
				add(c.Key)
			}
		}
	}
	if !s.InTime {
		slices.SortStableFunc(keys, s.Order)
	}
	return keys
}

func marksOf(n engine.Node, s *engine.Strip) []engine.Mark {
	if s.Marks == nil {
		return nil
	}
	return s.Marks(n)
}

// fullHeading returns the unabbreviated heading of a column.
func fullHeading(w *engine.World, s *engine.Strip, key string) string {
	switch {
	case key == engine.Sole:
		return ""
	case s.InTime:
		for _, kind := range s.Known {
			for f := range w.Facts().Of(kind) {
				if c, ok := s.At(f); ok && c.Key == key {
					return c.Text
				}
			}
		}
		return ""
	case s.Compare == nil && s.Axis != "":
		return s.Axis + " " + key
	}
	return key
}

// usesFullHeadings reports whether each heading includes the axis name ("slot 3" rather than "3").
// If that would make the columns wider, the name appears once, at the end of the axis.
func (a *Axis) usesFullHeadings(s *engine.Strip) bool {
	wide := len("slot") + 3
	for _, v := range a.values {
		wide = max(wide, len(a.trimAffixes(v)))
	}
	return s.Compare != nil || s.InTime || len(s.Axis)+3 <= wide && len(a.keys) <= maxNamedColumns
}

// maxNamedColumns is the largest number of columns whose headings include the axis name.
const maxNamedColumns = 6

// heading returns the heading of a column, abbreviated if space requires.
func (a *Axis) heading(w *engine.World, s *engine.Strip, key string) string {
	if !a.usesFullHeadings(s) {
		return key
	}
	return w.System().Protocol().Named(fullHeading(w, s, key))
}

// directionLabel returns the caption that explains the direction of the axis, such as "→ higher".
func (a *Axis) directionLabel(s *engine.Strip) string {
	switch {
	case !a.usesFullHeadings(s):
		return "→ " + s.Axis
	case s.Way != "":
		return "→ " + s.Way
	}
	return ""
}

// finalHeading returns the heading that a column has by the end of the run, to reserve its width.
func (a *Axis) finalHeading(key string) string {
	if a.strip == nil || !a.usesFullHeadings(a.strip) {
		return key
	}
	return a.heads[key]
}

// Called returns the short display name of a value: without the affixes that all values of the run
// share, and without its term or version number.
func (a *Axis) Called(value string) string {
	value = a.trimAffixes(show.Clean(value))
	if value == "-" || strings.HasPrefix(value, "-@") {
		return "empty"
	}
	return a.trimAffixes(Unnumbered(value))
}

// Unnumbered returns a value without its term or version number: "b" for "b@2".
func Unnumbered(value string) string { return versionSuffix.ReplaceAllString(value, "$1") }

var versionSuffix = regexp.MustCompile(`@\w*[:.]?\d+(✓?)$`)
