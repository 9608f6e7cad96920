package cli

import (
	"bufio"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"synod/engine/script"
	"synod/internal/usertext"
	"synod/presets"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

// courseSubcommands are the words that `synod course` accepts besides a lesson ID.
var courseSubcommands = []string{"review", "reset", "export", "map"}

func (a *app) courseCommand() *cobra.Command {
	cmd := newCommand("course [LESSON | TRACK | review | reset [LESSON] | export | map] [--plain] [--layout NAME]",
		cobra.ArbitraryArgs, a.runCourse)
	a.addPlainFlag(cmd)
	a.addScreenFlags(cmd)
	return cmd
}

func (a *app) runCourse(args []string) error {
	word := ""
	if len(args) > 0 {
		word = args[0]
	}
	switch {
	case word == "reset" && len(args) <= 2:
		return a.resetCourse(args[1:])
	case len(args) > 1:
		advice := cmp.Or(suggestLesson(args), suggestSearch(strings.Join(args, " "))+"synod course lists the lessons")
		return usageErrorf("course takes one argument, or reset and a lesson; %s", advice)
	case word == "":
		return a.printCourse()
	case word == "review":
		return a.reviewMissedQuestions()
	case word == "export":
		return a.exportCourse()
	case word == "map":
		return a.printCourseMap()
	}
	if track, ok := tracks.Find(word); ok {
		return a.openTrack(track)
	}
	return a.openLesson(word)
}

// openTrack opens the first unfinished lesson of a track, or its first lesson if all are done.
func (a *app) openTrack(track tracks.Track) error {
	p, err := userdata.ReadProgress()
	if err != nil {
		return err
	}
	return a.openLesson(cmp.Or(track.FirstOpen(isDoneIn(p)), track.Lessons[0]))
}

// findLesson returns the lesson with the given ID, or a usage error that suggests one.
func findLesson(id string) (presets.Lesson, error) {
	if l, ok := presets.FindLesson(id); ok {
		return l, nil
	}
	names := slices.Clone(courseSubcommands)
	for _, track := range tracks.All() {
		names = append(append(names, track.Name), track.Lessons...)
	}
	return presets.Lesson{},
		usageErrorf("there is no lesson '%s'; expected %s; %ssynod course lists them", id, usertext.Nearest(id, names), suggestSearch(id))
}

func (a *app) openLesson(id string) error {
	l, err := findLesson(id)
	if err != nil {
		return err
	}
	scenes, at := tui.CourseScenes(l.ID)
	a.screen.playlist, a.screen.scene = scenes, at
	return a.presentScript(scenes[at].Script, scenes[at].Name)
}

// openNextLesson starts the first unfinished lesson. It is the default action in plain mode.
func (a *app) openNextLesson() error {
	p, err := userdata.ReadProgress()
	if err != nil {
		return err
	}
	if err := a.printLines("synod in plain mode. This is your next lesson; " +
		"synod list shows all scenarios, and synod open NAME --plain opens one."); err != nil {
		return err
	}
	return a.openLesson(nextLesson(p))
}

// printCourse lists the lessons by track, with the user's progress.
func (a *app) printCourse() error {
	p, err := userdata.ReadProgress()
	if err != nil {
		return err
	}
	all := presets.Course()
	rows := make([][]string, len(all))
	for i, l := range all {
		how := fmt.Sprintf("par %d", l.Exercise().Head.Lesson.Par)
		if d, done := p.Lessons[l.ID]; done {
			how = fmt.Sprintf("done in %d, %s", d.Steps, how)
		}
		if role := tracks.CoreRoleAfter(l.ID); role != "" {
			how += "; then Decide: " + role
		}
		rows[i] = []string{tracks.Place(l.ID), l.ID, l.Title(), how}
	}
	var lines []string
	for _, track := range tracks.All() {
		inTrack := slices.DeleteFunc(slices.Clone(rows), func(row []string) bool { return !slices.Contains(track.Lessons, row[1]) })
		lines = append(lines, fmt.Sprintf("%s: synod learn %s", track.Title, track.Name))
		lines = append(append(lines, a.formatTable(nil, inTrack)...), "")
	}
	lines = append(lines, fmt.Sprintf("%s. Continue with synod learn %s.", tracks.DescribeProgress(p.Lessons), nextLesson(p)))
	lines = append(lines, "For exam problems, run synod practice with paxos, quorum or vectors.")
	if missed, _ := tui.ReviewScenes(); len(missed) > 0 {
		lines = append(lines, fmt.Sprintf("Missed questions: %d. synod learn review asks them again.", len(missed)))
	}
	return a.printLines(lines...)
}

// nextLesson returns the first unfinished lesson, preferring the track of the most recent one. If
// all are done, it returns the first.
func nextLesson(p userdata.Progress) string {
	current, _ := tracks.Of(p.Last)
	all := tracks.All()
	for _, track := range append([]tracks.Track{current}, all...) {
		if id := track.FirstOpen(isDoneIn(p)); id != "" {
			return id
		}
	}
	return all[0].Lessons[0]
}

func isDoneIn(p userdata.Progress) func(lesson string) bool {
	return func(lesson string) bool {
		_, done := p.Lessons[lesson]
		return done
	}
}

// reviewMissedQuestions asks the missed questions again on the screen, or else prints them.
func (a *app) reviewMissedQuestions() error {
	scenes, err := tui.ReviewScenes()
	if err != nil {
		return err
	}
	switch {
	case len(scenes) == 0:
		_, err := fmt.Fprintln(a.out, "You have no missed questions to review.")
		return err
	case !a.usesLineMode() && a.hasScreen():
		a.screen.playlist = scenes
		return a.presentScript(scenes[0].Script, scenes[0].Name)
	}
	out := bufio.NewWriter(a.out)
	for _, s := range scenes {
		fmt.Fprintf(out, "Lesson %s: %s\n", s.Script.Head.Lesson.ID, a.sanitize(s.Until.Text))
		for i, answer := range s.Until.Answers {
			fmt.Fprintf(out, "  %d) %s\n", i+1, a.sanitize(answer.Text))
		}
	}
	return out.Flush()
}

// printCourseMap prints which lesson covers which topic of other courses and texts.
func (a *app) printCourseMap() error {
	_, err := fmt.Fprint(a.out, presets.CourseMap())
	return err
}

func (a *app) resetCourse(lesson []string) error {
	id, what := "", "the course"
	if len(lesson) > 0 {
		l, err := findLesson(lesson[0])
		if err != nil {
			return err
		}
		id, what = l.ID, "lesson "+l.ID
	}
	if err := userdata.ResetProgress(id); err != nil {
		return err
	}
	_, err := fmt.Fprintf(a.out, "Your results for %s were deleted.\n", what)
	return err
}

// courseDocument is the output of `synod course export`.
type courseDocument struct {
	Synod   int               `json:"synod"`
	Lessons []lessonRecord    `json:"lessons"`
	Missed  []userdata.Missed `json:"missed"`
}

type lessonRecord struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	Par   int    `json:"par"`
	Done  bool   `json:"done"`
	Best  int    `json:"best,omitempty"`
	When  string `json:"when,omitempty"`
}

func (a *app) exportCourse() error {
	p, err := userdata.ReadProgress()
	if err != nil {
		return err
	}
	d := courseDocument{transcript.FormatVersion, []lessonRecord{}, append([]userdata.Missed{}, p.Missed...)}
	for _, l := range presets.Course() {
		r := lessonRecord{ID: l.ID, Title: l.Title(), Par: l.Exercise().Head.Lesson.Par}
		if done, ok := p.Lessons[l.ID]; ok {
			r.Done, r.Best, r.When = true, done.Steps, done.When.Format("2006-01-02T15:04:05Z07:00")
		}
		d.Lessons = append(d.Lessons, r)
	}
	return a.printJSON(d)
}

// loadExercise loads the exercise of a lesson, or else the script that arg names.
func (a *app) loadExercise(arg string) (*script.Script, error) {
	if l, ok := presets.FindLesson(arg); ok {
		return l.Exercise(), nil
	}
	s, _, err := a.loadScript(arg)
	return s, err
}
