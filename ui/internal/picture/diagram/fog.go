package diagram

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/timeline"
)

// LocalView restricts a scene to what one node can know (the fog): its own state, and the last messages
// that it exchanged with the others.
type LocalView struct {
	Node  engine.NodeID
	Sight *timeline.Sight // nil: show nothing about the other nodes
}

// hides reports whether the state of node id is outside the local view. A nil LocalView hides nothing.
func (e *LocalView) hides(id engine.NodeID) bool { return e != nil && e.Node != id }

// visibleKeys returns the column keys in use: all of them, or in a local view those that the
// viewing node knows.
func (sb *builder) visibleKeys() (keys []string) {
	if sb.LocalView == nil {
		return sb.now.keys
	}
	st := sb.sys.Role(sb.LocalView.Node).Strip
	if st == nil {
		return nil
	}
	seen := map[string]bool{"": true}
	add := func(k string) {
		if !seen[k] {
			seen[k] = true
			keys = append(keys, k)
		}
	}
	for _, c := range sb.now.cells[sb.LocalView.Node] {
		add(c.Key)
	}
	for _, k := range marksOf(sb.World.Node(sb.LocalView.Node), st) {
		if !k.Behind {
			add(k.Key)
		}
	}
	return keys
}

// addLastMessages fills the row of a hidden node with the last message received from it and the
// last one sent to it. Nodes on the viewer's own host get no text.
func (sb *builder) addLastMessages(x *Row, id engine.NodeID) {
	x.Up = true
	if st := sb.sys.Role(id).Strip; st != nil {
		x.InGrid, x.IsNonVoting, x.IsHidden = true, x.IsNonVoting || st.Apart, true
	}
	if sb.sys.HostOf(id) == sb.sys.HostOf(sb.LocalView.Node) {
		x.Up = sb.World.Up(id)
		return
	}
	if sb.LocalView.Sight == nil {
		x.Words = []Word{{Text: "?"}}
		return
	}
	if slices.Equal(x.Words, nothingReceived) { // another node on this host may have sent something
		x.Words = nil
	}
	if w := timeline.With(sb.LocalView.Sight.Heard, id); w != nil {
		x.Words = append(x.Words, Word{Text: "? said " + sb.formatExchange(w)})
	} else if len(x.Words) == 0 {
		x.Words = append(x.Words, nothingReceived...)
	}
	if w := timeline.With(sb.LocalView.Sight.Told, id); w != nil {
		x.Words = append(x.Words, Word{Text: "was sent " + sb.formatExchange(w)})
	}
}

// nothingReceived is the text for a host from which the viewing node has received nothing.
var nothingReceived = []Word{{Text: "? said nothing yet"}}

// formatExchange returns a message's label followed by the number of its step.
func (sb *builder) formatExchange(w *timeline.Word) string {
	full, _ := sb.messageLabel(w.Message)
	return full + " (" + strconv.Itoa(w.Step) + ")"
}
