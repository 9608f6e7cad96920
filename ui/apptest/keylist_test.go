package apptest

import (
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/screen/probe"
)

// openKeyedScreens opens each screen that has a key table, by the name it has in keys.txt.
func openKeyedScreens(t *testing.T) map[string]*program {
	run := func(layout string) *program {
		return openPresetWith(t, 120, 40, "promise-lost", Options{Layout: layout})
	}
	found := func(layout string) *program {
		return openLessonInPanes(t, 120, 40, "L4", Options{NoRecord: true, Layout: layout}).pressUntil("right", "1) ").answerQuestion(true).pressAndWait("w").expect("The model checker has found this run")
	}
	first, _ := presets.Find("first-steps")
	startScreen := start(t, 120, 40, Options{NoRecord: true})
	startScreen.m.app.ShowStart()
	return map[string]*program{
		"list":                 start(t, 120, 40, Options{NoRecord: true}),
		"start":                startScreen,
		"network":              run("network"),
		"run":                  run("study"),
		"presenter":            run("presenter"),
		"lesson":               openLesson(t, 120, 40, "L1", Options{NoRecord: true}),
		"comparison":           run("study").press("B", "enter").expect("other run · "),
		"presenter-comparison": run("presenter").press("B", "enter").expect("other run · "),
		"fog":                  run("study").press("f").expect("Only what "),
		"history":              run("study").press("I").expect("> Client operations"),
		"editor":               run("network").press("ctrl+e").expect("not trimmed"),
		"found-run":            found("study"),
		"presenter-found-run":  found("presenter"),
		"follower":             startLecture(t, Options{Open: first.Script, Name: first.Name}).join("ann").expectInSync().program,
	}
}

// A change to a key has to show up in a review. Each line of keys.txt has a screen, a key and its action.
func TestKeysAreListed(t *testing.T) {
	if !*probe.CanSuspend {
		t.Skip("the list has the key that suspends the program, which this system lacks")
	}

	var lines []string
	for name, p := range openKeyedScreens(t) {
		keys := p.keys()
		for _, b := range keys {
			for _, key := range b.Keys() {
				lines = append(lines, name+"\t"+key+"\t"+keys.Lookup(key).Action)
			}
		}
	}
	testenv.CheckList(t, "testdata/keys.txt", lines, *update)
}
