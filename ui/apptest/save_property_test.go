package apptest

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/session"
	"synod/ui/internal/session/rundoc"
)

const commentedScenario = `# my lecture
synod: 1
title: "Lecture #3"  # keep me
protocol: paxos
menu: {crashes: any}
---
> First paragraph,
> wrapped by hand.
: 1 < 2
>
> Second paragraph.

call P1 propose pear    # the request
mark begun  # pause here
# edit this before Monday
== Promises
deliver all prepare
mark asked
! Speak up.
deliver A1>P1 promise
> One promise.
back asked
deliver A2>P1 promise
> Another promise.
`

const commentedRecording = `synod: 1
protocol: paxos
encoding: 5
# the last line of a complete recording is a comment that marks its end
---
call P1 propose pear  #e7cfe2a0ff24c33f
mark begun  # pause here
# edit this before Monday
deliver P1>A1 prepare 1.P1  #90007c2e4af5aac1
deliver P1>A2 prepare 1.P1  #dd5e1e580106094d
> My careful note.
crash A3  #a22aa8900a53a876
# the end of the recording
`

// reviser edits a file with random keys, and remembers what it has asked to change.
type reviser struct {
	*program
	random     *rand.Rand
	replaced   []string // the texts, marks and keys of the header
	log        []string
	leftScript bool // it has taken a step of its own before the end of the script

	repeatedSteps []string // with which it has begun a what-if again, from another ending
}

func (r *reviser) keyThenText(key, text string) {
	r.log = append(r.log, key+" "+text)
	r.press(key, "ctrl+u").submit(text)
	if r.m.app.HasDialog() { // the line was rejected
		r.press("esc")
	}
}

func (r *reviser) pressLogged(keys ...string) {
	r.log = append(r.log, keys...)
	r.press(keys...)
}

func (r *reviser) pick(options ...string) string { return options[r.random.IntN(len(options))] }

func (r *reviser) act() {
	s, word := r.session(), fmt.Sprint("word", r.random.IntN(1e6))
	hadTrim := s.History.Doc().Trim().Through != nil

	switch r.random.IntN(15) {
	case 0, 1:
		r.leftScript = r.leftScript || s.NextUnrevealedMove() != nil
		known, next := slices.Clone(s.Timeline.Cursor().Children()), s.Timeline.Next()
		r.keyThenText(":", r.pick("crash A1", "crash A2", "restart A1", "call P2 propose fig"))
		if at := s.Timeline.Cursor(); at != next && slices.Contains(known, at) {
			r.repeatedSteps = append(r.repeatedSteps, at.Choice.Line())
		}
	case 2:
		name := r.pick(word, word, "begun")
		if s.NextUnrevealedMove() != nil { // the rest of the script would take the name back
			name = word
		}
		r.replaced = append(r.replaced, "mark "+s.Timeline.Cursor().Name, "mark "+name)
		r.keyThenText("m", name)
	case 3:
		old := s.Journal.Annotation(script.Narrate)
		kept, rest, _ := strings.Cut(old, "\n")
		text := r.pick("", word, kept+" ¶ "+word, word+" ¶ "+kept)
		if kept == "" || !strings.Contains(text, kept) {
			rest = old
		}
		r.replaced = append(r.replaced, rest, s.Journal.Annotation(script.Ask))
		if word[len(word)-1]%2 == 0 {
			text = strings.Trim(text, " ¶") + " ? Why " + word + " | +yes | no"
		}
		r.keyThenText(`"`, strings.Trim(text, " ¶"))
	case 4:
		r.pressLogged("_")
		r.replaced = append(r.replaced, s.Journal.Annotation(script.Chapter), "title")
		text := r.pick("", word, "No. #1: "+word)
		r.keyThenText(r.pick("c", "t"), text)
		if text == word {
			r.pressLogged("u")
		}
		r.pressLogged("esc")
	case 5:
		r.replaced = append(r.replaced, "begin end speed pauses")
		r.pressLogged("_", r.pick("s", "e", "s", "e", ">", "p"), "esc")
	case 6:
		r.keyThenText(":", r.pick("> ", "# ", "! ")+word)
	case 7:
		r.removeBranch()
	case 8:
		r.leftScript = true // the new run has the file's names
		r.pressLogged("R")
	case 9:
		r.experiment()
	default:
		key := r.pick("right", "right", "right", "right", "left", "left", "g", "]", "backspace", "backspace")
		r.leftScript = r.leftScript || (key == "backspace" && s.NextUnrevealedMove() != nil)
		r.pressLogged(key)
	}

	if hadTrim && s.History.Doc().Trim().Through == nil && (slices.Contains(r.log, "backspace") || slices.Contains(r.log, "X")) { // with its branch
		r.replaced = append(r.replaced, "begin end")
	}
}

func (r *reviser) removeBranch() {
	r.leftScript = true // a file does not give a second name to a step that is taken again
	r.pressLogged("X")
	if r.m.app.HasDialog() {
		r.submit("y")
	}
}

// experiment injects a fault, perhaps trims the run after it, and takes it back. That must change no export.
func (r *reviser) experiment() {
	s := r.session()
	before := describeReplay(r.t, s)
	from := s.Timeline.Cursor()
	forks, hadTrim := len(from.Children()), s.History.Doc().Trim().Through != nil
	if !strings.Contains(before, describePoint(from)) { // a step would keep a hidden branch again
		return
	}

	r.leftScript = true
	r.keyThenText(":", "crash L1")
	at := s.Timeline.Cursor()
	if len(from.Children()) == forks || s.LastIntervention().Point != at || !s.History.Doc().FirstVisit(at).IsOwn { // it is not a new fault
		return
	}
	edit := r.pick("e", "right")
	if hadTrim { // a run has only one trim, which this would replace
		edit = "right"
	}
	r.pressLogged("right", "_", edit, "esc")

	if forks > 0 && r.random.IntN(2) == 0 {
		r.removeBranch()
	} else {
		r.pressLogged("backspace")
	}
	if after := describeReplay(r.t, s); after != before {
		r.t.Fatalf("after %q, got the replay\n%s\nwant\n%s\nof\n%s", r.log, after, before, s.Journal.Text())
	}
}

func describePoint(p *timeline.Point) string {
	var path strings.Builder
	for _, step := range p.Line() {
		fmt.Fprint(&path, step.Choice.Line(), step.Timing)
	}
	return fmt.Sprintf("%d %s (%.3x)", p.Step, p.Choice.Line(), sha256.Sum256([]byte(path.String())))
}

// describeReplay lists the steps that an export of the saved session has, sorted, and where it begins.
func describeReplay(t *testing.T, s *session.Session) string {
	t.Helper()
	snapshot, err := s.Journal.Snapshot()
	if err != nil {
		t.Fatal(err)
	}

	played, _ := transcript.Play(snapshot, presets.Protocols())
	c, err := clip.Of(played)
	if err != nil {
		return err.Error()
	}
	if c.Run.Err != nil && played.Err == nil {
		t.Fatalf("%v in\n%s", c.Run.Err, snapshot.Print())
	}

	steps := []string{fmt.Sprint("from ", c.Stretch.First), describePoint(s.Timeline.Start())}
	for _, ev := range c.Run.Events {
		steps = append(steps, describePoint(ev.Point))
	}
	slices.Sort(steps)
	return strings.Join(slices.Compact(steps), "\n")
}

var (
	editableLine = regexp.MustCompile(`^([?+-] .*)|^(?:> ?(.*)|== (.*)|(mark \w+).*|(title|begin|end|speed|pauses):.*)$`)

	// The last lines say where the run stands and what is pending there, so each save rewrites them.
	ownEnding = regexp.MustCompile(`(back [a-z]\d+\r?\n)?((keep|what-if|\| .*|you queue .*)\r?\n)*(# the end of the recording\r?\n)?$`)
)

// findLostLine returns a line or a comment of the old file that the new one lacks, although the user has
// not edited it.
func (r *reviser) findLostLine(before, after string) string {
	for _, step := range r.repeatedSteps { // its what-if follows the ending that was on the screen the second time
		before = regexp.MustCompile(`(?m)^(\| .*\n)+(you `+regexp.QuoteMeta(step)+`)`).ReplaceAllString(before, "$2")
	}

	rest := slices.Collect(strings.Lines(after))
	for line := range strings.Lines(ownEnding.ReplaceAllString(before, "")) {
		if _, comment, _ := strings.Cut(line, "  # "); !strings.Contains(after, comment) {
			return line
		}
		m := editableLine.FindStringSubmatch(strings.TrimSpace(line))
		if m != nil && strings.Contains(strings.Join(r.replaced, "\n"), strings.Join(m[1:], "")) {
			continue
		}
		if strings.HasPrefix(line, "| ") && strings.Contains(after, "\nend: ") {
			continue // a what-if that is begun again keeps only the steps within the trim
		}
		if bare := strings.TrimPrefix(line, "# "); (bare[0] == ':' || bare != line) && strings.Contains(after, bare) {
			continue // a claim or a trailing comment follows the line that it belongs to
		}
		owner, hasOwner := map[string]string{": 1 < 2": "> First paragraph", "# keep me": "\ntitle: "}[strings.TrimSpace(line)]
		if hasOwner && strings.Contains(after, "\nencoding: ") && !strings.Contains(after, owner) {
			continue // in a copy, it goes with the paragraph or the title that the user has deleted
		}
		i := slices.Index(rest, line)
		if i < 0 {
			return line
		}
		rest = rest[i+1:]
	}
	return ""
}

// describeRun plays the rest of a session's script, and returns the text and the name of each point by
// the steps that lead to it.
func describeRun(s *session.Session) (texts, names map[string]string) {
	for s.NextUnrevealedMove() != nil {
		s.FollowScript()
	}
	s.RevealRecording()
	h := s.Journal.Header()
	texts, names = map[string]string{"header": fmt.Sprint(h.Title, h.Begin, h.End, h.Speed, h.NoPauses)}, map[string]string{}

	var visit func(p *timeline.Point, path string)
	visit = func(p *timeline.Point, path string) {
		if s.History.Doc().IsCut(p) && s.Script.Head.Encoding == 0 { // a hand-written file is saved without it
			return
		}
		texts[path] = fmt.Sprintf("mark %q, text %q, trim %t", p.Name, listTextAt(s.History.Doc(), p), p == s.History.Doc().Trim().Through)
		names[path] = p.ID()
		for _, child := range p.Children() {
			visit(child, fmt.Sprint(path, "; ", child.Choice.Line(), child.Timing))
		}
	}
	visit(s.Timeline.Start(), "start")
	return texts, names
}

// listTextAt returns the titles, the paragraphs and the questions of all visits to a point, each in their order.
func listTextAt(d *rundoc.Doc, p *timeline.Point) (texts []string) {
	byKind := map[script.EntryKind][]string{}
	for _, v := range d.Visits() {
		for _, e := range v.Text() {
			if v.At == p {
				answers := prose.FormatEach(e.Answers, func(a script.Answer) string { return fmt.Sprint(a.Text, a.Right) })
				byKind[e.Kind] = slices.Concat(byKind[e.Kind], strings.Split(e.Text, "\n"), answers)
			}
		}
	}
	return slices.Concat(byKind[script.Chapter], byKind[script.Narrate], byKind[script.Ask])
}

func openSavedFile(t *testing.T, path string) *program {
	t.Helper()
	s, err := session.ReadRecording(path)
	if err != nil {
		t.Fatal(err)
	}
	return start(t, 80, 24, Options{Open: s, Name: strings.TrimSuffix(path, ".synod"), NoRecord: true})
}

var savedPath = regexp.MustCompile(`^Saved.*? (\S+\.synod)`)

// reviseAndReopen edits and saves a file twice, compares the result with the screen, and returns its path.
func reviseAndReopen(t *testing.T, path string, random *rand.Rand) string {
	_, oldNames := describeRun(openSavedFile(t, path).session())
	r, opened := &reviser{program: openSavedFile(t, path), random: random}, path
	for range 2 {
		before := readFile(t, path)
		for range random.IntN(10) {
			r.act()
		}
		r.pressLogged("r", "enter")
		saved := savedPath.FindStringSubmatch(r.m.app.Status())
		if lost := r.findLostLine(before, readFile(t, path)); lost != "" || saved == nil {
			t.Fatalf("after %q, the status is %q, and the line %q is missing in\n%s\nwhich was\n%s", r.log, r.m.app.Status(), lost, readFile(t, path), before)
		}
		hasMovedMark := strings.Count(before+strings.Join(r.log, "\n"), " begun") > 1                  // a superseded line may be in the way
		if saved[1] != path && path != "mine.synod" && !hasMovedMark && !slices.Contains(r.log, "R") { // without edits, R opens the first file
			t.Fatalf("after %q, got a copy of a recording that synod has written:\n%s", r.log, before)
		}
		path = saved[1]
	}

	got, want := describeReplay(t, openSavedFile(t, path).session()), describeReplay(t, r.session())
	if got != want {
		t.Fatalf("after %q, got the replay\n%s\nwant\n%s\nof\n%s", r.log, got, want, readFile(t, path))
	}

	wantTexts, wantNames := describeRun(r.session())
	texts, names := describeRun(openSavedFile(t, path).session())
	if r.leftScript { // the screen has named the detour before the rest of the script
		clear(wantNames)
	}
	if path == opened {
		maps.Copy(wantNames, oldNames)
	}
	for point, want := range wantTexts {
		if name := wantNames[point]; texts[point] != want || (name != "" && names[point] != name) {
			t.Fatalf("after %q, at %s: got %s with %s, want %s with %s, in\n%s", r.log, point, names[point], texts[point], name, want, readFile(t, path))
		}
	}
	return path
}

func TestSavingKeepsEveryLineAndWhatWasOnTheScreen(t *testing.T) {
	builtIn, _ := presets.Find("basic-paxos")
	files := []string{
		commentedScenario, commentedRecording, string(builtIn.Source), recordCluster(t, "paxos", 3*time.Second).Print(),
		strings.Replace(commentedRecording, "P1>A2 prepare", "P1>A2 accept", 1),
		strings.Replace(commentedScenario, "A1>P1 promise", "A1>P1 accepted", 1),
	}
	for seed := range testenv.Pick(1, 240) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Chdir(t.TempDir())
			random := rand.New(rand.NewPCG(uint64(seed), 1))
			lineEnding := []string{"\n", "\r\n"}[seed/len(files)%2]
			writeOwnFile(t, strings.ReplaceAll(files[seed%len(files)], "\n", lineEnding))
			path := "mine.synod"
			for range 3 {
				path = reviseAndReopen(t, path, random)
			}
		})
	}
}

func TestRepeatingASavedFaultKeepsItsWhatIf(t *testing.T) {
	for _, fault := range [][]string{{"crash A1"}, {"delay P1>A2", "deliver P1>A3"}} {
		t.Chdir(t.TempDir())
		judgeSecondEnding := func() string {
			p := openSavedFile(t, "mine.synod")
			for p.session().NextUnrevealedMove() != nil {
				p.session().FollowScript()
			}
			c := p.runCommands("goto b3").session().Inquiry.CompareWithoutFaults()
			return c.Headline + " " + c.Scope
		}

		p := openPresetWith(t, 80, 24, "one-round", Options{At: "2", NoRecord: true})
		p.runCommands("crash A2", "goto 2").runCommands(fault...).press("r", "ctrl+u").submit("mine")
		want := judgeSecondEnding()

		openSavedFile(t, "mine.synod").press("right", "right").runCommands(fault...).press("r", "enter")
		if got := judgeSecondEnding(); got != want {
			t.Errorf("after %q was saved again, got %q, want %q", fault, got, want)
		}
	}
}

func TestUndoingARepeatedEndingKeepsTheSavedOne(t *testing.T) {
	for _, added := range [][]string{nil, {"crash A3"}} {
		t.Chdir(t.TempDir())
		p := openPresetWith(t, 80, 24, "basic-paxos", Options{At: "2", NoRecord: true})
		p.runCommands("crash A2", "goto 2", "delay P1>A3", "crash A1").press("r", "ctrl+u").submit("mine")
		before, _ := os.ReadFile("mine.synod")

		p = openSavedFile(t, "mine.synod").press(nextPage, "right", "right").runCommands("delay P1>A3", "crash A1").runCommands(added...)
		for range len(added) + 2 {
			p.press("backspace").expect("Undone")
		}
		p.press("r", "enter")

		s := openSavedFile(t, "mine.synod").session()
		s.PlayTo(session.AtEnd)
		var statuses []string
		for _, b := range s.Timeline.Branches() {
			statuses = append(statuses, s.Journal.BranchStatus(b))
		}
		after, _ := os.ReadFile("mine.synod")
		want := map[int][]string{0: {"", ""}, 1: {"", "undone from step 4 on"}}[len(added)]
		if !slices.Equal(statuses, want) || (added == nil && string(after) != string(before)) {
			t.Errorf("with %v added: got the branches %q, want %q:\n%s", added, statuses, want, after)
		}
	}
}
