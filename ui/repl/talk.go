package repl

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"regexp"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/presets"
	"synod/ui/internal/feature/course/roleplay"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
	"synod/ui/internal/session/command"
	"synod/ui/internal/session/document"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/text/fallback"
	"synod/ui/internal/widget/keymap"
)

// Options configures Run.
type Options struct {
	Open     *script.Script
	Name     string  // the scenario or file that Open came from
	At       string  // where to begin; see session.Session.PlayFrom
	Program  string  // the program's name and version, for recordings
	Playlist []Scene // the scripts that the command next goes through
	Scene    int     // the index of Open in Playlist
	NoRecord bool
	ASCII    bool
	Source   *script.Script // if set, Open is a recording that goes on with this script; see session.SourceOf
	Origin   string         // the path of the file or the playlist that has been opened, with which a later sitting resumes the run
	Play     *sim.Settings  // if set, the cluster leaves Open at At and runs in simulated time
}

// Scene is one of the scripts of a playlist.
type Scene struct {
	Name   string // its scenario or file
	Script *script.Script
}

// repl is the state of a line-oriented session. Its output never moves the cursor or relies on
// layout.
type repl struct {
	opts         Options
	session      *session.Session
	reader       *session.Reader // the current lesson, or nil
	round        *roleplay.Round // the round of decisions that is under way, or nil
	last         session.Card    // the card that was printed last
	algorithm    algorithmNarrator
	out          *bufio.Writer
	lineNumber   int                    // of the latest line of input
	printed      map[*script.Entry]bool // the entries that have been printed
	justListed   bool                   // the previous line listed the choices
	clientSwitch command.ClientSwitch
	ownClients   []engine.NodeID // the clients for which the user has typed a request
	hasQuit      bool
	unkept       []*session.SaveError // what could not be saved

	failedExpectations int   // typed expectations that were false or invalid
	refusedLines       []int // their numbers
}

// Run is the line mode: it opens the script o.Open, reads commands from in, and prints their results to out. With
// prompt, it prints "> " before each command. It stops at the end of the input, when the user quits, or when the
// caller sends an error on ended.
//
// unkept lists what could not be saved. err comes from the script, in, out or ended, or is ErrHungUp. Without
// prompt, a false expectation or a refused line is an error too, which is returned once the input has ended.
// If out has a method Warn(string), it is told of the requests that such input leaves open.
func Run(o Options, in io.Reader, out io.Writer, prompt bool, ended <-chan error) (unkept []*session.SaveError, err error) {
	r := &repl{opts: o, out: bufio.NewWriter(out), printed: map[*script.Entry]bool{}}
	if o.Scene < len(o.Playlist) && playlist.IsSlide(o.Open) {
		if !r.printSlides() {
			return nil, r.out.Flush()
		}
		first := o.Playlist[r.opts.Scene]
		o.Open, o.Name = first.Script, first.Name
	}
	if err := r.openScript(o.Open, o.Name, o.At); err != nil {
		return nil, err
	}

	err = r.readEvalLoop(readLines(in), ended, prompt)
	if warner, ok := out.(interface{ Warn(message string) }); ok && err == nil && !prompt {
		r.warnOfOpenRequests(warner.Warn)
	}
	r.closeRound() // of a Decide exercise, if one is open
	r.closeRun()
	if err == nil && !prompt {
		err = r.checkInput()
	}
	return r.unkept, err
}

// checkInput returns an error if an expectation of the input has failed, or a line was refused.
func (r *repl) checkInput() error {
	switch n := len(r.refusedLines); {
	case r.failedExpectations > 0:
		return fmt.Errorf("%s failed", prose.Count(r.failedExpectations, "expectation", "expectations"))
	case n == 1:
		return fmt.Errorf("line %d was refused", r.refusedLines[0])
	case n > 1:
		return fmt.Errorf("%d lines were refused, the first of them line %d", n, r.refusedLines[0])
	}
	return nil
}

// refuse prints why the latest line of input is not carried out.
func (r *repl) refuse(format string, args ...any) {
	r.refusedLines = append(r.refusedLines, r.lineNumber)
	r.printf("No: "+format, args...)
}

// printNothingToDo prints why a correct line has no effect. Unlike a refusal, that does not fail a pipe.
func (r *repl) printNothingToDo(why string) { r.printf("No: %s", why) }

// warnOfOpenRequests tells the author of a pipe why the answers to some requests are missing from its output.
func (r *repl) warnOfOpenRequests(warn func(message string)) {
	if n := r.countOpenRequests(); n > 0 {
		warn(prose.Count(n, "request is", "requests are") + " still open at the end of the input; the command run lets the cluster go on")
	}
}

func (r *repl) printLines(lines ...string) {
	for _, line := range lines {
		r.printf("%s", line)
	}
}

// printf prints one sanitised line.
func (r *repl) printf(format string, args ...any) {
	text := narrate.Clean(fmt.Sprintf(format, args...))
	if r.opts.ASCII {
		text = fallback.Text(text)
	}
	r.out.WriteString(strings.TrimRight(text, " ") + "\n")
}

// playToOpeningPoint plays a new session to the end of a recording or, if recording is nil, to position at. It
// returns a message for the user, such as the reason why the script stopped early, or "".
func playToOpeningPoint(session *session.Session, recording *script.Script, at string) string {
	problem := session.Begin()
	if recording != nil {
		return cmp.Or(problem, session.Journal.RestoreRecording(recording))
	}
	if problem != "" {
		return problem
	}
	return session.PlayFrom(at)
}

// sourceAndRecording returns the script to open for s, and the recording, if any, whose steps are then taken again.
// Usually these are s and nil. But the user may start the program with a recording (opts.Open) that was made from
// another script (opts.Source). That script is then opened instead, so that it can go on after the recorded steps.
func (r *repl) sourceAndRecording(s *script.Script) (source, recording *script.Script) {
	isStartupScript := s == r.opts.Open
	if isStartupScript && r.opts.Source != nil {
		return r.opts.Source, s
	}
	return s, nil
}

// openScript closes the current run, starts script s at position at, and prints an introduction. Outside free play,
// a script of a built-in lesson opens that lesson. A recording is resumed by opening the script that it was made
// from, and taking its steps again.
func (r *repl) openScript(s *script.Script, name, at string) error {
	isFreePlay := r.opts.Play != nil
	if !isFreePlay && r.tryOpenLesson(s, name, at) {
		return nil
	}

	source, recording := r.sourceAndRecording(s)
	session, err := session.Open(source, presets.Protocols())
	if err != nil {
		return err
	}

	r.closeRun()
	r.session = session
	session.Inputs.ContinuesScripts = true
	r.startRecording(session, name)

	message := playToOpeningPoint(session, recording, at)
	r.printIntro(message)

	if warning := document.Open(source, session.History.Opened()).Warning; warning != "" {
		r.printf("%s", warning)
	}
	return nil
}

// closeRun saves the place in a lesson and closes the recordings.
func (r *repl) closeRun() {
	r.algorithm = algorithmNarrator{}
	switch {
	case r.reader != nil:
		r.reader.SavePlace()
		r.unkept = append(r.unkept, r.reader.Finish()...)
		r.reader, r.last = nil, session.Card{}
	case r.session != nil:
		r.unkept = append(r.unkept, r.session.Finish()...)
	}
}

// printIntro prints the title, the narration at the cursor, and a message.
func (r *repl) printIntro(msg string) {
	r.printf("%s", r.session.Script.Head.Title)
	sys := r.session.Timeline.Cursor().World.System()
	r.printf("%s: %s.", sys.Protocol().Name, narrate.DescribeRoles(sys))
	if len(r.printed) == 0 && r.opts.Play == nil {
		r.printf("%s", msgHow)
	}
	if aim := r.session.Script.Head.Lesson.Aim; aim != "" {
		r.printf("Aim: %s", aim)
	}
	if r.opts.Play != nil {
		r.session.Sim.Settings = *r.opts.Play
		r.session.HandToScheduler()
		r.printClusterIntro()
	} else {
		r.printNarration()
		r.printGoal()
	}
	r.printMessage(msg)
}

// keylessMessages replace the messages of package session that mention the screen's keys.
var keylessMessages = map[string]string{
	session.MsgAsk:          "A question is open. Type 2 for the second answer, or press enter to skip it.",
	session.MsgScriptOver:   "The script ends here. From now on you choose: ? lists what can happen.",
	session.MsgAtEnd:        "The run ends here. ? lists what can happen.",
	session.MsgBackAtScript: "Back at the script. Your steps are kept as a branch.",
	session.MsgScriptBack:   "The script goes back here; enter follows it.",
}

// bracedWord matches text in braces where a word can begin, and not within a quoted value such as "{back}".
var bracedWord = regexp.MustCompile(`(?:^|\s)\{[^{}]+\}`)

// stripBraces replaces each {action} in msg by the action's name, which is also its command. Other braces may be the user's, as
// in the set {x}, and stay.
func stripBraces(msg string) string {
	return bracedWord.ReplaceAllStringFunc(msg, func(word string) string {
		return narrate.ExpandBraces(word, func(name string) (string, bool) { return name, keymap.IsAction(name) })
	})
}

// printMessage prints a message of package session, if there is one, reworded for the REPL.
func (r *repl) printMessage(msg string) {
	if reworded := keylessMessages[msg]; reworded != "" {
		msg = reworded
	}
	if msg == keylessMessages[session.MsgScriptOver] && r.opts.Scene < len(r.opts.Playlist) && r.session.Script.Head.Lesson.Goal == "" {
		msg += " " + r.describeNextScene()
	}
	msg = stripBraces(msg)
	if msg != "" && msg != r.session.DescribeViolation(r.session.Timeline.Cursor()) { // printStep has already reported a violation
		r.printf("%s", msg)
	}
}

// Messages of the REPL.
const (
	msgHow       = "Enter goes on with the script. ? lists what can happen next, help lists all commands, quit leaves."
	msgHowLesson = "Enter goes on. A number answers a question; in the exercise ? lists what can happen, and a number takes that step. back goes back, help lists all commands, quit leaves."
	noteNext     = "next goes on to: %s"
)
