package talk

import (
	"cmp"
	_ "embed" // for go:embed
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/styled"
	"synod/presets"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/playback/debugger"
	"synod/ui/internal/playback/explain"
	"synod/ui/run"
	"synod/ui/show"
)

// command is a word that the REPL understands, with its handler for the rest of the line.
type command struct {
	name string
	do   func(t *repl, rest string)
}

var commands = []command{
	{"help", func(t *repl, _ string) { t.printHelp() }},
	{"?", func(t *repl, _ string) { t.listChoices() }},
	{"script", func(t *repl, _ string) { t.followScript() }},
	{"state", (*repl).printState},
	{"status", (*repl).printStatus},
	{"properties", func(t *repl, _ string) { t.printProperties() }},
	{"where", func(t *repl, _ string) { t.printPosition() }},
	{"answer", (*repl).answerQuestion},
	{"next", func(t *repl, _ string) { t.openNextScene() }},
	{"hint", func(t *repl, _ string) { t.printHint() }},
	{"forward", func(t *repl, _ string) { t.runAction(t.session.Forward) }},
	{"try", func(t *repl, _ string) { t.runTrial() }},
	{"play", (*repl).play},
	{"run", (*repl).runUntilIdle},
	{"network", func(t *repl, _ string) { t.printNetwork() }},
	{"grid", (*repl).printHistory},
	{"compare", func(t *repl, _ string) { t.printComparison() }},
	{"clients", (*repl).setClients},
	{"latency", (*repl).setLatency},
	{"loss", (*repl).setLoss},
	{"be", (*repl).startRound},
	{"sandbox", func(t *repl, _ string) { t.printMessage(t.session.Sandbox()) }},
}

// execInput executes a line as the user has typed it. It first rewrites a line that has only one reading, so that
// lessons, too, see a proper command.
func (r *repl) execInput(typed string) {
	word, rest := debugger.CutCommand(typed)
	if word == "step" {
		r.step(rest)
		return
	}

	line := typed
	_, notNumber := strconv.Atoi(typed)
	isOwnCommand := notNumber == nil || (word != "back" && slices.Contains(commandNames(), word))
	if r.round == nil && !isOwnCommand {
		line = debugger.Interpret(typed, r.session.Time.Cursor().World, r.session.Sim)
	}
	if reading := debugger.DescribeReading(typed, line); reading != "" {
		r.printf("%s", reading)
	}

	if debugger.FailsExpectation(line, r.session.Time.Cursor()) {
		r.failedExpectations++
	}
	r.execLine(line)
	if word != "call" && line != typed && strings.HasPrefix(line, "call ") {
		r.stopAutomaticClients()
	}
}

// stopAutomaticClients switches the automatic clients off after the user's first request in the screen's words, as
// the screen does. The keyword "call" leaves them on, because released pipes depend on their requests.
func (r *repl) stopAutomaticClients() {
	if r.session.Sim.Clients && !r.hasOwnRequest {
		r.session.Sim.Clients = false
		r.printf("Automatic clients are now off; clients on turns them on again.")
	}
	r.hasOwnRequest = true
}

// commandNames returns the words that the REPL handles itself.
func commandNames() []string {
	names := []string{"step", "back", "again", "quit"}
	for _, c := range commands {
		names = append(names, c.name)
	}
	return names
}

// step runs the command "step [N]", which stands for N empty lines. It stops early where the run does not move.
func (r *repl) step(argument string) {
	n, problem := debugger.ParseStepCount(argument)
	if problem != "" {
		r.printf("No: %s.", problem)
		return
	}

	for range n {
		point, card := r.session.Time.Cursor(), r.last
		r.execLine("")
		if r.session.Time.Cursor() == point && r.last.Text == card.Text {
			return
		}
	}
}

// execLine executes a command. An empty line goes forward, a number takes a choice or answers
// the open question, a command runs its handler, and anything else goes to the session.
func (r *repl) execLine(line string) {
	if r.round != nil {
		r.execRoundLine(line)
		return
	}
	justListed := r.justListed
	r.justListed = line == "?"
	if r.reader != nil && r.execLessonLine(line) {
		return
	}
	if line == "" {
		r.runAction(r.session.Forward)
		return
	}
	if n, err := strconv.Atoi(line); err == nil {
		if r.session.Question() != nil && !justListed {
			r.answerQuestion(line)
			return
		}
		r.takeNumbered(n)
		return
	}
	word, rest := debugger.CutCommand(line)
	for _, w := range commands {
		if w.name == word {
			w.do(r, rest)
			return
		}
	}
	switch {
	case line == "why":
		r.printReason()
	case line == "back":
		r.runAction(r.session.Back)
	default:
		r.execScriptLine(line)
	}
}

// execScriptLine passes a line to run.Session.Say.
func (r *repl) execScriptLine(line string) {
	problem := debugger.RefuseUnknown(line, r.session.Time.Cursor().World.System(), commandNames())
	if problem == "" {
		r.runAction(func() (msg string) {
			msg, problem = r.session.Say(line)
			return msg
		})
	}
	if problem != "" {
		r.printf("No: %s", problem)
	}
}

// runAction calls do, and then prints the step taken if any, new narration, the exercise's status
// and do's message.
func (r *repl) runAction(do func() string) {
	before := r.session.Time.Cursor()
	msg := do()
	if r.session.Time.Cursor() != before {
		r.printStep()
		r.last.Point = r.session.Time.Cursor()
	}
	if r.printNarration() && msg == run.MsgAsk {
		msg = "" // the question has its own instruction
	}
	r.printGoal()
	r.printMessage(msg)
}

// printStep prints the last step and its outcomes.
func (r *repl) printStep() {
	r.printRecordedDelays(r.session.Time.Cursor())
	for _, msg := range show.Happened(r.session.Time.Cursor()) {
		r.printf("%s", msg)
	}
}

// printWords prints a note or a goal without a leading star, which a screen reader would spell out.
func (r *repl) printWords(text string) {
	if mark, words := styled.CutMark(text); mark == styled.Star {
		text = words
	}
	r.printf("%s", text)
}

// printNarration prints the script's entries at the cursor that have not been printed yet, and
// reports whether they include a question.
func (r *repl) printNarration() (asks bool) {
	if r.reader != nil {
		return false // the lesson's cards include these entries
	}

	for _, e := range r.session.Says() {
		if r.printed[e] {
			continue
		}
		r.printed[e] = true

		switch e.Kind {
		case script.Chapter:
			r.printf("Chapter: %s.", e.Text)
		case script.Ask:
			r.printOptionalQuestion(e)
			asks = true
		case script.Try: // an invitation to run the model checker; later entries wait for its result
			r.printf("%s", r.describeTrial(e))
			return asks
		default:
			r.printWords(e.Text)
		}
	}
	return asks
}

// printOptionalQuestion prints a multiple-choice question that the user may skip.
func (r *repl) printOptionalQuestion(q *script.Entry) {
	r.printf("Question: %s", q.Text)
	for i, answer := range q.Answers {
		r.printf("answer %d: %s", i+1, answer.Text)
	}
	r.printf("Answer with a number, or press enter to skip it.")
}

// describeTrial returns the invitation to run the search of a "try" entry.
func (r *repl) describeTrial(e *script.Entry) string {
	return show.Braces(r.session.Waiting(e), func(string) (string, bool) { return "The command try", true })
}

// listChoices prints the possible steps, numbered, and the blocked ones with their reasons.
func (r *repl) listChoices() {
	n := 0
	for _, row := range r.session.Rows() {
		switch {
		case row.Blocked != "":
			r.printf("blocked: %s, %s", r.formatChoice(row.Choice), row.Blocked)
			continue
		case row.Prompt:
			r.printf("%d: %s, which needs arguments", n+1, r.formatChoice(row.Choice))
		case row.Scripted:
			r.printf("%d: %s, which is next in the script", n+1, r.formatChoice(row.Choice))
		default:
			r.printf("%d: %s", n+1, r.formatChoice(row.Choice))
		}
		n++
	}
	if n == 0 {
		r.printf("%s", run.MsgNoRows)
	}
}

// formatChoice returns a choice with display names, in a form that can also be typed.
func (r *repl) formatChoice(c engine.Choice) string {
	return show.Line(r.session.Time.Cursor().World.Protocol(), c)
}

// takeNumbered takes the choice with the number that listChoices gave it.
func (r *repl) takeNumbered(number int) {
	n := 0
	for _, row := range r.session.Rows() {
		if row.Blocked != "" {
			continue
		}
		n++
		if n != number {
			continue
		}
		if row.Prompt {
			r.printf("It needs arguments; type: %s %s", r.formatChoice(row.Choice), strings.TrimPrefix(show.Usage(row.Spec), row.Choice.Kind+" "))
			return
		}
		r.runAction(func() string { return r.session.Choose(row.Choice) })
		return
	}
	r.rejectNumber(number, n)
}

// rejectNumber reports that number is not between 1 and count.
func (r *repl) rejectNumber(number, count int) {
	if count == 0 {
		r.printf("No: there is nothing to choose here.")
		return
	}
	r.printf("No: there is no choice %d; ? lists 1 to %d.", number, count)
}

// followScript returns to the script, if it was left, and takes its next step.
func (r *repl) followScript() {
	if r.session.Wanders() {
		r.runAction(r.session.Home)
	}
	r.runAction(r.session.Follow)
}

// runTrial runs the search that the script asks for, and lists the counterexample if there is one.
func (r *repl) runTrial() {
	found, ok := r.searchAndPrint(r.session.Trial())
	if !ok {
		return
	}
	if found.Walk != nil {
		n := 0
		for i := range found.Walk.Entries {
			if e := &found.Walk.Entries[i]; e.Kind == script.Choose {
				n++
				if n > found.At {
					r.printf("%d: %s", n, r.formatChoice(e.Choice))
				}
			}
		}
	}
	r.printNarration()
}

// searchAndPrint runs the search of a "try" entry, which may be nil, and prints the verdict. It reports
// whether the search ran.
func (r *repl) searchAndPrint(e *script.Entry) (found run.Tried, ok bool) {
	if e == nil {
		r.printf("No: the lesson has no model check here.")
		return found, false
	}
	search, err := r.session.Try(e, presets.Protocols())
	if err != nil {
		r.printf("No: %s", err)
		return found, false
	}
	found = search()
	r.printMessage(r.session.Heard(found))
	r.printf("%s", r.session.Trials[e])
	return found, true
}

func (r *repl) answerQuestion(rest string) {
	q := r.session.Question()
	n, err := strconv.Atoi(rest)
	if q == nil || err != nil || n < 1 || n > len(q.Answers) {
		r.printf("No: no open question has an answer '%s'.", rest)
		return
	}
	msg := strings.NewReplacer("read the reason.", "the reason is this.", "read why, and try", "this is why. Try").Replace(r.session.Answer(n))
	why := cmp.Or(q.Answers[n-1].Because, q.Because)
	if !strings.HasPrefix(why, msg) {
		r.printf("%s", msg)
	}
	if why != "" {
		r.printf("%s", why)
	}
	if r.session.Question() == nil && r.session.Ended() {
		r.printRecap()
	}
}

// printReason explains the last step, and cites the source of its rule.
func (r *repl) printReason() {
	story := explain.StoryAt(r.session.Time.Cursor())
	if story.Step == nil {
		r.printf("Nothing has happened yet.")
		return
	}

	paragraphs := []string{story.Caption(), story.Details}
	if r.session.Withholds() { // the outcome is the answer to an open question
		paragraphs = []string{story.Why}
	}
	for _, paragraph := range paragraphs {
		if paragraph != "" {
			r.printf("%s", paragraph)
		}
	}

	switch cite := story.Cite(); {
	case cite != "":
		r.printf("Source: %s.", cite)
	case story.Why == "":
		r.printf("No rule of the protocol applies to it.")
	}
}

// printStatus prints the position and what the network view shows or, given a name, the state of that node.
func (r *repl) printStatus(name string) {
	if name != "" {
		r.printState(name)
		return
	}
	r.printPosition()
	r.printNetwork()
}

// printState prints the state of the named node, or of all nodes if name is empty.
func (r *repl) printState(name string) {
	w := r.session.Time.Cursor().World
	all := w.System().NodeNames()
	found := false
	for _, id := range all {
		if name == "" || strings.EqualFold(id, w.System().ID(name)) {
			found = true
			r.printNode(w, engine.NodeID(id))
		}
	}
	if !found {
		r.printf("No: there is no node '%s'; expected %s.", name, w.System().Nearest(name, all))
	}
}

// printHistory describes a history chart, such as "versions", in sentences. An empty name selects the chart that
// explains the latest events. For a protocol without such charts, it prints the state instead.
func (r *repl) printHistory(name string) {
	at := r.session.Time.Cursor()
	names := history.Names(at.World.System())
	switch {
	case names == nil:
		r.printState(name)
	case name != "" && !slices.Contains(names, name):
		r.printf("No: there is no history '%s'; expected %s.", name, engine.Nearest(name, names))
	default:
		r.printSentences(history.View{At: at, Delayed: r.session.Sim.Instructions().Delayed, Name: name, Asks: r.session.Question() != nil})
	}
}

// printComparison compares the run with the same run without the user's faults.
func (r *repl) printComparison() {
	if r.session.Asks() { // both runs are played on, which would give the answer away
		r.printf("No: answer or skip the question first.")
		return
	}
	c := r.session.CompareWithoutFaults()
	if c == nil {
		r.printf("No: there is no fault to compare. Crash a node, or drop or delay a message, first.")
		return
	}

	r.printf("%s", c.Headline)
	for _, line := range history.OfComparison(c, len(c.Steps)-1, "", "").LedgerSentences() {
		r.printf("%s", line)
	}
}

func (r *repl) printSentences(v history.View) {
	for _, line := range history.Of(v).Sentences() {
		r.printf("%s", line)
	}
}

func (r *repl) printNode(w *engine.World, id engine.NodeID) {
	parts := []string{}
	if !w.Up(id) {
		parts = append(parts, "down")
	}
	p := w.Protocol()
	for _, f := range p.Shown(w.Node(id).Fields()) {
		text, where := show.Empty(f.Text), "in memory"
		if text != f.Text {
			text = "nothing"
		}
		if f.Durable {
			where = "on disk"
		}
		parts = append(parts, fmt.Sprintf("%s %s, %s", p.FieldName(f.ID), text, where))
	}
	r.printf("%s, %s: %s.", p.NodeName(id), w.System().Role(id).Label(), strings.Join(parts, "; "))
}

func (r *repl) printProperties() {
	at := r.session.Time.Cursor()
	for i, p := range at.World.System().Properties() {
		line := show.Property(p, at.Score[i])
		r.printf("%s.", strings.TrimPrefix(line, show.Mark(at.Score[i].State())+" "))
	}
	if on := show.Resting(at.World); on != "" {
		r.printf("%s", on)
	}
	for _, w := range r.session.Watched() {
		r.printf("watched: %s is %s", w.Text, w.Value)
	}
}

func (r *repl) printPosition() {
	at := r.session.Time.Cursor()
	r.printf("Step %d of %d on branch %s; %d messages are in flight.", at.Step, r.session.End(), r.session.Time.CurrentBranch().Name, len(at.World.Flight()))
}

//go:embed help.txt
var help string

func (r *repl) printHelp() {
	for line := range strings.Lines(help) {
		r.printf("%s", strings.TrimRight(line, "\n"))
	}
}
