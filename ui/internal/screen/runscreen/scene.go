package runscreen

import (
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
)

// A scene of a lecture has one run, however often it is entered. So the lecturer's questions are there on every visit, and
// one recording has all that the class has seen of it.

// findSceneOf returns the current scene if r is its run, and otherwise nil. A lesson and an exercise always begin again.
func (s *Screen) findSceneOf(r *runview.Run) *catalog.Scene {
	scene := s.playlist.Current()
	if scene == nil || scene.Script.Choices() == 0 || r.History.Doc().HasTask() {
		return nil
	}

	resumed := userdata.Recording{Name: r.Name} // such a run is named after its recording
	hasName := r.Name == scene.Name || resumed.Of(scene.Name)
	if !hasName || r.IsVariant() || r.Mode.Purpose != session.ToExplore || r.Journal.OnDemand {
		return nil
	}
	return scene
}

// KeepSceneRun keeps a run that has been finished for the next visit to its scene, if it has one.
func (s *Screen) KeepSceneRun(r *runview.Run) {
	scene := s.findSceneOf(r)
	if scene == nil {
		return
	}

	scene.LastRun = &catalog.SceneRun{Path: r.Journal.LatestPath(), Text: r.Journal.Text()}
	if saved := savedScript(r); saved != r.Script { // the recording no longer has those edits as unsaved
		saved.Head.Begin = r.History.Saved().Head().Begin // the playlist may have set it
		scene.Script = saved
	}
}

// enterScene opens a scene at its start. It goes on with the scene's last run, if the script can take its steps.
func (s *Screen) enterScene(scene *catalog.Scene, purpose session.Purpose) error {
	if scene.LastRun == nil {
		return s.Open(scene.Script, scene.Name, "", purpose)
	}
	recording, _, err := recfile.Load(scene.LastRun.Path, []byte(scene.LastRun.Text))
	if err != nil || !session.CanContinue(recording, scene.Script, s.config.Env.Protocols) {
		return s.Open(scene.Script, scene.Name, "", purpose)
	}
	if err := s.Continue(recording, scene.Script, scene.Name); err != nil {
		return err
	}
	s.rewindContinued("")
	return nil
}

// rewindContinued takes a run that has been continued to the point of its script named by at, or to its usual opening.
func (s *Screen) rewindContinued(at string) {
	s.updateAudience()
	s.run.ReturnToScript()
	s.run.Lesson.ForgetAnswers()
	s.run.PlayFrom(at)
}
