package cli

import (
	"bufio"
	"context"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"synod/internal/usertext"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/feature/solver/practice"
	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

// Numbers of practice problems.
const (
	defaultExportCount = 10
	maxPracticeCount   = 500
)

func (a *app) practiceCommand() *cobra.Command {
	var seed uint64
	var count int
	var format string
	var to outputFile
	var cmd *cobra.Command
	const usage = "practice raft|paxos|history|clocks|vectors|quorum [--seed N] [--count N] [--format moodle|latex|markdown] [-o OUT] [--plain]"
	cmd = newCommand(usage, cobra.ExactArgs(1), func(args []string) error {
		kind, err := parseProblemKind(args[0])
		switch {
		case err != nil:
			return err
		case cmd.Flags().Changed("count") && (count < 1 || count > maxPracticeCount):
			return usageErrorf("--count %d is out of range; expected 1 to %d problems", count, maxPracticeCount)
		case !cmd.Flags().Changed("seed"):
			seed = 1 + rand.Uint64N(99_999)
		}
		series := practice.NewSeries(kind, seed)
		if format != "" || to.path != "" || to.force {
			return a.exportPractice(series, count, format, &to)
		}
		if err := a.screen.validate(); err != nil {
			return err
		}
		if a.usesLineMode() || !a.hasScreen() || !isTerminal(a.in) {
			return a.askByLines(practice.NewSession(series, count))
		}
		a.screen.practice = &tui.Practice{Kind: string(kind), Seed: seed, Count: count}
		return a.runScreen(nil, "")
	})
	cmd.Flags().Uint64Var(&seed, "seed", 0, "random seed; the same seed gives the same problems; by default a new one")
	cmd.Flags().IntVar(&count, "count", 0,
		fmt.Sprintf("number of problems; by default %d in an export, otherwise unlimited", defaultExportCount))
	cmd.Flags().StringVarP(&format, "format", "f", "",
		"export the problems with their answers: "+joinCommas(practiceFormatNames())+"; by default inferred from the extension of -o")
	to.addFlags(cmd)
	completeWords(cmd, "format", practiceFormatNames())
	a.addPlainFlag(cmd)
	a.addScreenFlags(cmd)
	return cmd
}

func practiceFormatNames() (names []string) {
	for _, f := range practice.Formats() {
		names = append(names, f.Name)
	}
	return names
}

func (a *app) exportPractice(series *practice.Series, count int, format string, to *outputFile) error {
	extension := strings.ToLower(filepath.Ext(to.path))
	if format != "" {
		extension = "." + format
	}
	i := slices.IndexFunc(practice.Formats(), func(f practice.Format) bool { return f.Name == format || f.Extension == extension })
	switch {
	case i < 0 && format != "":
		return usageErrorf("there is no format '%s'; expected one of %s", format, joinCommas(practiceFormatNames()))
	case i < 0:
		return usageErrorf("missing format; add --format with one of %s, or give -o a name that ends in .xml, .tex or .md",
			joinCommas(practiceFormatNames()))
	case count == 0:
		count = defaultExportCount
	}
	if err := a.checkWritable(to, nil); err != nil {
		return err
	}
	return a.writeOutput(context.Background(), to, nil, userdata.Text(practice.Formats()[i].Export(series, count)))
}

// askByLines asks a session's questions on standard output, and reads the answers from standard input.
func (a *app) askByLines(s *practice.Session) error {
	err := a.printLines(a.formatQuestion(s)...)
	input, previous := bufio.NewScanner(usertext.NewReader(a.in)), *s
	for err == nil && input.Scan() {
		word := strings.ToLower(strings.TrimSpace(input.Text()))
		switch {
		case (word == "w" || word == "witness") && previous.HasWitness():
			if err = a.printWitness(&previous); err == nil && s.Given < 0 {
				err = a.printLines(a.formatQuestion(s)...)
			}
		case word == "q" || word == "quit" || s.Given >= 0:
			return a.printLines(s.Score() + ".")
		case !s.Answer(parseOption(word)):
			err = a.printLines(fmt.Sprintf("Type a number from 1 to %d, or q to stop.", len(s.Question.Options)))
		case s.IsLast() && !s.HasWitness():
			return a.printLines(append(a.formatFeedback(s), s.Score()+".")...)
		case s.IsLast():
			previous, err = *s, a.printLines(append(a.formatFeedback(s), "Type q to stop.")...)
		default:
			previous = *s
			s.Next()
			err = a.printLines(append(a.formatFeedback(&previous), a.formatQuestion(s)...)...)
		}
	}
	if err != nil {
		return err
	}
	return a.printLines(s.Score() + ".")
}

// parseOption returns the index of the option that a number or letter names, or -1.
func parseOption(word string) int {
	if len(word) == 1 && word[0] >= 'a' {
		return int(word[0] - 'a')
	}
	n, _ := strconv.Atoi(word)
	return n - 1
}

// formatQuestion returns the current question. With --plain the problem is in words, not drawn.
func (a *app) formatQuestion(s *practice.Session) []string {
	problem := picture.Of(s.Question.Problem).Text()
	if a.screen.plain {
		problem = strings.Split(strings.TrimSpace(s.Question.Problem.Format()), "\n")
	}
	lines := slices.Concat([]string{s.Title(), ""}, problem, []string{""}, answer.Indent("", "", s.Question.Prompt, a.textWidth()))
	for i, o := range s.Question.Options {
		lines = append(lines, fmt.Sprintf("  %d. %s", i+1, o.Text))
	}
	return append(lines, "Type the number of your answer, or q to stop.")
}

func (a *app) formatFeedback(s *practice.Session) []string {
	lines := []string{"Right."}
	if key := s.Question.Key(); key != s.Given {
		lines[0] = fmt.Sprintf("Wrong. The answer is %d: %s.", key+1, s.Question.Options[key].Text)
	}
	for _, paragraph := range s.Feedback() {
		lines = append(lines, answer.Indent("", "", paragraph, a.textWidth())...)
	}
	if s.HasWitness() {
		lines = append(lines, "Type w to see that run in the simulator.")
	}
	return append(lines, "")
}

func (a *app) printWitness(s *practice.Session) error {
	witness, err := s.Witness()
	if err == nil {
		err = a.playPlain(witness, transcript.Options{ASCII: a.ascii})
	}
	if err != nil {
		return err
	}
	return a.printLines("")
}
