package cli

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/text/textwidth"
)

// Every lesson's handout fits the page width and has each answer at the end and not earlier. Its
// exercise file can be graded and has no solution.
func TestEveryLessonHasAHandout(t *testing.T) {
	for _, l := range testenv.Sample(t, presets.Course(), 14) {
		var out, errs bytes.Buffer
		if status := Main([]string{"handout", l.ID}, strings.NewReader(""), &out, &errs); status != exitOK {
			t.Fatalf("%s: %s", l.ID, &errs)
		}
		page, steps := out.String(), regexp.MustCompile(`(?m)^ *\d+\. `)
		for line := range strings.Lines(page) {
			if n := textwidth.Cells(strings.TrimSuffix(line, "\n")); n > 78 {
				t.Errorf("%s: line has %d columns, want at most 78: %s", l.ID, n, line)
			}
		}
		questions, answers, _ := strings.Cut(page, "## Answers")
		for _, asked := range strings.Split(questions, "**Question ")[1:] {
			asked, _, _ = strings.Cut(asked, "\n##")
			if steps.MatchString(strings.Split(asked, "Back to step")[0]) {
				t.Errorf("%s: steps after a question reveal its answer: %s", l.ID, asked)
			}
		}
		if n := len(l.Questions()); !strings.Contains(page, fmt.Sprintf("**Question %d.**", n)) ||
			!strings.Contains(answers, fmt.Sprintf("**Answer %d.** ", n)) ||
			!strings.Contains(answers, fmt.Sprintf("The exercise, in %d steps:", l.Exercise().Head.Lesson.Par)) {
			t.Errorf("%s: questions, answers or the solution are missing\n%s", l.ID, page)
		}
		file := filepath.Join(t.TempDir(), "exercise.synod")
		out.Reset()
		if status := Main([]string{"handout", "--exercise", l.ID}, strings.NewReader(""), &out, &errs); status != exitOK {
			t.Fatalf("%s: %s", l.ID, &errs)
		}
		if err := os.WriteFile(file, out.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
		if status := Main([]string{"grade", file, file}, strings.NewReader(""), &out, &errs); status != exitFailure ||
			strings.Contains(out.String(), "solution:") {
			t.Errorf("%s: grading the unsolved exercise gave status %d, want 1 and no solution: %s", l.ID, status, &errs)
		}
	}
}
