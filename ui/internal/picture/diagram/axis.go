package diagram

import (
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
)

// Axis records every column and value that appears during a run. Column widths are derived from it,
// so that nothing moves sideways from one step to the next. Of a long run it has the newest columns only.
type Axis struct {
	keys       []string
	texts      map[string][]axisValue // every value that appears in a column, by column key
	heads      map[string]string
	values     []string // distinct values, in order of first appearance
	affixes    []string // prefixes and suffixes that all values share
	strip      *engine.Strip
	affixesFor int // len(values) when affixes was last computed

	isNoOp func(value string) bool // the protocol's IsNoOp; may be nil

	valueIndex map[string]int // the first index in values of each value without its affixes
	widest     int            // the length of the longest of those
	recent     [2]*contents   // see contentsOf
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
	a.isNoOp = w.System().Protocol().IsNoOp
	s := primaryStrip(w.System())
	if s == nil {
		return
	}
	if a.texts == nil {
		a.texts, a.heads = map[string][]axisValue{}, map[string]string{}
	}
	now := a.contentsOf(w, s)
	a.keys = a.mergeKeys(now.keys, s)
	for _, key := range a.keys {
		if h := w.Protocol().Named(now.fullHeading(s, key)); h != "" {
			a.heads[key] = h
		}
	}
	a.strip = s
	for _, n := range w.System().Nodes() {
		for _, c := range now.cells[n.ID] {
			a.addValue(w, s, c)
		}
	}
	for _, c := range cellsInFlight(w) {
		a.addValue(w, s, c)
	}
	if !s.InTime {
		for _, k := range now.known {
			a.addValue(w, s, k.Cell)
		}
	}
	if a.affixesFor != len(a.values) {
		a.indexValues()
	}
}

// indexValues finds the affixes of the values, and indexes the values without them.
func (a *Axis) indexValues() {
	a.affixesFor = len(a.values)
	if !a.strip.InTime { // values written by the user are never shortened
		a.affixes = a.commonTermSuffix()
		rest := prose.FormatEach(a.values, a.trimAffixes)
		a.affixes = append(a.affixes, commonAffixes(rest)...)
	}
	a.valueIndex, a.widest = make(map[string]int, len(a.values)), 0
	for i, v := range slices.Backward(a.values) {
		short := a.trimAffixes(v)
		a.valueIndex[short], a.widest = i, max(a.widest, len(short))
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
	text := w.Protocol().Named(narrate.Cell(s, c))
	if text == "" {
		return
	}
	t := axisValue{text, c.Known}
	if slices.Contains(a.texts[c.Key], t) {
		return
	}
	a.texts[c.Key] = append(a.texts[c.Key], t)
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
// order in which they were written, even if another branch had a different one. If there are too many,
// it returns now.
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
	if len(out) > maxColumns {
		return now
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

// usesFullHeadings reports whether each heading includes the axis name ("slot 3" rather than "3").
// If that would make the columns wider, the name appears once, at the end of the axis.
func (a *Axis) usesFullHeadings(s *engine.Strip) bool {
	wide := max(len("slot")+3, a.widest)
	return s.Compare != nil || s.InTime || (len(s.Axis)+3 <= wide && len(a.keys) <= maxNamedColumns)
}

// maxNamedColumns is the largest number of columns whose headings include the axis name.
const maxNamedColumns = 6

// heading returns the heading of a column, abbreviated if space requires.
func (a *Axis) heading(now *contents, s *engine.Strip, key string) string {
	if !a.usesFullHeadings(s) {
		return key
	}
	return now.world.Protocol().Named(now.fullHeading(s, key))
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

// ShortName returns the short display name of a value: without the affixes that all values of the run
// share, and without its term or version number.
func (a *Axis) ShortName(value string) string {
	value = a.trimAffixes(narrate.Clean(value))
	switch {
	case value == "-":
		return narrate.EmptyValue
	case a.isNoOp != nil && a.isNoOp(value):
		return "no-op"
	}
	return a.trimAffixes(Unnumbered(value))
}

// Unnumbered returns a value without its term or version number: "b" for "b@2".
func Unnumbered(value string) string { return versionSuffix.ReplaceAllString(value, "$1") }

var versionSuffix = regexp.MustCompile(`@\w*[:.]?\d+(✓?)$`)
