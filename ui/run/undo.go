package run

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
	"synod/ui/show"
)

const (
	msgNothingToUndo = "Nothing to undo: no fault or request of yours leads to this step."
	msgUndone        = "Undone: %s."
	msgUndoneScript  = "Undone: %s. You are back on the script."
)

// LastIntervention returns the user's last fault or request on the way to the cursor. Its Fault is a
// restart or a heal only if the user has broken nothing.
func (s *Session) LastIntervention() whatif.Intervention {
	var last, fault, repair *timeline.Point
	for p, isUsers := range s.interventions {
		if !isUsers || !s.hasPassed(p) {
			continue
		}
		last = laterOf(last, p)
		switch p.Choice.Verb {
		case engine.CallOp:
		case engine.RestartHost, engine.HealLink:
			repair = laterOf(repair, p)
		default:
			fault = laterOf(fault, p)
		}
	}
	found := whatif.Intervention{Fault: cmp.Or(fault, repair)}
	if n := len(s.queued); n > 0 && (last == nil || s.queued[n-1].step >= last.Step) {
		found.Noun = whatif.Noun(s.queued[n-1].choice)
	} else if last != nil {
		found.Noun, found.Point = whatif.Noun(last.Choice), last
	}
	return found
}

// IsScripted reports whether the script has taken the step to p.
func (s *Session) IsScripted(p *timeline.Point) bool { return s.scripted[p] }

// laterOf returns the later of two points on one line. The first may be nil.
func laterOf(a, b *timeline.Point) *timeline.Point {
	if a != nil && a.Step > b.Step {
		return a
	}
	return b
}

// Undo takes back the LastIntervention. The cursor returns to the step before it, from where the
// script or the scheduler goes on. The undone steps stay in the tree and in the recording.
func (s *Session) Undo() string {
	last, w := s.LastIntervention(), s.Time.Cursor().World
	if last.Noun == "" {
		return msgNothingToUndo
	}
	defer s.refresh()
	if last.Point == nil {
		request := s.queued[len(s.queued)-1].choice
		s.queued = s.queued[:len(s.queued)-1]
		return fmt.Sprintf(msgUndone, show.Clean(whatif.Describe(w, request)))
	}
	undone := last.Point
	if s.forced[undone.Parent] && undone.Parent.Choice.Verb == engine.Wait {
		undone = undone.Parent // it only brought the clocks up to date
	}
	s.Record.createFile()
	s.Record.Move(s.lineEnd())
	s.Time.Jump(undone.Parent)
	s.recordUndo()
	what := show.Clean(whatif.Describe(last.Point.Parent.State(), last.Point.Choice))
	if s.rejoinScript(undone) {
		return fmt.Sprintf(msgUndoneScript, what)
	}
	if s.scripted[undone] || undone.Timing.Timed() && !s.Timed() {
		s.RunOn()
	}
	return fmt.Sprintf(msgUndone, what)
}

func (s *Session) lineEnd() *timeline.Point {
	line := s.Time.Line()
	return line[len(line)-1]
}

// recordUndo ends the current line at the cursor, also in the recording.
func (s *Session) recordUndo() {
	s.Time.EndAtCursor()
	s.Record.Move(s.Time.Cursor())
	s.Record.addEntry(recfile.Undo())
}

// rejoinScript follows the script again, and reports true, if that goes on from the cursor with
// another step than the undone one.
func (s *Session) rejoinScript(undone *timeline.Point) bool {
	at := s.Time.Cursor()
	findNext := func(p *timeline.Point) int {
		return slices.IndexFunc(p.Children(), func(next *timeline.Point) bool { return s.scripted[next] && next != undone })
	}
	if s.scripted[undone] || at == s.runsOnFrom || !s.AtScript() && findNext(at) < 0 {
		return false
	}
	end := s.Player.At()
	if !at.On(end.Line()) {
		end = at
		for findNext(end) >= 0 {
			end = end.Children()[findNext(end)]
		}
	}
	s.Time.Jump(end)
	s.Time.EndAtCursor()
	s.Time.Jump(at)
	s.Free, s.follows = false, true
	return true
}

// isIntervention reports whether the user's choice c at the cursor is a fault or a request, and not
// just a choice among the steps that would happen anyway.
func (s *Session) isIntervention(c engine.Choice) bool {
	return whatif.Noun(c) != "" && (c.Verb != engine.FireTimer || s.Timed())
}

// isRecordedFault reports whether an entry of the script injects a fault at the cursor.
func (s *Session) isRecordedFault(e *script.Entry) bool {
	if e.Kind != script.Choose || whatif.Noun(e.Choice) == "" {
		return false
	}
	at := s.Time.Cursor()
	timing := e.Timing(at)
	if timing.Timed() {
		s.Sim.Adopt(timing)
	}
	c, err := at.World.Resolve(e.Choice)
	return err == nil && s.Sim.IsInjected(sim.Event{Choice: c, Timing: timing})
}

// playNextEntry plays the script's next entry. In a recording, it restores what the user injected and
// undid. A scenario's fault is recorded as such, unless isInRecordedScenario can look it up.
func (s *Session) playNextEntry() (event script.Event, ok bool) {
	e, before := s.Player.Upcoming(), s.Player.At()
	isRecording := s.Script.Head.Encoding > 0
	if e == nil || !isRecording && s.Script.BuiltIn && !s.Script.Changed() {
		return s.Player.Next()
	}
	s.Time.Jump(before)
	isFault := s.isRecordedFault(e)
	event, ok = s.Player.Next()
	isFault = isFault && event.Point != before
	switch {
	case isFault && !isRecording:
		s.Record.Move(event.Point)
		s.Record.addEntry(script.Entry{Kind: script.Comment, Text: recfile.ScriptedFault, Line: e.Line})
	case isFault && !s.scripted[event.Point] && !s.isInRecordedScenario(event.Point):
		s.interventions[event.Point] = true
	case e.Kind == script.Comment && e.Text == recfile.ScriptedFault:
		delete(s.interventions, before)
	case isRecording && recfile.IsUndo(*e):
		s.Time.EndAtCursor()
	}
	return event, ok
}

// isInRecordedScenario reports whether the built-in scenario that a recording followed leads to p.
func (s *Session) isInRecordedScenario(p *timeline.Point) bool {
	name, _, _ := strings.Cut(s.Script.Head.From, " ")
	scenario, found := presets.Find(name)
	if !found {
		return false
	}
	player := script.NewPlayer(scenario.Script, s.Time.Start().World)
	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if event.Point.Choice == p.Choice && event.Point.World.Fingerprint() == p.World.Fingerprint() {
			return true
		}
	}
	return false
}
