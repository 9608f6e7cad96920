package apptest

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/cli"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/session"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/link"
	"synod/ui/tui"
)

// A file means the same wherever it is opened. The tests in this file take the screen's reading of a released
// recording as right, and compare every other entrance with it.

const releasedRecordings = "../../presets/testdata/recordings/"

// telltaleRecordings have each been misread by some entrance.
var telltaleRecordings = []string{
	"2026-12-28/undo-then-delay", "2026-12-28/whatif-own-scenario-copy",
	"2026-12-29/paxos-undone-crash", "2026-12-29/whatif-halfway", "2026-12-29/lecture-two-endings",
}

// The recordings since 2026-12-26 were made by hand. The others replay a scenario, and add one branch.
func TestEntrancesAgreeOnRecordedExperiments(t *testing.T) {
	var paths []string
	for _, name := range testenv.EveryNth(t, telltaleRecordings, 5) {
		paths = append(paths, releasedRecordings+name+".synod")
	}
	all, _ := filepath.Glob(releasedRecordings + "2026-12-2[89]/*.synod")
	checkEntrances(t, testenv.PickRows(t, paths, all), testenv.PickCase(1, 2))
}

//synod:release
func TestEntrancesAgreeOnRecordingsOfAllReleases(t *testing.T) {
	testenv.NeedLong(t, "it opens hundreds of recordings in every way")
	paths, _ := filepath.Glob(releasedRecordings + "*/*.synod")
	checkEntrances(t, paths, 2)
}

// checkEntrances checks each recording with some formats of export, which take turns.
func checkEntrances(t *testing.T, paths []string, formatsEach int) {
	useTempDataFolder(t)
	formats := clip.FormatNames()
	for i, path := range paths {
		t.Run(strings.TrimPrefix(path, releasedRecordings), func(t *testing.T) {
			screen := openRecordingAt(t, path, tui.AtEnd)
			if screen == nil {
				return
			}

			checkStepNumbers(t, path, screen)
			checkCopies(t, path, screen)

			saved := saveCopy(t, path, screen)
			wantSameOutput(t, path, saved, "run")
			for n := range formatsEach {
				format := formats[(i*formatsEach+n+len(telltaleRecordings))%len(formats)]
				wantSameOutput(t, path, saved, exportArgs(format)...)
			}
		})
	}
}

// openRecordingAt opens a file on the screen. It returns nil for a lesson, which opens as cards, and for a run that a
// corrected rule has changed.
func openRecordingAt(t *testing.T, path, at string) *session.Session {
	t.Helper()
	s, err := session.ReadRecording(path)
	if err != nil {
		t.Fatal(err)
	}
	if s.Head.Lesson.ID != "" || s.Head.Lesson.Goal != "" {
		return nil
	}

	session := openScriptAt(t, s, at)
	if at == tui.AtEnd && session.NextUnrevealedMove() != nil {
		return nil
	}
	return session
}

func openScriptAt(t *testing.T, s *script.Script, at string) *session.Session {
	t.Helper()
	return start(t, 80, 24, Options{Open: s, Name: "recording", At: at, NoRecord: true}).session()
}

// listEndings returns the kept endings of a played run that pass through a point, each as its steps with their authors.
func listEndings(s *session.Session, p *timeline.Point, omitted []*timeline.Point) (endings []string) {
	for _, child := range p.Children() {
		if !s.Moments.IsHidden(child) && !slices.Contains(omitted, child) {
			endings = append(endings, listEndings(s, child, omitted)...)
		}
	}
	if endings != nil {
		slices.Sort(endings)
		return slices.Compact(endings) // a link may lack the timing that tells two of them apart
	}

	var steps strings.Builder
	for _, step := range p.Line()[1:] {
		fmt.Fprintf(&steps, "%s, by the user: %t, delayed: %s\n", step.Choice.Line(), s.Inputs.AuthorOf(step) == whatif.User, step.Timing.Delayed)
	}
	return []string{steps.String()}
}

func verdictOf(s *session.Session) string {
	if c := s.Inquiry.CompareWithoutFaults(); c != nil {
		return c.Headline
	}
	return "there is no fault to compare"
}

// checkStepNumbers opens a file at its end, and in the middle. The steps from there on are kept ones, and plain mode
// has the screen's verdict, on a terminal and in a pipe.
func checkStepNumbers(t *testing.T, path string, whole *session.Session) {
	last := whole.Timeline.Cursor().Step
	for _, at := range []string{tui.AtEnd, strconv.Itoa((last + 1) / 2)} {
		screen := openRecordingAt(t, path, at)
		verdict := verdictOf(screen)
		if screen.Lesson.HasOpenQuestion() || screen.Lesson.HasDeferredQuestion() { // plain mode defers no question
			verdict = "answer or skip the question first"
		}

		s, _ := session.ReadRecording(path)
		var terminal bytes.Buffer
		if err := tui.Talk(Options{Open: s, At: at, NoRecord: true}, strings.NewReader("compare\n"), &terminal, true); err != nil {
			t.Fatal(err)
		}
		pipe, _ := runCommand(t, "compare\n", "open", path+"@"+at, "--plain", "--no-record")
		if !strings.Contains(terminal.String(), verdict) || !strings.Contains(pipe, verdict) {
			t.Errorf("at %s: want the verdict %q, got on a terminal:\n%s\nand in a pipe:\n%s", at, verdict, &terminal, pipe)
		}

		for screen = openRecordingAt(t, path, at); at != tui.AtEnd && screen.Timeline.Cursor().Step < last; screen.Step() {
			p := screen.Timeline.Cursor()
			if inWhole := whole.Timeline.Find(p.ID()); inWhole != nil && whole.Moments.IsHidden(inWhole) {
				t.Fatalf("from step %s, got to the undone step %s, %s", at, p.ID(), p.Choice.Line())
			}
			if _, hasNext := screen.NextChoice(); !hasNext {
				break
			}
		}
	}
}

// checkCopies compares the endings and the verdict of a file's link and of a trim with those of the file.
func checkCopies(t *testing.T, path string, screen *session.Session) {
	line := screen.Timeline.Line()
	if begin, end := screen.Journal.Trim(); begin+end > 0 || screen.History.Doc().Trim().Through != nil || len(line) < 3 {
		return // the copies leave steps out
	}
	screen.Seek(len(line) - 1)

	trimmed, _ := runCommand(t, "", "trim", path, "--steps", "2..")
	s, err := script.Parse("trim", []byte(trimmed))
	if err != nil {
		t.Fatal(err)
	}
	wantSameExperiment(t, "the trim", openScriptAt(t, s, tui.AtEnd), screen, line[1], nil)

	address, warnings := runCommand(t, "", "export", path, "--format", "link", "--site", "https://example.org/")
	_, fragment, _ := strings.Cut(strings.TrimSpace(address), "#")
	fragment, _, _ = strings.Cut(fragment, "@")
	if !link.Is(fragment) || strings.Contains(warnings, "timing") || strings.Contains(warnings, "what-if") {
		return // it has said what it lacks
	}
	if s, err = link.Read(fragment); err != nil {
		t.Fatal(err)
	}
	wantSameExperiment(t, "the link", openScriptAt(t, s, tui.AtEnd), screen, line[0], listFalseStarts(screen.History.Doc()))
}

// listFalseStarts returns the points that a replay skips, and so does a link.
func listFalseStarts(d *rundoc.Doc) (skipped []*timeline.Point) {
	replayed := d.Tour(rundoc.View{SkipFalseStarts: true}).Stops
	for _, stop := range d.Tour(rundoc.View{}).Stops {
		if !slices.ContainsFunc(replayed, func(other rundoc.Stop) bool { return other.At == stop.At }) {
			skipped = append(skipped, stop.At)
		}
	}
	return skipped
}

// wantSameExperiment compares a copy with the endings of the original that pass through a point.
func wantSameExperiment(t *testing.T, what string, copied, original *session.Session, through *timeline.Point, omitted []*timeline.Point) {
	t.Helper()
	if got, want := listEndings(copied, copied.Timeline.Start(), nil), listEndings(original, through, omitted); !slices.Equal(got, want) {
		t.Errorf("%s has the endings\n%s\nwant\n%s", what, strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if got, want := verdictOf(copied), verdictOf(original); got != want {
		t.Errorf("%s has the verdict %q, want %q", what, got, want)
	}
}

// saveCopy writes the script of a session, in the language of today, under the name of its file.
func saveCopy(t *testing.T, path string, s *session.Session) string {
	saved := filepath.Join(t.TempDir(), filepath.Base(path))
	if err := os.WriteFile(saved, []byte(s.Script.Print()), 0o600); err != nil {
		t.Fatal(err)
	}
	return saved
}

func exportArgs(format string) []string {
	args := []string{"export", "--format", format}
	if f, _ := clip.FindFormat(format, ""); f.WriteRun == nil && !f.Cards {
		args = append(args, "--size", "80x24")
	}
	if format == "gif" {
		args = append(args, "--speed", "32")
	}
	return args
}

var lineNumber = regexp.MustCompile(`"line": \d+|line \d+`)

// wantSameOutput runs a command on two files.
func wantSameOutput(t *testing.T, path, saved string, args ...string) {
	t.Helper()
	outputOf := func(file string) []string {
		output, _ := runCommand(t, "", append(slices.Clone(args), file)...)
		return strings.Split(lineNumber.ReplaceAllString(strings.ReplaceAll(output, file, ""), ""), "\n")
	}

	got, want := outputOf(path), outputOf(saved)
	for i := range max(len(got), len(want)) {
		if a, b := got[min(i, len(got)-1)], want[min(i, len(want)-1)]; a != b {
			t.Errorf("%s: line %d is %.200q, but %.200q for the screen's reading of the file", args, i+1, a, b)
			return
		}
	}
}

// runCommand runs synod with the given standard input. It fails the test on a usage error.
func runCommand(t *testing.T, input string, args ...string) (output, warnings string) {
	t.Helper()
	var out, errs bytes.Buffer
	if status := cli.Main(args, strings.NewReader(input), &out, &errs); status > 1 {
		t.Fatalf("synod %s: exit status %d: %s", args, status, &errs)
	}
	return out.String(), errs.String()
}
