package pane

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/internal/text/textwidth"
)

// Legend returns a line of at most maxWidth cells that explains the symbols in the picture and
// shows the gauges. The most obvious symbols are dropped first.
func Legend(v *View, maxWidth int) string {
	text := ""
	add := func(more string) {
		more = strings.TrimPrefix(text+"   "+more, "   ")
		if textwidth.Cells(more) <= maxWidth {
			text = more
		}
	}
	signs := v.currentScene().Legend()
	if len(signs) > 0 {
		add(signs[0])
		signs = signs[1:]
	}
	if !v.isCovered(CoverObserver) {
		for _, g := range v.World.System().Gauges() {
			if n := g.Read(v.observedWorld()); n >= g.From {
				add(strconv.Itoa(n) + " " + g.Name)
			}
		}
	}
	for _, sign := range signs {
		add(sign)
	}
	for _, k := range v.abbreviatedKinds() {
		add(k.Short + ": " + k.Name)
	}
	return text
}

// abbreviatedKinds returns the kinds of messages in flight whose short name is not a prefix of
// their full name.
func (v *View) abbreviatedKinds() (kinds []*engine.Kind) {
	p := v.World.Protocol()
	for i := range p.Kinds {
		k := &p.Kinds[i]
		if k.Short != "" && !strings.HasPrefix(strings.ToLower(k.Name), strings.ToLower(k.Short)) &&
			slices.ContainsFunc(v.World.Flight(), func(e engine.Envelope) bool { return e.Kind == k.ID }) {
			kinds = append(kinds, k)
		}
	}
	return kinds
}

func hostName(w *engine.World, h engine.HostID) string {
	return w.System().Protocol().NodeName(engine.NodeID(h))
}
