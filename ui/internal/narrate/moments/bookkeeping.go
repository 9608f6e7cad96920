package moments

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

// This file finds the bookkeeping of simulated time, at which the step keys do not stop: time that merely passes, and
// all but the last step of a round in which failure detectors suspect or trust other nodes.

// IsBookkeeping reports whether the step to p has nothing to show by itself. next is the first later choice that is
// not a wait, or zero if that is unknown. The caller must also stop where DescribePause has a reason.
func (x *Index) IsBookkeeping(p *timeline.Point, next engine.Choice) bool {
	if !p.Timing.Timed() || len(x.Text.TextAt(p)) > 0 || p.Name != "" || narrate.FindNewViolation(p) >= 0 {
		return false
	}
	if p.Choice.Verb == engine.Wait {
		m := x.At(p)
		return m == nil || m.Step != p.Step
	}

	_, continuesRound := readDetection(p.State(), next)
	return continuesRound && isQuietDetection(p)
}

// detection is a step in which a node's failure detector changes its mind about a peer.
type detection struct {
	node, peer  engine.NodeID
	isSuspicion bool
}

func readDetection(w *engine.World, c engine.Choice) (d detection, ok bool) {
	if c.Verb != engine.FireTimer {
		return d, false
	}
	detector := declare.RoleOf(w.System(), c.From)
	if detector.Detects == nil {
		return d, false
	}
	peer, isSuspicion := detector.Detects(c.Kind)
	return detection{c.From, engine.NodeID(peer), isSuspicion}, peer != ""
}

// isQuietDetection reports whether the step to p is a detection without further effects, such as a request that turns
// to a fallback node.
func isQuietDetection(p *timeline.Point) bool {
	if _, ok := readDetection(p.State(), p.Choice); !ok {
		return false
	}
	step := p.Explain()
	return step != nil && len(step.Sent) == 0
}

// AtPause is like At for a run that is paused at p. After a round of detections, the moment sums up that round.
func (x *Index) AtPause(p *timeline.Point) *Moment {
	if !p.Timing.Timed() || narrate.FindNewViolation(p) >= 0 || !isQuietDetection(p) {
		return x.At(p)
	}

	w := p.State()
	last, _ := readDetection(w, p.Choice)
	peers := map[engine.NodeID][]engine.NodeID{}
	first, isAboutOnePeer := p.Step, true
	for q := p; q.Timing.Timed(); q = q.Parent {
		if q.Choice.Verb == engine.Wait {
			continue
		}
		d, ok := readDetection(w, q.Choice)
		if !ok || d.isSuspicion != last.isSuspicion {
			break
		}
		peers[d.node] = append(peers[d.node], d.peer)
		first, isAboutOnePeer = q.Step, isAboutOnePeer && d.peer == last.peer
	}

	isMergedAlready := isAboutOnePeer && last.isSuspicion
	if first == p.Step || isMergedAlready {
		return x.At(p)
	}
	return &Moment{Moment: describeRound(w.System(), peers, last.isSuspicion), First: first, Stop: p.Step, Step: p.Step}
}

// maxRoundClauses is the number of clauses that fit in a caption.
const maxRoundClauses = 4

// describeRound returns a caption such as "A and B suspect C; C suspects A and B." peers is by detecting node.
func describeRound(sys *engine.System, peers map[engine.NodeID][]engine.NodeID, isSuspicion bool) explain.Moment {
	listNames := func(ids []engine.NodeID) string {
		var names []string
		for _, n := range sys.Nodes() {
			if slices.Contains(ids, n.ID) {
				names = append(names, narrate.Clean(sys.Protocol().NodeName(n.ID)))
			}
		}
		return prose.List(names)
	}
	verb, suffix := "trust", " again"
	m := explain.Moment{Kind: explain.Declared, IsDeclared: true, Reason: "The failure detectors have heard from those nodes."}
	if isSuspicion {
		verb, suffix = "suspect", ""
		m.Reason = "A silent node may have crashed, be slow, or be cut off: no other node can know which."
	}
	formatClause := func(nodes []engine.NodeID, object string) string {
		return listNames(nodes) + " " + prose.Plural(len(nodes), verb+"s", verb) + " " + object + suffix
	}

	// Nodes that have the same peers share a clause.
	var objects []string
	subjects := map[string][]engine.NodeID{}
	for _, n := range sys.Nodes() {
		if peers[n.ID] == nil {
			continue
		}
		object := listNames(peers[n.ID])
		if subjects[object] == nil {
			objects = append(objects, object)
		}
		subjects[object] = append(subjects[object], n.ID)
		m.Nodes = append(m.Nodes, n.ID)
	}

	clauses := prose.FormatEach(objects, func(object string) string { return formatClause(subjects[object], object) })
	if len(clauses) > maxRoundClauses {
		clauses = []string{formatClause(m.Nodes, "other nodes")}
	}
	m.Headline = strings.Join(clauses, "; ") + "."
	return m
}
