package apptest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/widget/keymap"
)

// lawProtocols are the runs in which the laws are checked. victim is the node that crashes while a view is open.
var lawProtocols = []struct{ name, scenario, lesson, victim string }{
	{"paxos", "half-accepted@6", "L03-promises-exercise", "A2"},
	{"quorum", "stale-read@2", "L12-read-write-exercise", "B"},
	{"multi-paxos", "log-basic@6", "L10-log-exercise", "S2"},
}

var lawSituations = []string{"scenario", "whatif", "cluster", "replay", "lecture", "exercise"}

// lawExemptions are the actions to which no law applies.
var lawExemptions = []string{
	"quit", "suspend", "leave", "close", "begin", // they leave the screen
}

// onlyNameLaw are the actions to which only the law on names applies.
var onlyNameLaw = []string{
	"edit", "note", // the editor plays the script ahead, and takes no new step
	"caption", // it is a presenter's setting, and opens nothing
}

// movingViews are the actions among the views whose purpose is to go to another step or scenario.
var movingViews = []string{"branch before", "branch after", "match before", "previous", "next"}

// Every action of the menu obeys three laws: looking changes no step, esc closes what a key has opened, and no frame
// names a node that no card has. Select one with -run MenuLaws/PROTOCOL/SITUATION/ACTION.
func TestMenuLaws(t *testing.T) {
	useTempDataFolder(t)
	for _, protocol := range testenv.PickRows(t, lawProtocols[2:], lawProtocols) {
		for _, situation := range testenv.PickRows(t, []string{"cluster"}, lawSituations) {
			t.Run(protocol.name+"/"+situation, func(t *testing.T) {
				s := &lawState{victim: protocol.victim}
				s.options, s.keys = lawOptions(t, situation, protocol.name, protocol.scenario, protocol.lesson)
				for _, c := range s.measure(t) {
					t.Run(strings.ReplaceAll(c.Action, "/", "-"), func(t *testing.T) { s.check(t, c) })
				}
			})
		}
	}
}

// lawOptions returns what to open for a situation, and the keys to press then.
func lawOptions(t *testing.T, situation, protocol, scenario, lesson string) (o Options, keys []string) {
	name, at, _ := strings.Cut(scenario, "@")
	preset, _ := presets.Find(name)
	o = Options{Open: preset.Script, Name: name, At: at, NoRecord: true}

	switch situation {
	case "whatif":
		keys = []string{"x", "3", "right"}
	case "cluster":
		o = clusterOptions(t, protocol, Options{})
		o.Open = playbook.WithOpening(o.Open, presets.Protocols())
	case "replay":
		o.Open, o.Name, o.At, o.Replay = recordCluster(t, protocol, 15*time.Second), protocol, "", true
	case "lecture":
		o.Layout = "presenter"
	case "exercise":
		o.Name, o.At, keys = lesson, "begin", []string{"i"}
		o.Open = openFile(t, 80, 24, "../../presets/course/"+lesson+".synod", Options{}).session().Script
	}
	return o, keys
}

// lawState is a state of the run screen, and what it is like without any action.
type lawState struct {
	options Options
	keys    []string
	victim  string

	look  string
	trace []string
	walk  forwardWalk
}

// visit enters the state afresh, on a fake clock.
func (s *lawState) visit(t *testing.T, test func(*program)) {
	synctest.Test(t, func(t *testing.T) {
		p := start(t, 80, 24, s.options)
		if s.options.Play != nil || s.options.Replay {
			p.session().Elapse(3 * time.Second)
		}
		p.press(s.keys...).m.Canvas()
		test(p)
	})
}

// measure notes what the state is like, and returns the actions that the menu or its search offers in it.
func (s *lawState) measure(t *testing.T) (offered []keymap.Command) {
	s.visit(t, func(p *program) {
		menu := p.m.app.RunScreen.MenuState()
		offered = slices.DeleteFunc(p.keys().Commands(), func(c keymap.Command) bool {
			return slices.Contains(menu.Hidden, c.Action) || menu.Unavailable[c.Action] != "" || slices.Contains(lawExemptions, c.Action)
		})
		s.look, s.trace = p.quietLook(), p.trace()
		s.walk = p.walkForward(s.victim)
	})
	return offered
}

func (s *lawState) check(t *testing.T, c keymap.Command) {
	isView, hasOwnCursor := false, false
	s.visit(t, func(p *program) {
		p.choose(c).expectCardNames()
		if slices.Contains(onlyNameLaw, c.Action) {
			return
		}

		isDialog := p.m.app.HasDialog() || p.session() == nil
		onlyLooks := slices.Contains([]keymap.Group{keymap.View, keymap.Teach, keymap.Share}, c.Group) ||
			slices.Contains([]string{"check", "every run", "find world", "know", "differs"}, c.Action)
		hasMoved := !isDialog && !slices.Equal(p.trace(), s.trace)
		if onlyLooks && hasMoved && !slices.Contains(movingViews, c.Action) {
			p.t.Errorf("got the steps\n%s\nwant\n%s", p.trace(), s.trace)
		}

		isView = !isDialog && onlyLooks && p.quietLook() != s.look && !hasMoved
		if !isDialog && !isView {
			return
		}

		hasOwnCursor = strings.Contains(p.screenText(), "your run stays at step") // the outcome of a what-if
		if got := p.press("esc").quietLook(); got != s.look {
			p.t.Fatalf("after esc, got\n%s\nwant\n%s", got, s.look)
		}
		if isView {
			s.expectSameSteps(p)
		}
	})

	if isView && !hasOwnCursor {
		s.visit(t, func(p *program) { s.expectSameSteps(p.choose(c)) })
	}
}

// choose takes an action by its key, or else through the menu. A comparison takes the suggested run.
func (p *program) choose(c keymap.Command) *program {
	if c.Key == keymap.NoKey {
		return p.press("ctrl+p").paste(c.Name).press("enter")
	}
	p.press(c.Key)
	if c.Action == "beside" && p.m.app.HasDialog() {
		p.press("enter")
	}
	return p
}

// quietLook pauses, and returns the frame without a status message, and the settings.
func (p *program) quietLook() string {
	if p.session() == nil {
		return p.screenText()
	}
	p.m.app.RunScreen.Notify("")
	p.m.app.Invalidate()
	return fmt.Sprint(p.screenText(), p.m.app.RunScreen.MenuState().Values)
}

// trace returns the steps up to the cursor, with their times and states.
func (p *program) trace() (steps []string) {
	for at := p.session().Timeline.Cursor(); at != nil; at = at.Parent {
		steps = slices.Insert(steps, 0, fmt.Sprintln(at.Choice.Line(), at.Timing, at.State().Fingerprint()))
	}
	return steps
}

// forwardWalk is what some presses of the forward key have done.
type forwardWalk struct {
	trace []string
	idle  int // presses that neither took a step nor asked a question
}

// walkForward crashes a node, if that is allowed, and takes some steps. It answers any question.
func (p *program) walkForward(victim string) (w forwardWalk) {
	const steps, maxIdle = 6, 3
	if p.press(":").paste("crash " + victim).press("enter").m.app.HasDialog() {
		p.press("esc")
	}

	end := len(p.trace()) + steps
	for n := 0; n < 3*steps && len(w.trace) < end && w.idle < maxIdle; n++ {
		before, key := p.session().Timeline.Cursor(), "right"
		if p.session().Lesson.HasOpenQuestion() {
			key = p.answerKey()
		}
		p.press(key)
		if key == "right" && p.session().Timeline.Cursor() == before && !p.session().Lesson.HasOpenQuestion() {
			w.idle++
		}
		p.expectCardNames()
		w.trace = p.trace()
	}
	w.trace = w.trace[:min(end, len(w.trace))]
	return w
}

// expectSameSteps checks that a view changes what is seen, and not what happens.
func (s *lawState) expectSameSteps(p *program) {
	switch got, want := p.walkForward(s.victim), s.walk; {
	case !slices.Equal(got.trace, want.trace):
		p.t.Errorf("got the steps\n%s\nwant\n%s\n%s", got.trace, want.trace, p.screenText())
	case got.idle > want.idle+1: // a second run may take a step alone
		p.t.Errorf("%d presses took no step, want %d:\n%s", got.idle, want.idle, p.screenText())
	case p.session().Lesson.Quizzing && p.session().Lesson.Score.All == 0 && want.idle == 0:
		p.t.Errorf("no step was asked about:\n%s", p.screenText())
	}
}

// expectCardNames checks that the frame calls each node by the name on its card.
func (p *program) expectCardNames() {
	if p.session() == nil {
		return
	}

	frame, sys := p.screenText(), p.world().System()
	for _, node := range sys.Nodes() {
		id := string(node.ID)
		if outlook.Name(sys, node.ID) == id || !strings.Contains(frame, id) {
			continue
		}
		// The details give the ID in parentheses, for expressions.
		if row := regexp.MustCompile(`(?m)^(.*[^(\w])?` + id + `\b.*`).FindString(frame); row != "" {
			p.t.Errorf("got %s, want the name on its card: %s", id, strings.Join(strings.Fields(row), " "))
		}
	}
}
