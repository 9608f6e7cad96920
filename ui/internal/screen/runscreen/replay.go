package runscreen

import (
	"time"

	"synod/ui/internal/playback/pace"
	"synod/ui/internal/screen/runview"
)

// This file plays a run along its schedule, as an export shows it: in a replay, in the editor's preview,
// and for the frames of an animation.

// replay is the schedule of a run that is being replayed, with what it was made for.
type replay struct {
	run    *runview.Run
	noHold bool
	edits  int
	player *pace.Player // nil if the trim is empty
}

// HideControls leaves out the selection and the next step from now on, for the viewer of an export.
func (s *shared) HideControls() { s.isExport = true }

// ShowFrame draws the run at a player's position, for an animation whose maker advances it.
func (s *shared) ShowFrame(player *pace.Player) {
	s.playing, s.scheduled = true, player
	s.run.Running = s.run.Timed()
	s.run.Gliding = player.Schedule.Glide(player.Position())
}

// currentReplayStep returns the step of the schedule that is being played, or nil.
func (s *shared) currentReplayStep() *pace.Step {
	if !s.playing || s.scheduled == nil {
		return nil
	}
	return s.scheduled.Step()
}

// findReplay returns the player of a replay, at the cursor. It returns nil for any other run, and where
// the schedule does not lead on from the cursor.
func (s *shared) findReplay() *pace.Player {
	r := s.run
	if !r.Replay || r.Free || r.Quizzing {
		return nil
	}
	wanted := replay{r, s.config.NoHold || r.View.Speed > 1, r.Edits(), s.replay.player}
	if s.replay != wanted {
		wanted.player = nil
		if schedule, err := s.scheduleReplay(wanted.noHold); err == nil {
			wanted.player = pace.NewPlayer(schedule, r.Session)
		}
		s.replay = wanted
	}
	player := s.replay.player
	if player == nil || !player.FindCursor() || player.IsAtEnd() {
		return nil
	}
	return player
}

func (s *shared) scheduleReplay(noHold bool) (_ *pace.Schedule, err error) {
	r := s.run
	source := r.Script
	if r.Edits() > 0 {
		if source, err = r.Snapshot(); err != nil {
			return nil, err
		}
	}
	return pace.ScheduleOf(pace.AtSpeed(source, 1, noHold), r.Time.Start().State())
}

// staysOnSchedule reports whether playing follows a schedule. It leaves one that no longer applies, as
// after the user has injected a fault.
func (s *shared) staysOnSchedule() bool {
	if s.scheduled != nil && s.scheduled == s.replay.player {
		s.scheduled = s.findReplay()
	}
	return s.scheduled != nil
}

// viewerSpeed returns how much faster than its schedule the run plays. The editor's preview never does.
func (s *shared) viewerSpeed() float64 {
	if s.scheduled != s.replay.player {
		return 1
	}
	return s.run.View.Speed
}

// playScheduled lets so much real time pass on the schedule.
func (s *shared) playScheduled(elapsed time.Duration) {
	result, on := s.scheduled.Elapse(time.Duration(float64(elapsed) * s.viewerSpeed()))
	s.playing = on
	if !on && s.scheduled == s.replay.player {
		s.host.SetStatus(s.describeResult(result))
	}
}

// scheduledInterval returns the real time until the schedule changes the picture, or at most a second.
func (s *shared) scheduledInterval() time.Duration {
	interval, speed := stillFrameInterval, s.viewerSpeed()
	if s.config.Env.Motion {
		interval = runview.FrameInterval
	}
	frame := s.scheduled.Schedule.FrameLength(s.scheduled.Position(), time.Duration(float64(interval)*speed))
	return min(time.Second, max(time.Millisecond, time.Duration(float64(frame)/speed)))
}
