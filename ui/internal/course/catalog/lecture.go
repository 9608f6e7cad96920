package catalog

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/playback/playbook"
	"synod/ui/run"
)

// This file makes playlists of the playbooks' demonstrations, by following their hints.

const (
	// lectureSeed makes a demonstration the same in every lecture.
	lectureSeed = 1
	// maxLectureSteps bounds a demonstration whose hints do not lead to its goal.
	maxLectureSteps = 1000
	// namePrefix starts the name of every scene.
	namePrefix = "present-"
)

// Lecture is a list of demonstrations.
type Lecture struct {
	Title    string
	protocol string // it has all demonstrations of this one; with "", the essential ones of every protocol
}

// Lectures returns the short lecture on Paxos and quorums, and then one for each featured protocol.
func Lectures() []Lecture {
	lectures := []Lecture{{Title: "why Paxos is safe, and why R + W > N"}}
	for _, l := range playbook.Listings() {
		if l.Name != "" {
			lectures = append(lectures, Lecture{Title: l.Name + ": all guided scenarios", protocol: l.Protocol})
		}
	}
	return lectures
}

// FindDemonstration returns the playlist of a lecture, positioned at the scene that has a name such as
// "present-raft-2".
func FindDemonstration(name string, protocols engine.Registry) (Playlist, bool) {
	if !strings.HasPrefix(name, namePrefix) { // spares reading the playbooks
		return Playlist{}, false
	}
	for _, l := range Lectures() {
		if strings.HasPrefix(name, l.scenePrefix()) {
			list, err := l.Playlist(protocols)
			list.Index = slices.IndexFunc(list.Scenes, func(s Scene) bool { return s.Name == name })
			return list, err == nil && list.Index >= 0
		}
	}
	return Playlist{}, false
}

// DemonstrationOf returns the demonstration of the given name, if s is its script. s may start at another step.
// With other settings the summary may be untrue, so the result is nil.
func DemonstrationOf(s *script.Script, name string, protocols engine.Registry) *playbook.Demonstration {
	list, ok := FindDemonstration(name, protocols)
	if !ok {
		return nil
	}
	scene := list.Current()
	scene.Script.Head.Begin = s.Head.Begin
	if scene.Script.Print() != s.Print() {
		return nil
	}
	return scene.Demonstration
}

func (l Lecture) scenePrefix() string { return namePrefix + cmp.Or(l.protocol, "short") + "-" }

// Playlist returns a scene for each of the lecture's demonstrations.
func (l Lecture) Playlist(protocols engine.Registry) (list Playlist, err error) {
	for _, listing := range playbook.Listings() {
		for _, c := range playbook.Of(listing.Protocol).Challenges {
			isIncluded := listing.Protocol == l.protocol || (l.protocol == "" && c.Essential)
			if !c.Guided || !isIncluded {
				continue
			}
			scene, err := playOut(listing.Protocol, &c, protocols)
			if err != nil {
				return Playlist{}, fmt.Errorf("%s: %w", c.Title, err)
			}
			scene.Name = l.scenePrefix() + strconv.Itoa(len(list.Scenes)+1)
			list.Scenes = append(list.Scenes, scene)
		}
	}
	return list, nil
}

// rehearsal is a demonstration that is being played out.
type rehearsal struct {
	*run.Session
	begin int            // the step at which the setup ends
	looks map[int]string // the hint at each step from there on
	moves []int          // the steps that a hinted move follows
}

// playOut returns the scene that takes every move of a demonstration as soon as it is offered.
func playOut(protocol string, c *playbook.Challenge, protocols engine.Registry) (Scene, error) {
	r, err := setUp(protocol, c, protocols)
	if err != nil {
		return Scene{}, err
	}
	if err := r.followHints(); err != nil {
		return Scene{}, err
	}

	demonstration := &playbook.Demonstration{Challenge: c}
	demonstration.PredictStep, err = r.findStepBefore(cmp.Or(c.Predict.Hinted, c.Predict.Decided))
	if err != nil {
		return Scene{}, err
	}
	undecided, err := r.findStepBefore(c.Predict.Decided)
	if err != nil {
		return Scene{}, err
	}
	decidingStep := undecided + 1
	demonstration.Stops = r.findStops(demonstration.PredictStep, decidingStep)

	source, err := r.Snapshot()
	if err != nil {
		return Scene{}, err
	}
	source.File = ""
	source.Head.Begin = r.begin
	source.Head.Encoding = 0 // it is no recording: its faults belong to the script

	notes, err := r.narrate(demonstration, decidingStep)
	if err != nil {
		return Scene{}, err
	}
	source.Entries = insertNarration(source.Entries, notes)
	return Scene{Script: source, Demonstration: demonstration}, nil
}

func setUp(protocol string, c *playbook.Challenge, protocols engine.Registry) (*rehearsal, error) {
	cluster, err := run.Play(protocol, c.With, 0, protocols)
	if err != nil {
		return nil, err
	}
	setup, err := c.Script(cluster.Script.Head)
	if err != nil {
		return nil, err
	}
	setup.Head.Title = c.Title
	s, err := run.Open(setup, protocols)
	if err != nil {
		return nil, err
	}
	s.Record.Start(setup.Head, s.Player.At(), nil)
	if problem := s.PlayTo(run.AtEnd); problem != "" {
		return nil, errors.New(problem)
	}
	s.Sim.Seed = lectureSeed
	s.RunOn()
	return &rehearsal{Session: s, begin: s.Time.Cursor().Step, looks: map[int]string{}}, s.SetChallenge(c)
}

func (r *rehearsal) followHints() error {
	for range maxLectureSteps {
		status, step := r.Challenge(), r.Time.Cursor().Step
		r.looks[step] = status.Text
		switch {
		case status.Verdict == playbook.Met:
			return nil
		case status.HasMove:
			r.moves = append(r.moves, step)
			r.Take(status.Move)
		default:
			r.Autoplay()
		}
	}
	return errors.New("the hints do not lead to the goal")
}

// findStepBefore returns the step before the one after the setup that makes a condition true.
func (r *rehearsal) findStepBefore(condition string) (int, error) {
	x, err := script.Compile(condition, r.Time.Cursor().World.System())
	if err != nil {
		return 0, err
	}
	i := slices.IndexFunc(r.Time.Line()[r.begin+1:], func(p *timeline.Point) bool {
		holds, _ := x.HoldsAt(p)
		return holds
	})
	if i < 0 {
		return 0, fmt.Errorf("%s never holds", condition)
	}
	return r.begin + i, nil
}

// findStops returns the steps that a clicker stops at: the step before each move, the prediction, the deciding
// step, the end, and the other key moments. It leaves out the moment that comes last before a move or the
// end, whose picture is still there, unless that moment is itself a move.
func (r *rehearsal) findStops(predictStep, decidingStep int) []int {
	end := r.Time.Cursor()
	pauses := append(slices.Clone(r.moves), end.Step)
	stops := append([]int{r.begin, predictStep, decidingStep}, pauses...)
	later := end.Step + 1 // the step of the next key moment
	for _, m := range slices.Backward(r.Moments.Line(end)) {
		if !m.IsStop() || m.Stop <= r.begin {
			continue
		}
		next, _ := slices.BinarySearch(pauses, m.Stop)
		isLast := later > pauses[next]
		isMove := slices.Contains(r.moves, m.Stop-1)
		isDeciding := predictStep < m.First && m.First <= decidingStep
		if !isDeciding && (isMove || !isLast) {
			stops = append(stops, m.Stop)
		}
		later = m.Stop
	}
	slices.Sort(stops)
	return slices.Compact(stops)
}

// narrate returns a demonstration's text by step: each new hint on what to look at, the question that the
// class predicts, and the recap at the end.
func (r *rehearsal) narrate(d *playbook.Demonstration, decidingStep int) (map[int]script.Entry, error) {
	notes := map[int]script.Entry{}
	shown := ""
	for _, step := range d.Stops {
		// A hint would hide the generated reason, which at the deciding step explains the answer. The lecturer's
		// own moves keep their hints.
		keepsReason := step == decidingStep && !slices.Contains(r.moves, step)
		hint := r.looks[step]
		if hint != shown && !keepsReason {
			notes[step] = script.Entry{Kind: script.Narrate, Text: hint}
		}
		shown = hint
	}

	end := r.Time.Cursor()
	protocol := end.World.System().Protocol()
	notes[end.Step] = script.Entry{Kind: script.Narrate, Text: protocol.Named(d.Recap)}

	question, err := d.Predict.Entry(protocol)
	notes[d.PredictStep] = question
	return notes, err
}

// insertNarration returns the entries of one line of steps, with each note after the step that it is keyed by.
func insertNarration(entries []script.Entry, notes map[int]script.Entry) (narrated []script.Entry) {
	step := 0
	narrate := func() {
		if notes[step].Text != "" {
			narrated = append(narrated, notes[step])
		}
	}
	narrate()
	for _, e := range entries {
		narrated = append(narrated, e)
		if e.Kind == script.Choose {
			step++
			narrate()
		}
	}
	return narrated
}
