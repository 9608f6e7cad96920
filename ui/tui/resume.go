package tui

import (
	"encoding/json"
	"strings"

	"synod/engine/script"
	"synod/ui/internal/screen/rolescreen"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
)

// resumeState is what a reloaded page needs to restore the screen. It holds the whole run, which may be in no file.
type resumeState struct {
	Lesson string `json:"lesson,omitempty"` // if set, everything else is in the saved progress

	Name      string `json:"name,omitempty"`
	Address   string `json:"address,omitempty"` // of the run's script, if it has one
	Source    string `json:"source,omitempty"`  // that script as it is played, unless it is a cluster's header
	Recording string `json:"recording,omitempty"`
	Path      string `json:"path,omitempty"` // of the recording, if it has a file
	Point     string `json:"point,omitempty"`
}

// resumeToken implements Model.Trace.
func (a *app) resumeToken() string {
	var state resumeState
	_, isRound := a.front.(*rolescreen.Screen)
	switch r := a.CurrentRun(); {
	case r == nil, isRound, a.isLessonInFront() && a.lesson.IsAtLink(): // the address is enough
		return ""
	case a.isLessonInFront():
		state.Lesson = a.lesson.Reader().Lesson.ID
	default:
		state = resumeState{
			Name:      r.Name,
			Address:   a.nameToReopen(r),
			Recording: r.Journal.CompleteText(),
			Path:      r.Journal.Path(),
			Point:     r.Timeline.Cursor().ID(),
		}
		if state.Address != "" || len(r.Script.Entries) > 0 {
			state.Source = r.Script.Print()
		}
	}

	token, _ := json.Marshal(state) // it has only strings
	return string(token)
}

// parseResumeToken reads a token. A tab that has stayed open across an upgrade may have one of an earlier release, which
// is "lesson ID" or "POINT ADDRESS PATH". That has neither the Source nor the Recording.
func parseResumeToken(token string) (state resumeState) {
	if json.Unmarshal([]byte(token), &state) == nil {
		return state
	}
	if id, isLesson := strings.CutPrefix(token, "lesson "); isLesson {
		return resumeState{Lesson: id}
	}

	point, rest, _ := strings.Cut(token, " ")
	address, path, _ := strings.Cut(rest, " ")
	return resumeState{Name: address, Address: address, Path: path, Point: point}
}

// loadRecording returns the saved run, from its file if the state lacks its text.
func (s *resumeState) loadRecording() (*script.Script, error) {
	if s.Recording == "" {
		return session.ReadRecording(s.Path)
	}
	recording, _, err := recfile.Load(s.Name, []byte(s.Recording))
	return recording, err
}

// resumeSession implements Model.Resume.
func (a *app) resumeSession(token string) error {
	state := parseResumeToken(token)
	if state.Lesson != "" {
		return a.course.Open(state.Lesson)
	}

	recording, err := state.loadRecording()
	if err != nil {
		return err
	}
	if a.usesLessonCards() && a.course.OpenRecording(recording, userdata.Place{Run: state.Path, At: state.Point}) {
		return nil
	}
	if !a.continueSource(&state, recording) {
		if err := a.OpenScript(recording, state.Name, AtEnd); err != nil {
			return err
		}
	}

	r := a.CurrentRun()
	if p := r.Timeline.Find(state.Point); p != nil && p.On(r.Timeline.Line()) {
		r.Seek(p.Step)
	} else if p != nil {
		r.Jump(p)
	}
	a.status = ""
	a.Invalidate()
	return nil
}

// continueSource opens the script that a saved run has followed, and repeats the run in it. It reports whether it could.
func (a *app) continueSource(state *resumeState, recording *script.Script) bool {
	// The address also restores a lecture or a comparison. But the user may have changed its script's settings.
	isOpen := a.openAddress(state.Address) == nil
	if isOpen && state.Source == "" { // the token is of an earlier release
		if source := session.SourceOf(recording, a.CurrentRun().Script, state.Name, a.env.Protocols); source != nil {
			state.Source = source.Print()
		}
	}

	if !isOpen || a.CurrentRun().Script.Print() != state.Source {
		source, err := script.Parse(state.Name, []byte(state.Source))
		if err != nil || a.OpenScript(source, state.Name, "") != nil {
			return false
		}
	}

	r := a.CurrentRun()
	r.Seek(0) // the script may begin later
	r.Journal.RestoreRecording(recording)
	return r.Timeline.Find(state.Point) != nil
}
