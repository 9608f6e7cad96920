package document

import (
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/file/recfile"
)

// played is a script with the entries that belong to each of its points.
type played struct {
	head   *script.Head
	visits []*visit
	at     map[*timeline.Point][]*visit
}

// visit is the start of a script or a move, with the entries up to the next move.
type visit struct {
	point   *timeline.Point
	move    *script.Entry // nil for the start
	entries []*script.Entry
}

func play(s *script.Script) (*played, error) {
	start, err := s.World(presets.Protocols())
	if err != nil {
		return nil, err
	}
	player := script.NewPlayer(s, start)
	player.Timeline().EnableEviction()
	p := &played{head: &s.Head, at: map[*timeline.Point][]*visit{}}
	p.addVisit(player.At(), nil)
	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if event.Entry.Moves() {
			p.addVisit(event.Point, event.Entry)
			continue
		}
		last := p.visits[len(p.visits)-1]
		last.entries = append(last.entries, event.Entry)
	}
	return p, nil
}

func (p *played) addVisit(point *timeline.Point, move *script.Entry) {
	v := &visit{point: point, move: move}
	p.visits, p.at[point] = append(p.visits, v), append(p.at[point], v)
}

func (p *played) end() *timeline.Point { return p.visits[len(p.visits)-1].point }

// matchPoints returns the point of other for each point of p that it has too.
func (p *played) matchPoints(other *played) map[*timeline.Point]*timeline.Point {
	matches := map[*timeline.Point]*timeline.Point{p.visits[0].point: other.visits[0].point}
	for _, v := range p.visits {
		if parent := matches[v.point.Parent]; parent != nil {
			if child := recfile.ChildLike(parent, v.point); child != nil {
				matches[v.point] = child
			}
		}
	}
	return matches
}

// annotatedVisits returns the visits to a point that have narration or a chapter title.
func (p *played) annotatedVisits(point *timeline.Point) []*visit {
	return slices.DeleteFunc(slices.Clone(p.at[point]), func(v *visit) bool {
		return v.entriesOf(script.Narrate) == nil && v.entriesOf(script.Chapter) == nil
	})
}

func (v *visit) entriesOf(kind script.EntryKind) (found []*script.Entry) {
	for _, e := range v.entries {
		if e.Kind == kind {
			found = append(found, e)
		}
	}
	return found
}

// paragraphs returns those of the visit's entries of one kind.
func (v *visit) paragraphs(kind script.EntryKind) (all []string) {
	for _, e := range v.entriesOf(kind) {
		all = append(all, strings.Split(e.Text, "\n")...)
	}
	return all
}
