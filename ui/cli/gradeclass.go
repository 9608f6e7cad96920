package cli

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
)

// classReport is the result of `synod grade` for many submissions.
type classReport struct {
	Synod int           `json:"synod"`
	Runs  []gradeResult `json:"runs"`

	programs bool // the submissions are programs, not runs
}

// gradeClass grades each submitted run. A file that cannot be graded does not stop the others.
func (a *app) gradeClass(exercise *script.Script, args []string, asJSON, asCSV bool) error {
	grader, err := presets.NewGrader(exercise)
	if err != nil {
		return ungradable(err)
	}
	files, err := listSubmissions(args)
	if err != nil {
		return err
	}
	all, status := classReport{Synod: transcript.FormatVersion}, exitOK
	ways := make([]script.Taken, len(files))
	a.quiet = true // do not warn about a changed scenario once per student
	for i, file := range files {
		a.progress.set(float64(i)/float64(len(files)), a.sanitize(file))
		var g script.Grade
		run, _, err := a.loadScript(file)
		if err == nil {
			g, ways[i], err = grader.Run(run)
		}
		d := a.newGradeResult(g, err)
		d.Run = a.sanitize(file)
		all.Runs = append(all.Runs, d)
		switch {
		case err != nil:
			status = exitUsage
		case !g.Solved:
			status = max(status, exitFailure)
		}
	}
	all.groupIdenticalRuns(ways)
	switch {
	case asJSON:
		err = a.printJSON(all)
	case asCSV:
		err = a.printCSV(&all)
	default:
		err = a.printLines(a.formatTable(all.tableRows(exercise.Head.Lesson.Par))...)
	}
	if err != nil || status == exitOK {
		return err
	}
	return silentExit(status)
}

// listSubmissions expands the folders in args to the files below them, skipping hidden files and
// __MACOSX.
func listSubmissions(args []string) (files []string, err error) {
	for _, arg := range args {
		if !isFolder(arg) {
			files = append(files, arg)
			continue
		}
		before := len(files)
		err := filepath.WalkDir(arg, func(path string, d fs.DirEntry, err error) error {
			hidden := path != arg && (strings.HasPrefix(d.Name(), ".") || d.Name() == "__MACOSX")
			switch {
			case err != nil:
				return err
			case hidden && d.IsDir():
				return fs.SkipDir
			case !hidden && d.Type().IsRegular():
				files = append(files, path)
			}
			return nil
		})
		if err != nil {
			return nil, readError(arg, err)
		}
		if len(files) == before {
			return nil, usageErrorf("the folder '%s' contains no files", arg)
		}
	}
	return files, nil
}

// isFolder reports whether name is a directory. A scenario name takes precedence over a directory.
func isFolder(name string) bool {
	if _, preset := presets.Find(name); preset || name == "-" {
		return false
	}
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// groupIdenticalRuns gives the same group number to runs that took the same steps. ways is parallel
// to c.Runs.
func (c *classReport) groupIdenticalRuns(ways []script.Taken) {
	first, groups := map[script.Taken]int{}, 0
	for i, way := range ways {
		if way == "" {
			continue
		}
		j, known := first[way]
		if !known {
			first[way] = i
			continue
		}
		if c.Runs[j].Equal == 0 {
			groups++
			c.Runs[j].Equal = groups
		}
		c.Runs[i].Equal = c.Runs[j].Equal
	}
}

// tableRows returns the report as a table. par is the exercise's target length, or 0.
func (c *classReport) tableRows(par int) (head []string, rows [][]string) {
	head = []string{"run", "result", "steps", "same steps", ""}
	if par > 0 {
		head[2] = fmt.Sprintf("steps (par is %d)", par)
	}
	for _, d := range c.Runs {
		row := []string{d.Run, "not solved", fmt.Sprint(d.Steps), "", d.Problem}
		switch {
		case d.Problem != "":
			row[1], row[2] = "not graded", ""
		case d.Solved:
			row[1] = "solved"
		default:
			row[4] = cmp.Or(d.Breaks, describeForbiddenStep(script.Grade{Beyond: d.Beyond}))
		}
		if d.Equal > 0 {
			row[3] = fmt.Sprintf("group %d", d.Equal)
		}
		rows = append(rows, row)
	}
	if !slices.ContainsFunc(c.Runs, func(d gradeResult) bool { return d.Equal > 0 }) {
		head[3] = ""
	}
	return head, rows
}

// blankIfZero formats n, or returns "" for 0.
func blankIfZero(n int) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprint(n)
}

// printCSV prints the report for a spreadsheet.
func (a *app) printCSV(c *classReport) error {
	var text bytes.Buffer
	w := csv.NewWriter(&text)
	columns := 7
	if c.programs {
		columns++
	}
	w.UseCRLF = true // as RFC 4180 requires
	// Writing to a buffer cannot fail.
	_ = w.Write([]string{"file", "solved", "steps", "par", "not_allowed", "problem", "equal", "breaks"}[:columns])
	for _, d := range c.Runs {
		solved, steps := "no", fmt.Sprint(d.Steps)
		if d.Solved {
			solved = "yes"
		}
		if d.Problem != "" {
			solved, steps = "", ""
		}
		cells := []string{
			escapeFormula(d.Run), solved, steps, blankIfZero(d.Par), escapeFormula(d.Beyond),
			escapeFormula(d.Problem), blankIfZero(d.Equal), escapeFormula(d.Breaks),
		}
		_ = w.Write(cells[:columns])
	}
	w.Flush()
	if strings.ContainsFunc(text.String(), func(r rune) bool { return r > unicode.MaxASCII }) {
		_, _ = a.out.Write([]byte(byteOrderMark)) // the next write reports any error
	}
	_, err := a.out.Write(text.Bytes())
	return err
}

// byteOrderMark makes Excel read the file as UTF-8, for names such as Zoë.
const byteOrderMark = "\uFEFF"

// escapeFormula prevents a spreadsheet from evaluating user text as a formula.
func escapeFormula(s string) string {
	if s != "" && strings.ContainsRune("=+-@\t\r", rune(s[0])) {
		return "'" + s
	}
	return s
}
