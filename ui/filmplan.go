package ui

import (
	"cmp"
	"slices"
	"time"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/export"
	"synod/ui/internal/moments"
	"synod/ui/internal/runview"
	"synod/ui/show"
)

// filmStep is what an animation does at one moment of a script: its start, or after a move.
type filmStep struct {
	timed    bool          // the move took simulated time
	delay    time.Duration // that time
	chapters []string      // the titles of those that begin here
	text     []*script.Entry
	pause    time.Duration // for the caption of a key moment
}

// planFilm plays a script up to the end of a stretch, and returns a filmStep for each moment.
func planFilm(o *Options, s export.Stretch) ([]filmStep, error) {
	w, err := o.Open.World(presets.Protocols())
	if err != nil {
		return nil, err
	}
	player := script.NewPlayer(o.Open, w)
	player.Timeline().EnableEviction()
	steps, points := []filmStep{{}}, []script.Event{{Point: player.At()}}
	for e := player.Upcoming(); e != nil && (!e.Moves() || len(steps) <= s.Last); e = player.Upcoming() {
		timing := e.Timing(player.At())
		event, _ := player.Next()
		if e.Moves() {
			steps = append(steps, filmStep{timed: timing.Timed(), delay: time.Duration(timing.Delay) * time.Millisecond})
			points = append(points, event)
			continue
		}
		last := &steps[len(steps)-1]
		switch e.Kind {
		case script.Chapter:
			last.chapters = append(last.chapters, show.Clean(e.Text))
		case script.Narrate, script.Ask, script.Evidence:
			last.text = append(last.text, e)
		}
	}
	if s.First < s.Last {
		guide := moments.NewGuide(o.Open, player.Timeline())
		for i, event := range points[1:] {
			if event.Entry.Kind == script.Choose {
				steps[i+1].addGuidance(guide.Chapter(event.Point), scaleTime(guide.Pause(event.Point), o))
			}
		}
	}
	return steps, nil
}

// addGuidance adds the chapter, which may be "", and the pause of a key moment.
func (st *filmStep) addGuidance(chapter string, pause time.Duration) {
	if chapter != "" {
		st.chapters = append(st.chapters, chapter)
	}
	st.pause = pause
}

// scaleTime returns how long d lasts at the speed of the options.
func scaleTime(d time.Duration, o *Options) time.Duration {
	return time.Duration(float64(d) / cmp.Or(o.Speed, 1)).Truncate(time.Millisecond)
}

// hasText reports whether the author has written something here.
func (st *filmStep) hasText() bool { return st.text != nil || st.chapters != nil && st.pause == 0 }

// isHeld reports whether a running cluster stands still here.
func (st *filmStep) isHeld() bool { return st.hasText() || st.pause > 0 }

// frameDurations returns how long each frame of the moment is shown. With motion, every question
// adds two frames: one that asks it, and one with the answer and the narration that follows.
func (st *filmStep) frameDurations(o *Options) []time.Duration {
	speed := cmp.Or(o.Speed, 1)
	frames := [][]string{nil}
	if st.timed && st.pause == 0 {
		frames[0] = slices.Clone(st.chapters)
	}
	for _, e := range st.text {
		lines := runview.ScriptLines([]*script.Entry{e})
		if e.Kind == script.Ask && o.Motion {
			frames = append(frames, lines, []string{e.Reason()})
			continue
		}
		frames[len(frames)-1] = append(frames[len(frames)-1], lines...)
	}
	var holds []time.Duration
	for _, text := range frames {
		holds = append(holds, export.Stays(text, speed))
	}
	holds[0] = max(holds[0], st.pause)
	return holds
}

// filmInterval is the time between two frames of a running cluster.
const filmInterval = time.Second / 5

// simulatedInterval returns the simulated time between two frames of a running cluster.
func simulatedInterval(o *Options) time.Duration {
	return time.Duration(float64(filmInterval) * cmp.Or(o.Speed, 1))
}

// frameHolds returns how long the frames of moment i of a stretch are shown. There are none for a
// step that only passes by in a running cluster.
func frameHolds(steps []filmStep, i int, s export.Stretch, o *Options) []time.Duration {
	st := &steps[i]
	isLast := i == s.Last || i+1 == len(steps)
	switch {
	case isLast || !steps[i+1].timed || o.Motion && st.isHeld():
		return st.frameDurations(o)
	case o.Motion && i > s.First && st.timed:
		return nil
	case o.Motion:
		return []time.Duration{filmInterval}
	case st.isHeld():
		return []time.Duration{st.frameDurations(o)[0] + scaleTime(steps[i+1].delay, o)}
	}
	return []time.Duration{scaleTime(steps[i+1].delay, o)}
}

// measureFilm returns the number of frames of a stretch, and the longest time for which one is shown.
func measureFilm(steps []filmStep, s export.Stretch, o *Options) (count int, longest time.Duration) {
	var simulated time.Duration
	for i := s.First; i < len(steps); i++ {
		for _, hold := range frameHolds(steps, i, s, o) {
			count++
			longest = max(longest, hold)
		}
		if o.Motion && i > s.First {
			simulated += steps[i].delay
		}
	}
	return count + int(simulated/simulatedInterval(o)), longest
}
