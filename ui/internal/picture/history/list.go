package history

import (
	"slices"

	"synod/engine/declare/chart"
)

// This file places a long history of versions: one to a line, beside a gutter like a commit graph's.

// placeList places the latest versions that fit within w by h, and returns their extent.
func (l *graphLayout) placeList(w, h int) (right, bottom int) {
	titleLines := len(l.wrap(l.title(1, l.Omitted+len(l.Versions)), w-l.r.Margin))
	first := max(0, len(l.Versions)-max(1, h/l.r.Line-titleLines))
	detail := 0
	if l.listColumns(detail, first)[4] > w {
		detail = 1
	}
	xs := l.listColumns(detail, first)
	right = l.placeTitle(l.wrap(l.title(detail, l.Omitted+first), w-l.r.Margin))
	pitch := l.r.Line + l.r.RowPadding/2
	yOf := func(i int) int { return (i - first + titleLines) * pitch }
	tracks := l.assignTracks(first)
	xOf := func(i int) int { return l.r.Margin + 2*l.r.BracketWidth*tracks[i] }
	for i := first; i < len(l.Versions); i++ {
		v, y := &l.Versions[i], yOf(i)
		for _, p := range v.Parents {
			if p < first {
				continue
			}
			l.stroke(xOf(p), yOf(p), xOf(p), y, chart.Span{Style: chart.Faint}, "")
			if tracks[p] != tracks[i] {
				l.stroke(xOf(p), y, xOf(i), y, chart.Span{Style: chart.Faint}, "")
			}
		}
		dot := chart.Span{Text: "○", Style: l.pathColour(i).Tone()}
		if v.IsLive {
			dot = chart.Span{Text: "●", Style: v.Value.Tone(), Owner: v.Value.Owner}
		}
		l.write(xOf(i), y, chart.Text{dot}, l.model(i))
		for k, text := range l.listCells(v, detail) {
			if xs[k+1]-l.r.BracketWidth <= w || k < 2 {
				right = max(right, l.write(xs[k]+l.chipIndent(k, v), y, text, l.model(i)))
			}
		}
	}
	return right, yOf(len(l.Versions))
}

func (l *graphLayout) listCells(v *chart.Version, detail int) [4]chart.Text {
	return [4]chart.Text{{v.Value}, v.Vector.At(detail), v.Writer, v.Fate}
}

// chipIndent returns the space before cell k of a version that aligns its value with those on chips.
func (l *graphLayout) chipIndent(k int, v *chart.Version) int {
	if k > 0 || v.Value.Has(chart.Filled) {
		return 0
	}
	return l.r.BracketWidth
}

// listColumns returns the x of each column for the versions from first on, and the width last.
func (l *graphLayout) listColumns(detail, first int) (xs [5]int) {
	xs[0] = l.r.Margin + 2*l.r.BracketWidth*(1+slices.Max(l.assignTracks(first)))
	for k := range 4 {
		w := 0
		for i := first; i < len(l.Versions); i++ {
			w = max(w, 2*l.chipIndent(k, &l.Versions[i])+l.width(l.listCells(&l.Versions[i], detail)[k]))
		}
		xs[k+1] = xs[k] + w + l.r.BracketWidth
	}
	return xs
}

// assignTracks returns the track in the gutter of each version from first on. A version keeps its track
// until the last one that replaces it.
func (l *graphLayout) assignTracks(first int) []int {
	lastChild := make([]int, len(l.Versions))
	for i, v := range l.Versions {
		lastChild[i] = i
		for _, p := range v.Parents {
			lastChild[p] = i
		}
	}
	tracks := make([]int, len(l.Versions))
	var owners []int // by track
	for i := first; i < len(l.Versions); i++ {
		track := slices.IndexFunc(owners, func(p int) bool { return lastChild[p] == i })
		if track < 0 { // a track that ends just above would look continued
			track = slices.IndexFunc(owners, func(p int) bool { return lastChild[p] < i-1 })
		}
		if track < 0 {
			track, owners = len(owners), append(owners, i)
		}
		tracks[i], owners[track] = track, i
	}
	return tracks
}
