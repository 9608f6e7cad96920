package tui

import (
	"cmp"
	"os"
	"time"

	"synod/engine/script"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/userdata"
	"synod/ui/internal/text/fallback"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
)

// Options configure what the program shows and how.
type Options struct {
	Open     *script.Script // the script to start with; nil for the scenario list or the start screen
	Name     string         // the preset or file that Open came from
	Beside   *Beside        // a second run to compare it with, or nil
	At       string         // where to start: a step, a mark, a point such as b7, or AtEnd; empty for the beginning
	Say      string         // an initial status message, such as a warning
	Program  string         // the program's name and version, for recordings
	Replay   bool           // start playing at once; see also Film
	Speed    float64        // in steps per second, or relative to simulated time; 0 means 1
	NoRecord bool           // write neither recordings nor progress
	ASCII    bool
	NoColor  bool
	NoMouse  bool
	Image    bool             // Film draws an image for a viewer, without controls
	Motion   bool             // animate steps, and move the messages of a running cluster
	Playlist []Scene          // the scenes to go through
	Scene    int              // the index of Open in Playlist
	Layout   string           // one of Layouts; empty for the first
	Theme    string           // the name of a canvas theme; "auto" or empty follows the terminal's background
	Colours  *canvas.Theme    // a custom theme, which overrides Theme
	First    bool             // without Open, show the start screen; a student with a saved place always gets it
	Item     string           // with First, the item of the start screen to open at once, such as "learn"
	Keys     keymap.Overrides // the user's key bindings
	Offer    []Scene          // if not nil, the list has these instead of all scenarios
	Shell    *Shell           // nil in a terminal
	Lecture  *Lecture         // where to publish the run for others to follow, or nil
	Site     string           // the URL of a page that runs the program, for links; may be empty
	Follows  bool             // follow a lecture, which arrives as Followed messages
	Practice *Practice        // generated problems to ask instead of showing the list, or nil

	Source   *script.Script    // if set, Open is a recording that goes on with this script; see session.SourceOf
	Origin   string            // the path of the file or the playlist that has been opened, with which a later sitting resumes the run
	Play     *Simulation       // if set, the cluster leaves Open at At and runs by itself
	NoHold   bool              // playing does not hold at key moments
	BoxLinks bool              // draw the network's links with box characters instead of braille
	Opened   func()            // if set, Run calls it once the first screen is ready
	Recorded func(path string) // if set, Run calls it on exit with the last recording, if it made any
	Warn     func(text string) // if set, Run calls it on exit with each line for the user, such as where unsaved edits are

	// Shown collects the scenes of Playlist that the user shows, to hand them out. Only package cli can make one.
	Shown *playlist.Shown

	// ChoosesSymbols makes Run choose the symbols for the screen, from the environment or by asking the terminal.
	ChoosesSymbols bool
}

// Practice selects the problems of the practice screen.
type Practice struct {
	Kind  string // raft, paxos, history, clocks, vectors or quorum
	Seed  uint64
	Count int // the number of problems; 0 for no end
}

// Simulation is the settings of a cluster that runs by itself in simulated time.
type Simulation struct {
	Seed    uint64
	Latency time.Duration // of a message; 0 means one second
	Loss    float64       // the probability that a message is lost
	Clients bool          // clients send requests by themselves
}

func (s *Simulation) settings() sim.Settings {
	settings := sim.Settings{Seed: s.Seed, Latency: s.Latency, Loss: s.Loss, Clients: s.Clients}
	settings.Latency = max(sim.MinLatency, min(sim.MaxLatency, cmp.Or(s.Latency, sim.DefaultLatency)))
	return settings
}

// AvoidSplitVote advances the seed until the first election in a script's cluster has one candidate. It
// does nothing for external programs, which would have to run for that.
func (s *Simulation) AvoidSplitVote(cluster *script.Script, protocols script.Registry) {
	if p := protocols.Find(cluster.Head.Protocol); p == nil || p.Outside {
		return
	}
	if start, err := cluster.World(protocols); err == nil { // opening the run reports an error
		s.Seed = sim.CalmSeed(start, s.settings())
	}
}

// AtEnd is the value of Options.At for the end of the script.
const AtEnd = session.AtEnd

// Layouts are the names for Options.Layout. The first is the default.
var Layouts = layout.ModeNames

// LeastSize returns the smallest window in which the named layout can be drawn.
func LeastSize(name string) (w, h int) {
	if mode := layout.ParseMode(name); mode == layout.Network || mode == layout.Study {
		return layout.MinStudyW, layout.MinStudyH
	}
	return layout.MinPresenterW, layout.MinPresenterH
}

// FirstVisit reports whether there is neither a recording nor saved progress.
func FirstVisit() bool {
	for _, path := range []string{userdata.Folder(), userdata.ProgressFile()} {
		if _, err := os.Stat(path); err == nil {
			return false
		}
	}
	return true
}

// Shell is the services of a host other than a terminal, such as a browser. That host makes a
// Model, sends it messages, runs the commands that Update returns, and displays Model.Canvas.
type Shell struct {
	Copy func(text string)             // puts text on the clipboard
	Save func(name, text string) error // offers the user a file
	Rest func()                        // yields to the host's event loop; a search calls it often
	// Touch means that there is no keyboard, and the host shows Model.Buttons below the canvas.
	Touch bool
	// Answer sends a vote on a question of the followed lecture, and reports the result in Followed.Counted.
	// It may be nil.
	Answer func(question, answer int)
}

// Lecture is where the run on the screen is published for an audience.
type Lecture struct {
	Feed  *live.Feed
	Room  *live.Room // collects votes; nil if the audience cannot vote
	Cards *live.Feed // for pages that do not run the program; may be nil
	URL   string     // that the audience opens; if empty, no invitation is shown
	Reach string     // a sentence on who can open the URL

	Problem <-chan string // delivers a sentence for the presenter if a part of the site fails; may be nil
}

// Followed is the message that delivers new lines of a followed lecture's feed, or reports that
// the connection is lost.
type Followed struct {
	Lines string
	Lost  bool

	// The result of Shell.Answer, or a vote from before a reload, if Question is not 0.
	Question int
	Counted  int // the answer that was counted, or 0 if none was
}

// Scene is an entry of a playlist.
type Scene struct {
	Name   string // of its preset or file
	Script *script.Script
	Until  *script.Entry // a missed question to ask again; nil to open the script at its start
	Note   string        // the speaker's note from the playlist
	Beside *Beside       // a second run to compare it with, or nil
}

// Beside names the second run of a comparison.
type Beside struct {
	Words string         // as typed at the prompt: a branch, a preset or a change of settings
	Open  *script.Script // if set, the second run's script; Words is then its name
}

// IsChange reports whether Beside.Words changes the settings of the first run instead of naming another.
func IsChange(words string) bool { return session.IsChange(words) }

// CourseScenes returns the course as a playlist, and the index of a lesson's first scene. The
// index is -1 if there is no such lesson.
func CourseScenes(lesson string) (scenes []Scene, at int) {
	course := catalog.Course(lesson)
	return fromCatalog(course.Scenes), course.Index
}

// ReviewScenes returns a scene for each question that the user got wrong, oldest first. The error
// is from reading the saved progress.
func ReviewScenes() ([]Scene, error) {
	missed, err := catalog.MissedQuestions()
	return fromCatalog(missed), err
}

func fromCatalog(scenes []catalog.Scene) (converted []Scene) {
	for _, s := range scenes {
		converted = append(converted, Scene{Name: s.Name, Script: s.Script, Until: s.Question, Beside: (*Beside)(s.Beside)})
	}
	return converted
}

// toCatalog converts scenes for the internal packages. An empty list stays distinct from nil.
func toCatalog(scenes []Scene) []catalog.Scene {
	if scenes == nil {
		return nil
	}
	converted := make([]catalog.Scene, len(scenes))
	for i, s := range scenes {
		converted[i] = catalog.Scene{Name: s.Name, Script: s.Script, Question: s.Until, Beside: (*catalog.Beside)(s.Beside)}
	}
	return converted
}

// chooseTheme returns the configured theme, or the default for a dark or light background.
func (o *Options) chooseTheme(dark bool) *canvas.Theme {
	named := canvas.Named(o.Theme)
	switch {
	case o.NoColor:
		return canvas.Mono()
	case o.Colours != nil:
		return o.Colours
	case named != nil:
		return named
	case dark:
		return canvas.Dark()
	}
	return canvas.Light()
}

// followsBackground reports whether the theme depends on the terminal's background.
func (o *Options) followsBackground() bool {
	return (o.Theme == "" || o.Theme == "auto") && o.Colours == nil && !o.NoColor
}

func (o *Options) windowTitle(subject string) string {
	title := "synod · " + subject
	if o.ASCII {
		return fallback.Text(title)
	}
	return title
}

func (o *Options) inBrowser() bool { return o.Shell != nil }
func (o *Options) hasTouch() bool  { return o.Shell != nil && o.Shell.Touch }
