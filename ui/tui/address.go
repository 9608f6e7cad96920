package tui

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/feature/course/roleplay"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/screen/rolescreen"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/runname"
)

// linkedRunName is the name of a run that was opened from a link.
const linkedRunName = "from-a-link"

// openAddress implements Model.Visit. A scenario from Options.Offer or from the course gets that
// list as its playlist.
func (a *app) openAddress(address string) error {
	target := runname.FindFragment(address)
	name, at := target.Name, target.Point
	if target.Kind == runname.Encoded {
		return a.openLink(name, at)
	}
	if lecture, ok := catalog.FindDemonstration(name, a.env.Protocols); ok {
		a.openDemonstration(lecture, at)
		return nil
	}
	if role := roleplay.Find(name); role != nil && name == role.Address() {
		a.closeDialogs()
		a.ShowList(name)
		a.PlayRole(name)
		a.Invalidate()
		return nil
	}
	scenes := toCatalog(a.options.Offer)
	i := slices.IndexFunc(scenes, func(s catalog.Scene) bool { return s.Name == name && s.LessonID() == "" })
	if i < 0 {
		if target.Kind == runname.Unknown {
			return fmt.Errorf("there is no scenario '%s' here", narrate.Clean(name))
		}
		p := target.Preset
		name, scenes = p.Name, []catalog.Scene{{Name: p.Name, Script: p.Script}}
		if p.Script.Head.Lesson.ID != "" {
			scenes = catalog.Course("").Scenes
		}
		i = slices.IndexFunc(scenes, func(s catalog.Scene) bool { return s.Name == name })
	}
	err := a.OpenScript(scenes[i].Script, name, at)
	if err != nil || a.front != a.runScreen {
		return err
	}
	if len(scenes) > 1 {
		a.runScreen.SetPlaylist(catalog.Playlist{Scenes: scenes, Index: i})
	}
	return a.runScreen.Compare(scenes[i].Beside)
}

// openDemonstration opens a lecture at its current scene.
func (a *app) openDemonstration(lecture catalog.Playlist, at string) {
	a.closeDialogs()
	a.runScreen.OpenLecture(lecture)
	if r := a.CurrentRun(); r != nil && at != "" {
		a.status = r.PlayFrom(at)
	}
	a.Invalidate()
}

func (a *app) openLink(address, at string) error {
	c, err := link.Decode(address)
	if err != nil {
		return err
	}
	if err := a.OpenScript(c.Run, linkedRunName, at); err != nil {
		return err
	}
	a.CurrentRun().Link = address
	if c.Beside == "" {
		return nil
	}
	return a.runScreen.Compare(&catalog.Beside{Words: narrate.Clean(c.Beside), Open: c.Second})
}

// currentAddress implements Model.Address.
func (a *app) currentAddress() string {
	if round, ok := a.front.(*rolescreen.Screen); ok {
		return round.Role().Address()
	}
	r := a.CurrentRun()
	if r == nil {
		return ""
	}
	if a.lesson != nil && a.lesson.Reader().IsInCounterexample() {
		return r.Name // the steps of a found run are not in the script
	}
	p, name := r.LastScriptedUpToCursor(), a.nameToReopen(r)
	switch {
	case p.Parent == nil, name == "":
		return name
	case p.Branch.Name == "a":
		return name + "@" + strconv.Itoa(p.Step)
	}
	return name + "@" + p.ID()
}

// nameToReopen returns the name by which openAddress finds r again, together with its lecture if it is part of one.
// It returns "" for a run that others do not have, such as a cluster or the user's file.
func (a *app) nameToReopen(r *runview.Run) string {
	scene := a.runScreen.CurrentScene()
	isOffered := slices.ContainsFunc(a.options.Offer, func(s Scene) bool { return s.Name == r.Name })
	switch {
	case r.Link != "":
		return r.Link
	case scene != nil && scene.Name == r.Name && scene.Address != "":
		return scene.Address
	case r.Script.BuiltIn || isOffered:
		return r.Name
	}
	return ""
}

// shareableURL returns a URL that shows others the current step. A short URL is enough if the user is following a
// built-in scenario or a link without changes. Otherwise the URL contains the whole run, and omitted describes what
// did not fit.
func (a *app) shareableURL() (url, omitted string, err error) {
	r := a.CurrentRun()
	if r == nil {
		return "", "", errors.New("there is no run on the screen")
	}

	// A short URL names a script and one of its steps. It cannot carry the user's own steps, notes or trim.
	othersHaveScript := r.Link != "" || isUnmodifiedPreset(r.Name, r.Script)
	if othersHaveScript && isAtScriptedStep(r) && r.Journal.Edits() == 0 {
		return a.options.Site + "#" + a.currentAddress(), "", nil
	}
	return a.encodeRunInURL(r)
}

// isUnmodifiedPreset reports whether s has the same text as the built-in scenario with the given name.
func isUnmodifiedPreset(name string, s *script.Script) bool {
	preset, ok := presets.Find(name)
	return ok && preset.Script.Print() == s.Print()
}

// isAtScriptedStep reports whether the cursor is at the start of the run or at a step of its script, rather than
// at a step that the user has added.
func isAtScriptedStep(r *runview.Run) bool {
	cursor := r.Timeline.Cursor()
	return cursor.Parent == nil || r.IsScripted(cursor)
}

// encodeRunInURL returns a URL that contains a snapshot of r, without the branches that the user has undone.
// It opens at the current step or, if the run is trimmed, at the start. omitted says what did not fit.
func (a *app) encodeRunInURL(r *runview.Run) (url, omitted string, err error) {
	snapshot, _, err := r.Journal.SnapshotOfLine()
	if err != nil {
		return "", "", err
	}
	played, err := transcript.Play(snapshot, a.env.Protocols)
	if err != nil {
		return "", "", err
	}
	address, omitted, err := clip.Link(played, link.Contents{})
	if err != nil {
		return "", "", err
	}

	begin, end := r.Journal.Trim()
	isTrimmed := begin != 0 || end != 0
	if !isTrimmed {
		address = withOpeningPoint(address, clip.Linked(played), r.Timeline.Cursor())
	}
	return a.options.Site + "#" + address, omitted, nil
}

// withOpeningPoint gives the address of a shared run a suffix, such as "@b7", that opens it at the user's cursor.
// The address stays unchanged if the cursor is at the start, or on a branch that is not shared.
func withOpeningPoint(address string, shared *transcript.PlayedRun, cursor *timeline.Point) string {
	// The shared run may have fewer branches than the user's, and thus other IDs. To find the cursor's
	// counterpart, take the same steps from the shared run's start.
	start := shared.Line()[0]
	counterpart := recfile.PointLike(start, cursor)
	if counterpart == nil || counterpart == start {
		return address
	}

	return runname.FindFragment(address).Name + "@" + counterpart.ID()
}
