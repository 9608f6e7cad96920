package transcript

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/rundoc"
)

// PlayedRun is a script that has been played to its end, or until it failed.
type PlayedRun struct {
	Script *script.Script
	Start  *engine.World
	Doc    *rundoc.Doc
	Events []script.Event
	End    *timeline.Point // the last point, unless that is undone or removed
	Steps  int             // number of steps taken
	Held   int             // number of expectations that hold
	Failed int             // number of expectations that fail
	Err    error           // the first failure, a *script.Error, or nil
	Notice string          // see script.Player.Notice
	tree   *timeline.Timeline
}

// Play plays a script. It returns a *script.Error if the header is invalid; later failures are in
// PlayedRun.Err.
func Play(s *script.Script, protocols script.Registry) (*PlayedRun, error) {
	w, err := s.World(protocols)
	if err != nil {
		return nil, err
	}
	return playFrom(s, w), nil
}

// Show returns one of r's tours as a run of its own, which has nothing else.
func (r *PlayedRun) Show(view rundoc.View, form rundoc.ScriptOptions) *PlayedRun {
	return playFrom(r.Doc.Tour(view).Script(form), r.Start)
}

func playFrom(s *script.Script, w *engine.World) *PlayedRun {
	player := script.NewPlayer(s, w)
	doc := rundoc.Load(player)
	r := &PlayedRun{Script: s, Start: w, Doc: doc, End: doc.End(), Notice: player.Notice(), tree: player.Timeline()}
	for _, ev := range doc.Events() {
		r.addEvent(ev)
	}
	return r
}

func (r *PlayedRun) addEvent(ev script.Event) {
	r.Events = append(r.Events, ev)
	if ev.Err != nil && (r.Err == nil || (r.Script.Changed() && ev.Entry.Kind != script.Expect)) {
		r.Err = ev.Err
	}
	switch {
	case ev.Entry == nil || ev.Skipped:
	case ev.Entry.Kind == script.Choose && ev.Err == nil:
		r.Steps++
	case ev.Entry.Kind == script.Expect && ev.Err == nil:
		r.Held++
	case ev.Entry.Kind == script.Expect:
		r.Failed++
	}
}

// listOpeningNotices returns what a reader should know before the first step.
func (r *PlayedRun) listOpeningNotices() []string {
	notices := []string{script.DescribeEdition(r.Start.System()), r.Notice}
	return slices.DeleteFunc(notices, func(notice string) bool { return notice == "" })
}

// judgedPoint returns the point whose properties are the run's verdict. It is after End if the user of a recording has
// stepped back before quitting.
func (r *PlayedRun) judgedPoint() *timeline.Point { return r.Doc.JudgedPoint() }

// Line returns the points from the start to the end of the run.
func (r *PlayedRun) Line() []*timeline.Point { return r.End.Line() }

// Find returns the point with the given mark or ID, such as "b7", or nil.
func (r *PlayedRun) Find(name string) *timeline.Point { return r.tree.Find(name) }

// pointLabel returns the step number of a point on the first branch, and the ID of any other.
func pointLabel(p *timeline.Point) string {
	if p.Branch.Name == "a" {
		return fmt.Sprint(p.Step)
	}
	return p.ID()
}
