package repl

import (
	"cmp"
	_ "embed" // for go:embed
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose/styled"
	"synod/internal/usertext"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/session"
	"synod/ui/internal/session/command"
	"synod/ui/internal/session/quiz"
)

// handlers carry out the commands of package command's table.
var handlers = map[string]func(r *repl, argument string){
	"step":    (*repl).step,
	"forward": func(r *repl, _ string) { r.runAction(r.session.Forward) },
	"back":    func(r *repl, _ string) { r.runAction(r.session.Back) },
	"goto":    (*repl).goToStep,
	"run":     (*repl).runUntilIdle,
	"play":    (*repl).play,

	"state":      (*repl).printState,
	"status":     (*repl).printStatus,
	"network":    func(r *repl, _ string) { r.printNetwork() },
	"properties": func(r *repl, _ string) { r.printLines(command.DescribeProperties(r.session)...) },
	"where":      func(r *repl, _ string) { r.printLines(command.DescribePosition(r.session)) },
	"why":        func(r *repl, _ string) { r.printReason() },
	"grid":       (*repl).printHistory,
	"compare":    func(r *repl, _ string) { r.printComparison() },

	"clients": func(r *repl, value string) { r.setSimulation("clients", value) },
	"latency": func(r *repl, value string) { r.setSimulation("latency", value) },
	"loss":    func(r *repl, value string) { r.setSimulation("loss", value) },

	"?":       func(r *repl, _ string) { r.listChoices() },
	"script":  func(r *repl, _ string) { r.followScript() },
	"sandbox": func(r *repl, _ string) { r.printMessage(r.session.ToggleSandbox()) },
	"answer":  (*repl).answerQuestion,
	"hint":    func(r *repl, _ string) { r.printHint() },
	"try":     func(r *repl, _ string) { r.runTrial() },
	"again":   func(r *repl, _ string) { r.refuse("again restarts the exercise of a lesson, and none is open.") },
	"next":    func(r *repl, _ string) { r.openNextScene() },
	"be":      (*repl).startRound,

	"help": func(r *repl, _ string) { r.printHelp() },
	"quit": func(r *repl, _ string) { r.hasQuit = true },
}

// execInput executes a line as the user has typed it. An empty line goes forward, and a number takes a choice or
// answers the open question.
func (r *repl) execInput(typed string) {
	var reading command.ParsedLine
	number, err := strconv.Atoi(typed)
	isNumber := err == nil
	if !isNumber {
		reading = command.Parse(typed, r.session, command.Plain)
	}
	if r.round != nil && reading.Command != "quit" && reading.Command != "step" {
		r.execRoundLine(typed)
		return
	}

	justListed := r.justListed
	r.justListed = reading.Command == "?"

	switch {
	case typed == "":
		r.goForward()
	case isNumber:
		r.execNumber(number, justListed)
	case reading.Problem != "":
		r.refuse("%s", reading.Problem)
	case reading.Definitions != nil:
		r.printLines(reading.Definitions...)
	case reading.Lines != nil:
		r.execList(reading.Lines)
	case reading.Command == "":
		r.execScriptLine(reading)
	case r.reader == nil || !r.execLessonCommand(reading):
		handlers[reading.Command](r, reading.Argument)
	}
}

// goForward does what an empty line does.
func (r *repl) goForward() {
	switch {
	case r.round != nil:
		r.execRoundLine("")
	case r.reader != nil:
		r.nextCard()
	default:
		r.runAction(r.session.Forward)
	}
}

// execNumber answers the open question or, if there is none or the choices have just been listed, takes a choice.
func (r *repl) execNumber(number int, justListed bool) {
	switch {
	case r.reader != nil:
		r.onLessonNumber(number)
	case r.session.Lesson.Question() != nil && !justListed:
		r.answerQuestion(strconv.Itoa(number))
	default:
		r.takeNumbered(number)
	}
}

// execList executes the lines of a list of messages, unless a lesson refuses them.
func (r *repl) execList(lines []string) {
	refused := len(r.refusedLines)
	for i := 0; i < len(lines) && len(r.refusedLines) == refused; i++ {
		r.execScriptLine(command.ParsedLine{Line: lines[i]})
	}
}

// execScriptLine passes the reading of a typed line to session.Session.Execute, unless a lesson has its own use for it.
func (r *repl) execScriptLine(reading command.ParsedLine) {
	line := reading.Line
	if reading.Echo != "" {
		r.printf("%s", reading.Echo)
	}
	if command.FailsExpectation(line, r.session.Timeline.Cursor()) {
		r.failedExpectations++
	}
	if r.reader != nil && r.execLessonStep(line) {
		return
	}

	at := r.session.Timeline.Cursor()
	entry, _ := script.ParseEntry(line) // a command such as "undo" is no entry
	var problem string
	r.runAction(func() (msg string) {
		msg, problem = r.session.Execute(line)
		if problem == "" && entry.Kind == script.Narrate {
			r.printTypedNote(entry.Text)
		}
		return msg
	})
	switch {
	case problem != "" && namesNoTarget(entry):
		r.printNothingToDo(problem)
		return
	case problem != "":
		r.refuse("%s", problem)
		return
	}

	if reading.Picture != "" {
		r.printPicture(reading.Picture)
	}

	if call, err := engine.ParseChoice(line); err == nil && call.Verb == engine.CallOp {
		r.noteRequest(call, at)
	}
	if line == "undo" && r.clientSwitch.NoteUndo(r.session) {
		r.printf("Automatic clients are on again.")
	}
}

// namesNoTarget reports whether an entry acts on whatever there is, as a bare "heal" or "deliver all" does.
func namesNoTarget(e script.Entry) bool {
	isBare := e.Choice == engine.Choice{Verb: e.Choice.Verb}
	return isBare && (e.Kind == script.All || e.Choice.Verb == engine.HealLink)
}

// printTypedNote prints a note that the user has just added. The session has joined it to the narration at the cursor,
// which is not printed again.
func (r *repl) printTypedNote(text string) {
	for _, e := range r.session.Lesson.VisibleEntries() {
		if e.Kind == script.Narrate {
			r.printed[e] = true
		}
	}
	r.printWords(text)
}

// printPicture prints what a typed show line asks for.
func (r *repl) printPicture(picture string) {
	switch listing := r.algorithm.showPicture(r.session, picture); {
	case listing != nil:
		r.printLines(listing...)
		r.printAlgorithm(r.session.Timeline.Cursor())
	case picture == "network":
		r.printNetwork()
	case picture == "grid":
		r.printHistory("")
	default:
		r.printHistory(picture)
	}
}

// noteRequest remembers the client of a request that the user has made at a point. The first one switches the
// automatic clients off.
func (r *repl) noteRequest(call engine.Choice, at *timeline.Point) {
	client := r.session.Timeline.Cursor().World.Spell(call).From
	if !slices.Contains(r.ownClients, client) {
		r.ownClients = append(r.ownClients, client)
	}
	if r.clientSwitch.NoteRequest(r.session, at) {
		r.printf("Automatic clients are now off; clients on turns them on again.")
	}
}

// countOpenRequests returns how many requests of the clients that the user has used are unanswered.
func (r *repl) countOpenRequests() int {
	if r.ownClients == nil {
		return 0
	}

	w := r.session.Timeline.Cursor().World
	n := len(r.session.Queued())
	for _, client := range r.ownClients {
		if w.Node(client) != nil && w.Up(client) && w.History().Pending(client) != nil {
			n++
		}
	}
	return n
}

// step runs the command "step [N]", which stands for N empty lines. It stops early where the run does not move.
func (r *repl) step(argument string) {
	for range command.ParseCount(argument) {
		point, card := r.session.Timeline.Cursor(), r.last
		r.goForward()
		if r.session.Timeline.Cursor() == point && r.last.Text == card.Text {
			return
		}
	}
}

// goToStep runs the command "goto N".
func (r *repl) goToStep(argument string) {
	if r.reader != nil {
		r.refuse("a lesson goes from card to card; an empty line goes on, and back goes back.")
		return
	}

	r.runAction(func() (msg string) {
		for done := false; !done; {
			msg, done = command.StepTowards(r.session, command.ParseCount(argument))
		}
		return msg
	})
}

// runAction calls do, and then prints the step taken if any, new narration, the exercise's status
// and do's message.
func (r *repl) runAction(do func() string) {
	before := r.session.Timeline.Cursor()
	msg := do()
	if r.session.Timeline.Cursor() != before {
		r.printStep()
		r.last.Point = r.session.Timeline.Cursor()
	}
	if r.printNarration() && msg == session.MsgAsk {
		msg = "" // the question has its own instruction
	}
	r.printGoal()
	r.printMessage(msg)
}

// printStep prints the last step and its outcomes.
func (r *repl) printStep() {
	r.printRecordedDelays(r.session.Timeline.Cursor())
	for _, msg := range narrate.DescribeForScreenReader(r.session.Timeline.Cursor()) {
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

	r.printAlgorithm(r.session.Timeline.Cursor())
	for _, e := range r.session.Lesson.VisibleEntries() {
		if r.printed[e] {
			continue
		}
		r.printed[e] = true

		switch e.Kind {
		case script.Chapter:
			r.printf("Chapter: %s.", e.Text)
		case script.Show: // the user has typed it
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
	for place := 1; place <= len(q.Answers); place++ {
		r.printf("answer %d: %s", place, q.Answers[quiz.NumberAt(q, place)-1].Text)
	}
	r.printf("Answer with a number, or press enter to skip it.")
}

// describeTrial returns the invitation to run the search of a "try" entry.
func (r *repl) describeTrial(e *script.Entry) string {
	return narrate.ExpandBraces(r.session.Lesson.DescribeTrial(e), func(string) (string, bool) { return "The command try", true })
}

// listChoices prints the possible steps, numbered, and the blocked ones with their reasons.
func (r *repl) listChoices() {
	n := 0
	for _, row := range r.session.ListNextSteps() {
		switch {
		case row.Blocked != "":
			r.printf("blocked: %s, %s", r.formatChoice(row.Choice), row.Blocked)
			continue
		case row.NeedsArguments:
			r.printf("%d: %s, which needs arguments", n+1, r.formatChoice(row.Choice))
		case row.Scripted:
			r.printf("%d: %s, which is next in the script", n+1, r.formatChoice(row.Choice))
		default:
			r.printf("%d: %s", n+1, r.formatChoice(row.Choice))
		}
		n++
	}
	if n == 0 {
		r.printf("%s", session.MsgNoRows)
	}
}

// formatChoice returns a choice with display names, in a form that can also be typed.
func (r *repl) formatChoice(c engine.Choice) string {
	return narrate.FormatTypable(r.session.Timeline.Cursor().World.Protocol(), c)
}

// takeNumbered takes the choice with the number that listChoices gave it.
func (r *repl) takeNumbered(number int) {
	n := 0
	for _, row := range r.session.ListNextSteps() {
		if row.Blocked != "" {
			continue
		}
		n++
		if n != number {
			continue
		}
		if row.NeedsArguments {
			r.refuse("it needs arguments; type: %s %s", r.formatChoice(row.Choice),
				strings.TrimPrefix(narrate.Usage(row.Spec), row.Choice.Kind+" "))
			return
		}

		at := r.session.Timeline.Cursor()
		r.runAction(func() string { return r.session.Take(row.Choice).Text })
		if row.Choice.Verb == engine.CallOp {
			r.noteRequest(row.Choice, at)
		}
		return
	}
	r.rejectNumber(number, n)
}

// rejectNumber reports that number is not between 1 and count.
func (r *repl) rejectNumber(number, count int) {
	if count == 0 {
		r.refuse("there is nothing to choose here.")
		return
	}
	r.refuse("there is no choice %d; ? lists 1 to %d.", number, count)
}

// followScript returns to the script, if it was left, and takes its next step.
func (r *repl) followScript() {
	if r.session.CanReturnToScript() {
		r.runAction(r.session.ReturnToScript)
	}
	r.runAction(r.session.FollowScript)
}

// runTrial runs the search that the script asks for, and lists the counterexample if there is one.
func (r *repl) runTrial() {
	found, ok := r.searchAndPrint(r.session.Lesson.PendingTrial())
	if !ok {
		return
	}
	if found.Counterexample != nil {
		n := 0
		for i := range found.Counterexample.Entries {
			if e := &found.Counterexample.Entries[i]; e.Kind == script.Choose {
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
func (r *repl) searchAndPrint(e *script.Entry) (found session.TrialResult, ok bool) {
	if e == nil {
		r.refuse("the lesson has no model check here.")
		return found, false
	}
	search, err := r.session.Lesson.StartTrial(e, presets.Protocols())
	if err != nil {
		r.refuse("%s", err)
		return found, false
	}
	found = search()
	r.printMessage(r.session.Lesson.StoreTrial(found))
	r.printf("%s", r.session.Lesson.Trials[e])
	return found, true
}

func (r *repl) answerQuestion(rest string) {
	q := r.session.Lesson.Question()
	n, err := strconv.Atoi(rest)
	if q == nil || err != nil || n < 1 || n > len(q.Answers) {
		r.refuse("no open question has an answer '%s'.", rest)
		return
	}
	n = quiz.NumberAt(q, n)
	msg := r.session.Lesson.Answer(n)
	why := cmp.Or(q.Answers[n-1].Because, q.Because)
	if !strings.HasPrefix(why, msg) {
		r.printf("%s", msg)
	}
	if why != "" {
		r.printf("%s", why)
	}
	r.printAlgorithm(r.session.Timeline.Cursor())
	if r.session.Lesson.Question() == nil && r.session.Lesson.IsOver() {
		r.printRecap()
	}
}

// printReason explains the last step, quotes the lines of the algorithm that it has marked, and cites the source of its rule.
func (r *repl) printReason() {
	story := explain.StoryAt(r.session.Timeline.Cursor())
	if story.Step == nil {
		r.printf("Nothing has happened yet.")
		return
	}

	paragraphs := []string{story.Caption(), story.Details}
	if r.session.Lesson.HidesOutcome() { // the outcome is the answer to an open question
		paragraphs = []string{story.Why}
	}
	if r.session.Lesson.Question() == nil {
		paragraphs = append(paragraphs, algorithm.Of(story.Step.From.System()).At(story.Step).DescribeMarkedLines()...)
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
	r.printLines(command.DescribePosition(r.session))
	r.printLines(command.DescribeViolations(r.session)...)
	r.printNetwork()
}

// printState prints the state of the named node, or of all nodes if name is empty.
func (r *repl) printState(name string) {
	w := r.session.Timeline.Cursor().World
	sentences := command.DescribeNodes(w, name)
	if sentences == nil {
		r.refuse("there is no node '%s'; expected %s.", name, w.System().Nearest(name, w.System().NodeNames()))
	}
	r.printLines(sentences...)
}

// printHistory describes a history chart, such as "versions", in sentences. An empty name selects the chart that
// explains the latest events. For a protocol without such charts, it prints the state instead.
func (r *repl) printHistory(name string) {
	at := r.session.Timeline.Cursor()
	names := history.Names(at.World.System())
	switch {
	case names == nil:
		r.printState(name)
	case name != "" && !slices.Contains(names, name):
		r.refuse("there is no history '%s'; expected %s.", name, usertext.Nearest(name, names))
	default:
		r.printSentences(history.View{At: at, Delayed: r.session.Sim.Instructions().Delayed,
			Name: name, HasOpenQuestion: r.session.Lesson.Question() != nil})
	}
}

// printComparison compares the run with the same run without the user's faults.
func (r *repl) printComparison() {
	if r.session.Lesson.HasOpenQuestion() { // both runs are played on, which would give the answer away
		r.refuse("answer or skip the question first.")
		return
	}
	c := r.session.Inquiry.CompareWithoutFaults()
	if c == nil {
		r.printNothingToDo("there is no fault to compare. Crash a node, or drop or delay a message, first.")
		return
	}

	r.printf("%s", c.Headline)
	r.printLines(history.OfComparison(c, len(c.Steps)-1, "", "").LedgerSentences()...)
	if at, end := r.session.Timeline.Cursor(), c.Steps[len(c.Steps)-1][1]; end.Step > at.Step {
		r.printf("Both runs were played on. Your run stays at step %d.", at.Step)
	}
}

func (r *repl) printSentences(v history.View) { r.printLines(history.Of(v).Sentences()...) }

//go:embed help.txt
var help string

func (r *repl) printHelp() {
	for line := range strings.Lines(help) {
		r.printf("%s", strings.TrimRight(line, "\n"))
	}
}
