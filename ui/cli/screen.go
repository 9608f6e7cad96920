package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/storage/config"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/runname"
	"synod/ui/internal/storage/userdata"
	"synod/ui/internal/text/shellword"
	"synod/ui/internal/widget/keymap"
	"synod/ui/tui"
)

// screenFlags holds the options of the commands that show the screen.
type screenFlags struct {
	theme, layout     string
	noMouse, noRecord bool
	site              string // the URL of the web app, for links
	noMotion, noHold  bool
	playlist          []tui.Scene     // the playlist, if any
	shown             *playlist.Shown // the account of the playlist that was loaded last
	scene             int             // the index in playlist
	replay            bool
	startItem         string // the item of the start screen to open
	at                string // the point to open at
	plain             bool   // plain mode
	speed             float64
	beside            *tui.Beside
	userTheme         *canvas.Theme // the user-defined theme that theme names, if any
	keys              keymap.Overrides
	live              liveFlags
	practice          *tui.Practice
	links             string          // how the network draws its links: one of linkStyles
	asciiIsDefault    bool            // neither a flag, nor the settings file, nor the environment sets ascii
	source            *script.Script  // the script that a resumed recording goes on with
	opened            string          // the file or the playlist, for a later --last
	play              *tui.Simulation // set if the cluster runs by itself
}

var themeNames = append([]string{"auto"}, canvas.Themes()...)

// linkStyles are the values of the links setting. The first is the default.
var linkStyles = []string{"braille", "box"}

func (f *screenFlags) addTo(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.theme, "theme", "auto", "colour theme: "+strings.Join(themeNames, ", "))
	cmd.Flags().BoolVar(&f.noMouse, "no-mouse", false, "do not capture the mouse")
	cmd.Flags().BoolVar(&f.noMotion, "no-motion", false, "do not animate messages")
	cmd.Flags().BoolVar(&f.noHold, "no-hold", false, "do not hold at key moments while playing")
	cmd.Flags().BoolVar(&f.noRecord, "no-record", false, "do not record the run")
	cmd.Flags().StringVar(&f.layout, "layout", tui.Layouts[0], "screen layout: "+strings.Join(tui.Layouts, ", "))
	addLinksFlag(cmd, &f.links)
	completeWords(cmd, "theme", themeNames)
	completeWords(cmd, "layout", tui.Layouts)
}

func addLinksFlag(cmd *cobra.Command, links *string) {
	cmd.Flags().StringVar(links, "links", linkStyles[0], "the characters that links are drawn with: "+joinCommas(linkStyles))
	completeWords(cmd, "links", linkStyles)
}

func checkLinks(name string) error {
	if !slices.Contains(linkStyles, name) {
		return usageErrorf("--links cannot be '%s'; expected one of %s", name, joinCommas(linkStyles))
	}
	return nil
}

// validate checks the theme, the layout and the style of links.
func (f *screenFlags) validate() error {
	if f.userTheme == nil && !slices.Contains(themeNames, f.theme) {
		return usageErrorf("there is no theme '%s'; expected one of %s", f.theme, strings.Join(themeNames, ", "))
	}
	return cmp.Or(checkLayout(f.layout), checkLinks(cmp.Or(f.links, linkStyles[0])))
}

func checkLayout(name string) error {
	if !slices.Contains(tui.Layouts, name) {
		return usageErrorf("there is no layout '%s'; expected one of %s", name, joinCommas(tui.Layouts))
	}
	return nil
}

func checkSpeed(x float64) error {
	if !config.Possible(x) {
		return usageErrorf("--speed %g is out of range; expected 0.1 to 100 steps per second", x)
	}
	return nil
}

// runScreen opens the full-screen interface on s, or on the start screen if s is nil.
func (a *app) runScreen(s *script.Script, name string) error {
	f := a.screen
	lecture, end, err := a.startLecture(&f.live)
	if err != nil {
		return err
	}
	defer end()

	options := a.withSymbols(tui.Options{
		Open:     s,
		Name:     name,
		At:       f.at,
		Say:      a.lastWarning,
		Program:  "synod " + versionString(),
		Replay:   f.replay,
		Speed:    f.speed,
		Beside:   f.beside,
		NoRecord: f.noRecord,
		NoColor:  colourDisabled(),
		NoMouse:  f.noMouse,
		Motion:   !f.noMotion,
		Layout:   f.layout,
		Playlist: f.playlist,
		Scene:    f.scene,
		Theme:    f.theme,
		Colours:  f.userTheme,
		Keys:     f.keys,
		First:    true,
		Item:     f.startItem,
		Lecture:  lecture,
		Site:     f.site,
		Source:   f.source,
		Origin:   f.opened,
		Practice: f.practice,
		Play:     f.play,
		NoHold:   f.noHold,
		BoxLinks: f.links == "box",
		Recorded: a.reportRecording,
		Shown:    f.shown,
		Warn:     func(text string) { fmt.Fprintln(a.errs, a.sanitize(text)) },
	})
	options.Opened = collectRarely() // playing a long recording leaves much garbage
	return tui.Run(options)
}

// reportRecording says where the last run was recorded, once the screen has closed.
func (a *app) reportRecording(path string) {
	a.recording = path
	fmt.Fprintln(a.errs, a.sanitize("The run is recorded. To watch, trim, annotate or export it: synod replay "+shellword.Quote(path)))
}

// presentScript shows s in one of three ways, depending on the terminal and the flags: in line mode, where the
// user types commands at a prompt (tui.Talk); on the full screen; or as a printed transcript.
func (a *app) presentScript(s *script.Script, name string) error {
	if err := a.screen.validate(); err != nil {
		return err
	}

	name = cmp.Or(nameOfRecording(s.File), name) // an edit makes a new recording, whose name must not have two dates

	// On a terminal, nodes get the names that the user knows from "synod play", such as A, B and C. Output to a pipe
	// or a file keeps the script's node IDs.
	if isTerminal(a.out) {
		usePlayNames(s)
		usePlayNames(a.screen.source)
	}

	switch {
	case a.usesLineMode():
		isAdapted := a.adaptsSteps && s.BuiltIn // its opening then names the change
		if notice := a.describeOutdatedNarration(s); notice != "" && !isAdapted {
			a.warnf("%s", notice)
		}

		out, ascii := a.lineOutput()
		options := tui.Options{
			Open:     s,
			Source:   a.screen.source,
			Origin:   a.screen.opened,
			Name:     name,
			Playlist: a.screen.playlist,
			Scene:    a.screen.scene,
			At:       a.screen.at,
			Program:  "synod " + versionString(),
			NoRecord: a.screen.noRecord,
			ASCII:    ascii,
			Play:     a.screen.play,
		}
		return tui.Talk(options, a.in, warningWriter{out, a}, isTerminal(a.in))
	case a.hasScreen():
		return a.runScreen(s, name)
	}
	return a.playPlain(s, transcript.Options{ASCII: a.ascii})
}

func (a *app) openCommand() *cobra.Command {
	const usage = "open NAME|PROTOCOL|FILE|FILE@STEP|PLAYLIST|- [--last] [--with WHAT] [--labels NAME] [--beside WHAT] [--live [ADDRESS]] [--plain] [--go-on]"
	var last bool
	var beside string
	live := &a.screen.live

	var cmd *cobra.Command
	cmd = newCommand(usage, live.validateArgs(cobra.MaximumNArgs(1)), func(args []string) error {
		args = live.extractAddress(args)
		if err := a.validateOpenFlags(cmd.Name(), args, last, beside); err != nil {
			return err
		}

		a.applyParameterFlags()
		a.adaptsSteps = isTerminal(a.out) && (isTerminal(a.in) || (a.hasScreen() && !a.screen.plain))
		if last {
			return a.continueLast(strings.Join(args, ""), cmd.Flags().Changed("layout"))
		}
		if resolveName(args[0]).isOnlyCluster() && beside == "" {
			return a.playCluster(args[0], playFlags{})
		}
		return a.openNamed(args[0], beside)
	})

	a.addPlainFlag(cmd)
	addBesideFlag(cmd, &beside)
	cmd.Flags().BoolVar(&last, "last", false, "continue your last run or, with a name, the last one of that name")
	live.addTo(cmd)
	a.addGoOnFlag(cmd)
	a.addWithFlag(cmd)
	a.addLabelsFlag(cmd)
	a.addScreenFlags(cmd)
	return cmd
}

// startItemCommand turns cmd into the command for an item of the start screen. On a terminal it opens that item's
// list, unless the command line is about one run.
func (a *app) startItemCommand(name string, cmd *cobra.Command) *cobra.Command {
	t, run := findHelpTopic(name), cmd.RunE
	cmd.Use = name + strings.TrimPrefix(cmd.Use, cmd.Name())
	cmd.Short, cmd.Long, cmd.Example = t.short, t.long, t.example
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		needsRun := slices.ContainsFunc([]string{"last", "plain", "with", "beside", "labels"}, cmd.Flags().Changed)
		if len(a.screen.live.extractAddress(args)) > 0 || needsRun || !a.hasScreen() || (a.screen.plain && name == "replay") {
			return run(cmd, args)
		}
		if err := checkSpeed(a.screen.speed); err != nil {
			return err
		}
		a.screen.startItem = name
		return a.runDefault()
	}
	return cmd
}

// presentCommand returns synod open, with the presenter's layout as the default.
func (a *app) presentCommand() *cobra.Command {
	cmd := a.openCommand()
	open, layout := cmd.RunE, cmd.Flag("layout")
	layout.DefValue = "presenter"
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if !layout.Changed {
			a.screen.layout, layout.Changed = layout.DefValue, true
		}
		return open(cmd, args)
	}
	return cmd
}

func (a *app) validateOpenFlags(command string, args []string, last bool, beside string) error {
	hasName := len(args) > 0
	switch {
	case last && len(a.with) > 0:
		return usageErrorf("--with cannot be combined with --last, which continues an existing run")
	case last && beside != "" && hasName:
		return usageErrorf("--beside cannot be combined with --last, which continues an existing run")
	case beside != "" && (last || !a.hasScreen()):
		return usageErrorf("--beside needs a terminal and a scenario name")
	case a.screen.plain && hasName && args[0] == "-":
		return usageErrorf("--plain reads lines from standard input; give the script as a file")
	case a.screen.live.isEnabled() && (a.screen.plain || !a.hasScreen()):
		return usageErrorf("--live needs a terminal and cannot be combined with --plain")
	case !last && !hasName:
		return usageErrorf("missing scenario; write synod %[1]s NAME, or synod %[1]s --last for the latest recording", command)
	}
	return nil
}

// openNamed presents the scenario, file or playlist that arg names. beside is the value of --beside, which names
// a second run to compare with, or "".
func (a *app) openNamed(arg, beside string) error {
	a.allowDamaged = true            // a damaged recording is loaded up to the damage
	source := a.splitStartPoint(arg) // FILE, of FILE@STEP
	s, name, list, err := a.loadScriptOrPlaylist(source)
	if err != nil {
		return err
	}

	a.screen.playlist = list
	if list != nil && !a.hasScreen() {
		return a.runAll(list) // prints one line for each scenario
	}

	if list != nil && (a.screen.at != "" || beside != "") { // these apply to the first run
		first := slices.IndexFunc(list, func(scene tui.Scene) bool { return !playlist.IsSlide(scene.Script) })
		if first < 0 {
			return usageErrorf("@STEP and --beside apply to a run, but %s has only slides", source)
		}
		a.screen.scene = first
		s, name = list[first].Script, list[first].Name
	}

	if err := a.loadBeside(beside); err != nil {
		return err
	}
	if list != nil && !a.usesLineMode() {
		a.mentionUnfinishedLecture()
	}
	a.rememberSource(source) // for synod open --last
	return a.presentScript(s, name)
}

func addBesideFlag(cmd *cobra.Command, what *string) {
	cmd.Flags().StringVar(what, "beside", "", "a second run to compare with: a scenario, a file, or a change such as -RULE")
}

// loadBeside sets up the run to compare with, from the value of --beside: a change of settings, a
// scenario or a file.
func (a *app) loadBeside(what string) error {
	if what == "" {
		return nil
	}
	a.screen.beside = &tui.Beside{Words: what}
	if tui.IsChange(what) && !isLink(what) {
		return nil
	}

	s, name, err := a.loadScript(what)
	a.screen.beside.Open = s
	if isLink(what) {
		a.screen.beside.Words = name
	}
	return err
}

// splitStartPoint returns FILE for an argument FILE@14, and stores 14 as the point to open at.
func (a *app) splitStartPoint(arg string) string {
	source, point := runname.Split(arg, "")
	a.screen.at = cmp.Or(point, a.screen.at)
	return source
}

// addGoOnFlag adds --go-on to a command that plays recordings.
func (a *app) addGoOnFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&a.goOn, "go-on", false, "if a step is impossible or diverges from the recording, report it and continue")
}

// continueLast opens the readable recording that was used last, at its end, with its script, its playlist and,
// unless one was given, its layout. It warns about any recordings that it skipped. name is as for findLastRun.
func (a *app) continueLast(name string, layoutGiven bool) error {
	a.allowDamaged, a.isResuming = true, true
	lastLecture, all, err := a.findLastRun(name)
	if err != nil {
		return err
	}

	if scene := a.restoreUnrecordedScene(lastLecture); scene != nil {
		if !layoutGiven {
			a.screen.layout = findLectureLayout(a.screen.shown, all)
		}
		return a.presentScript(scene.Script, scene.Name)
	}
	if len(all) == 0 {
		return userdata.ErrNone
	}

	var hangUp error
	for i, r := range all {
		s, err := a.loadPlayable(r.Path)
		if err != nil {
			hangUp = cmp.Or(hangUp, err)
			continue
		}
		if hangUp != nil {
			previous := a.lastWarning
			a.warnf("%s", describeSkippedRecordings(i, hangUp))
			a.lastWarning = strings.TrimSpace(a.lastWarning + ". " + previous)
		}
		if err := a.applyLabels(s); err != nil {
			return err
		}
		a.nameLastRecording(r)
		lecture := playlist.FindShown(r.Path)
		if layout := userdata.KeptLayout(r.Path); !layoutGiven && slices.Contains(tui.Layouts, layout) {
			a.screen.layout = layout
		} else if !layoutGiven && lecture != nil {
			a.screen.layout = "presenter" // only the last run's layout is kept
		}

		file := a.restoreSource(&r, lecture)
		if list := a.screen.playlist; list != nil && file == nil {
			a.warnf("the entry where you stopped has changed, so your last run no longer fits it; that run stays in the hand-out")
			return a.presentScript(list[a.screen.scene].Script, list[a.screen.scene].Name)
		}

		a.screen.at, a.screen.source = tui.AtEnd, a.findSource(s, file, r.Name)
		_, warnings, _ := recfile.Resolve(s, a.screen.source) // the source has the script of an old what-if
		a.warnOfIgnoredLines(warnings)
		return a.presentScript(s, r.Name)
	}
	return fmt.Errorf("no recording can be read. The latest: %w", hangUp)
}

// loadPlayable loads a recording and checks that its initial state can be built.
func (a *app) loadPlayable(path string) (*script.Script, error) {
	s, _, err := a.loadScript(path)
	if err == nil {
		_, err = s.World(presets.Protocols())
	}
	return s, err
}

func describeSkippedRecordings(n int, err error) string {
	if n == 1 {
		return fmt.Sprintf("the latest recording cannot be read, so this is the one before it: %s", err)
	}
	return fmt.Sprintf("the latest %d recordings cannot be read, so this is the one before them: %s", n, err)
}

// listRecordings prints the command that replays each recording, the newest first.
func (a *app) listRecordings() error {
	all, err := userdata.List()
	if err != nil {
		return err
	}
	if len(all) == 0 {
		a.warnf("no run has been recorded yet")
	}

	var lines []string
	for _, r := range all {
		lines = append(lines, "synod replay "+shellword.Quote(r.Path))
	}
	return a.printLines(lines...)
}

func (a *app) replayCommand() *cobra.Command {
	var beside string
	var last bool
	const usage = "replay [NAME|FILE|FILE@STEP|-] [--last] [--speed X] [--beside WHAT] [--labels NAME] [--go-on]"
	cmd := newCommand(usage, cobra.MaximumNArgs(1), func(args []string) error {
		if len(args) == 0 && !last {
			return a.listRecordings()
		}
		args, err := a.withLastRecording(args, last)
		if err := cmp.Or(checkSpeed(a.screen.speed), err); err != nil {
			return err
		}
		a.allowDamaged = true
		s, name, err := a.loadLabelled(a.splitStartPoint(args[0]))
		if err != nil {
			return err
		}
		if beside != "" && !a.hasScreen() {
			return usageErrorf("--beside shows two runs on the screen, so it needs a terminal; synod export takes it too")
		}
		if err := a.loadBeside(beside); err != nil {
			return err
		}
		recfile.EndAt(s, "")
		a.screen.replay = true
		return a.presentScript(s, name)
	})
	addBesideFlag(cmd, &beside)
	addLastFlag(cmd, &last)
	cmd.Flags().Float64Var(&a.screen.speed, "speed", 1, "how many times as fast to play; above 1, there are no pauses at key moments")
	a.addGoOnFlag(cmd)
	a.addLabelsFlag(cmd)
	a.addScreenFlags(cmd)
	return cmd
}
