package cli

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"synod/engine/explore"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/modelcheck/claimcheck"
	"synod/ui/tui"
)

// proofJSON is the output of `synod check --questions --json`.
type proofJSON struct {
	Synod   int                `json:"synod"`
	OK      bool               `json:"ok"` // every answer is marked as its claim turned out, or has no claim
	Files   []fileProofJSON    `json:"files"`
	verdict claimcheck.Verdict // the worst so far
}

// fileProofJSON is the result of checking the claims in one file.
type fileProofJSON struct {
	Name      string            `json:"name"`
	Error     string            `json:"error,omitempty"`
	Questions int               `json:"questions"`
	Unproved  int               `json:"unproved"` // questions with an answer whose claim is missing or vacuous
	Answers   []answerProofJSON `json:"answers"`
	Narration []answerProofJSON `json:"narration,omitempty"` // the narration's claims; Answer holds the paragraph
	failed    int               // answers that are not as marked
	untrue    int               // narration claims that were not proved
}

// answerProofJSON is one answer and the result of checking its claim.
type answerProofJSON struct {
	Line      int      `json:"line"` // of the question
	Question  string   `json:"question"`
	Answer    string   `json:"answer"`
	Right     bool     `json:"right"` // the answer is marked as correct
	Claim     string   `json:"claim,omitempty"`
	Verdict   string   `json:"verdict"` // proved, false, unfinished, unproved, untested
	Holds     bool     `json:"holds"`   // the claim is true
	StoppedBy string   `json:"stopped_by,omitempty"`
	Worlds    int      `json:"worlds,omitempty"`   // states explored
	Bounds    string   `json:"bounds,omitempty"`   // of the search that found no run
	Length    int      `json:"length,omitempty"`   // of the deciding run
	Loop      int      `json:"loop,omitempty"`     // the number of final steps that repeat forever
	Untested  string   `json:"untested,omitempty"` // why the result is vacuous
	Trace     []string `json:"trace,omitempty"`
}

// proofFlags are the flags that are valid with --questions.
var proofFlags = []string{"questions", "all", "json", "depth", "max-states", "max-memory", "workers", "timeout"}

// rejectNonProofFlags returns a usage error for any flag that is not valid with --questions.
func rejectNonProofFlags(cmd *cobra.Command) (err error) {
	cmd.LocalNonPersistentFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && err == nil && !slices.Contains(proofFlags, f.Name) {
			err = usageErrorf("--questions uses the file's own bounds; remove --%s", f.Name)
		}
	})
	return err
}

// proveQuestions model-checks the claims of one file, or of all scenarios and lessons.
func (a *app) proveQuestions(args []string, all bool, sf *searchFlags) error {
	scenes, err := a.scenesToProve(args, all)
	if err != nil {
		return err
	}
	o := explore.Options{MaxStates: sf.maxStates, Depth: sf.depth, Workers: sf.workers, Progress: a.searchProgress()}
	if o.MaxMemory, err = parseMemoryLimit(sf.memory); err != nil {
		return err
	}
	ctx, stop := interruptibleContext(sf.timeout)
	defer stop()
	out := proofJSON{Synod: transcript.FormatVersion, Files: []fileProofJSON{}}
	for _, scene := range scenes {
		proofs, err := claimcheck.Narration(ctx, scene.Script, presets.Protocols(), o)
		if err == nil {
			var answers []claimcheck.Proof
			answers, err = claimcheck.Questions(ctx, scene.Script, presets.Protocols(), o)
			proofs = append(proofs, answers...)
			slices.SortStableFunc(proofs, func(p, q claimcheck.Proof) int { return p.Question.Line - q.Question.Line })
		}
		a.progress.clear()
		f := out.addFile(scene.Name, proofs, err)
		if !sf.asJSON {
			err = a.printProofs(f, proofs, all)
		}
		if err != nil && !all {
			return err
		}
	}
	out.OK = out.verdict <= claimcheck.Unclaimed
	if sf.asJSON {
		if err := a.printJSON(out); err != nil {
			return err
		}
	}
	switch {
	case signalError(ctx) != nil:
		return signalError(ctx)
	case out.verdict == claimcheck.Unfinished:
		return silentExit(exitUnfinished)
	case !out.OK:
		return silentExit(exitFailure)
	}
	return nil
}

// scenesToProve returns the script that args names, or all scenes.
func (a *app) scenesToProve(args []string, all bool) ([]tui.Scene, error) {
	switch {
	case all && len(args) > 0:
		return nil, usageErrorf("check --questions takes a name or --all, not both")
	case all:
		return allScenes(), nil
	case len(args) == 0:
		return nil, usageErrorf("missing scenario; write synod check NAME --questions, or --questions --all")
	}
	s, name, err := a.loadScript(args[0])
	return []tui.Scene{{Name: name, Script: s}}, err
}

// addFile records the proofs of one file and returns its entry.
func (p *proofJSON) addFile(name string, proofs []claimcheck.Proof, err error) *fileProofJSON {
	f := fileProofJSON{Name: name, Answers: []answerProofJSON{}}
	if err != nil {
		f.Error, p.verdict = err.Error(), claimcheck.False
	}
	open := map[*script.Entry]bool{}
	for i := range proofs {
		q := &proofs[i]
		v, asked := q.Verdict(), q.Question.Kind == script.Ask
		if v.Worse(p.verdict) {
			p.verdict = v
		}
		if asked && q.Answer == 0 {
			f.Questions++
		}
		switch {
		case v == claimcheck.Proved:
		case !asked && v == claimcheck.Unclaimed: // the file states why there is no claim
		case !asked:
			f.untrue++
		case v == claimcheck.Unclaimed || v == claimcheck.Untested:
			open[q.Question] = true
		default:
			f.failed++
		}
		if one := newProvedAnswer(q); asked {
			f.Answers = append(f.Answers, one)
		} else {
			f.Narration = append(f.Narration, one)
		}
	}
	f.Unproved = len(open)
	p.Files = append(p.Files, f)
	return &p.Files[len(p.Files)-1]
}

func newProvedAnswer(q *claimcheck.Proof) answerProofJSON {
	one := answerProofJSON{
		Line: q.Question.Line, Answer: q.Said(), Right: q.Meant(), Verdict: q.Verdict().String(),
		Holds: q.Holds, StoppedBy: q.Open, Worlds: q.Worlds, Length: q.Length, Loop: q.Loop, Untested: q.Untested, Bounds: q.Bounds,
	}
	if q.Question.Kind == script.Ask {
		one.Question = q.Question.Text
	}
	if c := q.Claim(); c != nil {
		one.Claim = c.String()
	}
	if q.Found {
		one.Trace = choiceLines(q.Run)
	}
	return one
}

// printProofs prints a line for each claim, then a summary. If brief is set, it omits the claims
// that are fine.
func (a *app) printProofs(f *fileProofJSON, proofs []claimcheck.Proof, brief bool) error {
	var out []string
	above := ""
	for i := range proofs {
		q := &proofs[i]
		if brief && q.Verdict() <= claimcheck.Unclaimed {
			continue
		}
		one := newProvedAnswer(q)
		heading := fmt.Sprintf("%d ? %s", one.Line, one.Question)
		if q.Question.Kind == script.Narrate {
			heading = fmt.Sprintf("%d > %s", one.Line, one.Answer)
		}
		if brief {
			heading = f.Name + ":" + heading
		}
		if heading != above || brief {
			out = append(out, heading)
		}
		above = heading
		out = append(out, "  "+one.formatLine(q))
	}
	total := fmt.Sprintf("%s: %s", f.Name, prose.Count(f.Questions, "question", "questions"))
	if n := len(f.Narration); n > 0 {
		total += ", " + prose.Count(n, "claim", "claims") + " of the narration"
	}
	if f.failed > 0 {
		total += fmt.Sprintf(", %s not as marked", prose.Count(f.failed, "answer", "answers"))
	}
	if f.untrue > 0 {
		total += fmt.Sprintf(", %s not proved", prose.Count(f.untrue, "claim", "claims"))
	}
	if f.Unproved > 0 {
		total += fmt.Sprintf(", %d unproved", f.Unproved)
	}
	if f.Error != "" {
		total = "FAILED " + f.Name + ": " + f.Error
	}
	return a.printLines(a.wrap(append(out, total)...)...)
}

// formatLine returns the verdict, the answer with its mark, and the claim with its evidence.
func (p *answerProofJSON) formatLine(q *claimcheck.Proof) string {
	verdict := p.Verdict
	if q.Verdict() == claimcheck.False {
		verdict = strings.ToUpper(verdict) // to stand out
	}
	isCited := q.Verdict() == claimcheck.Proved && q.Claim().Sourced()
	if isCited {
		verdict = "cited" // nothing was checked
	}
	verdict = fmt.Sprintf("%-10s", verdict)
	if q.Question.Kind == script.Ask {
		verdict += " " + map[bool]string{true: "+", false: "-"}[p.Right] + " " + p.Answer
	}
	if p.Claim == "" {
		return verdict
	}
	verdict += " : " + p.Claim
	if isCited || q.Claim().Way == script.NoClaim {
		return verdict
	}
	return verdict + " (" + describeEvidence(q) + ")"
}

// describeEvidence describes whether a claim holds and how the search established that.
func describeEvidence(q *claimcheck.Proof) string {
	word := map[bool]string{true: "holds", false: "does not hold"}[q.Holds]
	switch {
	case q.Untested != "":
		return q.Untested
	case q.Open != "":
		return "not decided: stopped by " + q.Open + " after " + prose.Count(q.Worlds, "state", "states")
	case q.Loop > 0:
		return word + ": a run of " + prose.Count(q.Length, "step", "steps") + ", the last " + strconv.Itoa(q.Loop) + " of them a cycle"
	case q.Found && q.Length > 0:
		return word + ": a run of " + prose.Count(q.Length, "step", "steps")
	case q.Found:
		return word + ": already at this point"
	case q.Bounds != "":
		return word + ": " + prose.Count(q.Worlds, "state", "states") + "; " + q.Bounds
	}
	return word
}
