package command

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/internal/usertext"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
	"synod/ui/internal/session/debugger"
	"synod/ui/internal/storage/recfile"
)

// ParsedLine is what a typed line means. At most one of Command, Line, Lines, Setting, Definitions and Problem is set.
type ParsedLine struct {
	Command  string // a command of the table, for the front end to handle
	Argument string // the rest of that line, which fits the command
	Line     string // a line for session.Session.Execute, which may still refuse it
	Picture  string // what a Line such as "show versions" asks to see: "network", "grid", the name of a history, or "algorithm RULE…"
	Setting  string // overrides such as "r=1 w=1", which need a new run

	Lines       []string // one Line for each message of a list, such as "deliver P1>A1,A2"; all are possible in turn
	Definitions []string // of the terms that the line asks about

	Problem     string   // why the line is refused
	Suggestions []string // the lines that Problem offers; the entrance accepts each of them
	Remedy      []string // the lines to take one after the other, if Problem leaves no choice
	Actions     []string // the actions whose keys Problem names, and which the prompt may offer
	NamesKey    bool     // Problem tells the user to press a key, so the prompt should close

	// MenuQueries are lists of words under which the screen's menu may have what the line asks for. They apply if the line
	// is refused, here or by the session.
	MenuQueries [][]string

	Echo string // tells the user how Line was read, if it differs from the typed line

	isAdvice bool // Problem says how to do what the line asks, in words that Suggestions cannot replace
}

// Parse returns what a typed line means at the cursor of a session. It changes nothing. The first rule that applies
// decides:
//
//  1. A near word, such as "health" or "wipe", is only suggested, and never respelled.
//  2. A word of the table is that command, in any case of letters, and is never respelled.
//  3. A setting, such as "set r=1", is never executed, and never written as a key.
//     The same holds for a setting under another name, such as "write quorum 3".
//  4. A line that is valid, or has one reading through synonyms and phrases, is executed.
//  5. A misspelt line is executed, unless a command of the table is at least as near and could take the rest of it.
//  6. A term, or a question about one, gets its definition.
//  7. Anything else is refused, with lines that would be accepted and that keep the typed nodes, roles, keys and values,
//     or else with the usage.
//
// A list of messages is read before all that. A partition of the servers also gets its clients, and a request a server that can serve it.
//
// An operation of the protocol is never a near word, and wins over a command that cannot take the line.
func Parse(typed string, s *session.Session, e Prompt) ParsedLine {
	r := newReader(s, e)
	if list, isList := r.readList(typed); isList {
		return list
	}

	reading := r.checkRequiredArgs(r.checkOperation(typed, r.read(typed)))
	if e != Requests {
		reading = r.lookUp(typed, reading)
	}

	if e == Requests && !r.isAboutRequest(typed, reading) {
		reading = r.refuseNonRequest(typed)
	}
	reading = r.checkPicture(r.checkStaging(reading))
	reading.Problem = narrate.Clean(reading.Problem)
	return reading
}

// isAboutRequest reports whether a line is a request, or a refused attempt at one.
func (r reader) isAboutRequest(typed string, reading ParsedLine) bool {
	return isCall(reading.Line) || (reading.Problem != "" && r.findMeantOperation(typed) != nil)
}

// checkStaging reports an unknown name after show, hide or highlight.
func (r reader) checkStaging(reading ParsedLine) ParsedLine {
	e, err := script.ParseEntry(reading.Line)
	if err != nil {
		return reading
	}

	if problems := recfile.CheckStaging(&r.session.Script.Head, e); problems != nil {
		return ParsedLine{Problem: problems[0].Problem}
	}
	return reading
}

// checkPicture adds a remark to a show line that draws nothing here. Such a line is still recorded, for lesson cards.
func (r reader) checkPicture(reading ParsedLine) ParsedLine {
	word, name := cutWord(reading.Line)
	if word != "show" || !slices.Contains(script.Panes(), name) || slices.Contains(r.listPictures(), name) {
		return reading
	}

	chart := strings.Replace(name, "vectors", "versions", 1) // the history of versions has the vectors
	if history := declare.Of(r.sys).History; r.entrance == Screen && history != nil && slices.Contains(history.Names, chart) {
		reading.Picture = chart
		return reading
	}

	remark := fmt.Sprintf("Here, show cannot draw '%s'. It draws %s.", name, prose.List(r.listPictures()))
	reading.Echo, reading.Picture = strings.TrimSpace(reading.Echo+" "+remark), ""
	return reading
}

// listPictures returns the arguments of "show" that draw something for this protocol.
func (r reader) listPictures() []string {
	names := []string{"network", "grid", "history", "algorithm"}
	if history := declare.Of(r.sys).History; history != nil {
		names = append(names, history.Names...)
	}
	return slices.DeleteFunc(names, func(name string) bool { return name != "algorithm" && pictures[name] == "" })
}

// reader reads lines in one state, for one entrance.
type reader struct {
	session  *session.Session
	world    *engine.World
	sys      *engine.System
	entrance Prompt
	depth    int // 0 for the user's line, 1 for a suggestion, 2 for the suggestion of a suggestion
}

func newReader(s *session.Session, e Prompt) reader {
	w := s.Timeline.Cursor().World
	return reader{session: s, world: w, sys: w.System(), entrance: e}
}

func (r reader) read(typed string) ParsedLine {
	word, rest := cutWord(typed)
	if word == "" {
		return ParsedLine{}
	}
	if c := findCommand(word); c != nil && !r.leavesToSession(c, rest) {
		return r.readCommand(c, rest)
	}
	if line := findSimulationCommand(strings.TrimPrefix(strings.ToLower(typed), "set ")); line != "" {
		return r.suggestCommand(line)
	}
	if setting, ok := r.findSetting(rest, true); ok && word == "set" {
		return r.readSetting(setting)
	}
	if equivalent, ok := r.findOtherSetting(typed); ok {
		return r.readOtherSetting(typed, equivalent)
	}
	if setting, ok := r.findSetting(rest, false); ok && word == "set" { // its value is wrong
		return r.readSetting(setting)
	}
	return r.completeReading(typed, r.readForSession(typed))
}

// readForSession reads a line as a step, a request or another line of session.Session.Execute.
func (r reader) readForSession(typed string) ParsedLine {
	if word, rest := cutWord(typed); isKeyword(word) {
		typed = strings.TrimSpace(word + " " + rest)
	}

	// A line that can be taken as it stands contains no near word.
	line := typed
	if needsInterpreting(typed) {
		line = r.interpret(typed, script.Rephrased)
	}
	if !r.isPossible(cmp.Or(line, typed)) {
		return r.readDoubtful(typed, line)
	}
	if refusal, ok := r.refuseAmbiguous(typed, line); ok {
		return refusal
	}
	return execute(typed, cmp.Or(line, typed))
}

// leavesToSession reports whether a line that starts with a command is for the session: a form such as "back 3",
// or a request.
func (r reader) leavesToSession(c *command, rest string) bool {
	isOperation := r.findOperation(c.word) != nil
	if isOperation && (r.entrance == Requests || c.in(r.entrance) != "" || !c.canTake(rest, r.sys)) {
		return true
	}
	hasLongForm := slices.Contains([]string{"back", "why", "pause"}, c.word) || (c.word == "try" && r.entrance != Plain)
	return hasLongForm && rest != ""
}

// readCommand reads a line that starts with a word of the table.
func (r reader) readCommand(c *command, rest string) ParsedLine {
	line := strings.TrimSpace(c.word + " " + rest)
	if !c.canTake(rest, r.sys) {
		if setting, ok := r.findSetting(line, false); ok {
			return r.readSetting(setting)
		}

		refusal, isRefused := r.suggest("cannot read "+quote(line), r.listNearLines(line))
		switch {
		case isRefused:
			return refusal
		case c.takes == nil && !c.readsRest && r.wouldMislead(c, rest):
			return ParsedLine{Problem: "cannot read " + quote(line) + ": " + c.word + " takes no argument"}
		}
	}

	switch step := r.session.Timeline.Cursor().Step; {
	case c.word == "reset" && r.entrance == Plain && step > 0:
		return r.advise(advice{plain: fmt.Sprintf("only the screen can start over; here, back %d goes to the start", step)})
	case c.word == "speed" && r.entrance == Screen && ParseFactor(rest) > 0 && !strings.ContainsAny(rest, "%s"): // a factor needs no key
	case line == "play" && r.entrance == Screen: // its key would pause a running cluster
		return ParsedLine{Command: "run"}
	case c.in(r.entrance) != "":
		refusal := r.advise(c.advice)
		if rest == "" || c.takes != nil {
			refusal.Actions = c.actions
		}
		return refusal
	case c.word == "run" && rest != "" && r.entrance != Plain: // the screen runs until the user pauses it
		return r.advise(advice{screen: playAdvice})
	case c.takes == node && !c.canTake(rest, r.sys):
		return ParsedLine{Problem: "there is no node " + quote(rest) + "; expected " + r.sys.Nearest(rest, r.sys.NodeNames())}
	case c.takes != nil && !c.canTake(rest, r.sys):
		return ParsedLine{Problem: fmt.Sprintf(c.takes.usage, c.word) + "."}
	}
	return ParsedLine{Command: c.word, Argument: rest}
}

// wouldMislead reports whether a command would seem to apply to the rest of a line, which it ignores. Advice about a
// key does so only if the line is about a node, as "reset A1" is, or if the command is itself a guess.
func (r reader) wouldMislead(c *command, rest string) bool {
	return c.in(r.entrance) == "" || r.depth > 0 || slices.ContainsFunc(strings.Fields(rest), r.namesNode)
}

// readDoubtful reads a line that cannot be taken as it stands. rephrased is its reading without respelling, or "".
func (r reader) readDoubtful(typed, rephrased string) ParsedLine {
	word, rest := cutWord(typed)
	if word == "why" && !r.looksLikeStep(rest) {
		return r.refuseQuestion()
	}
	if reading, ok := r.readLabel(typed); ok {
		return reading
	}
	near := r.listNearLines(typed)

	respelled := ""
	if rephrased == "" && needsInterpreting(typed) && r.depth == 0 { // a suggestion has no misspelling
		respelled = r.interpret(typed, script.Meant)
	}
	if r.isNearWord(word) && !slices.Contains(slices.Concat(near...), respelled) { // unless both ways lead to one line
		respelled = ""
	}

	if verb := r.findVerb(word); verb != word && verb != firstWord(respelled) { // a synonym is no misspelling
		respelled = ""
	}

	spec := r.findMeantOperation(typed)
	if _, other := r.parseCall(respelled); spec != nil && (other == nil || other.Name != spec.Name) { // "set x" is no get
		respelled = ""
	}

	isNegated := func(meant string) bool { return slices.Contains(strings.Fields(strings.ToLower(typed)), "un"+meant) }
	if slices.ContainsFunc(strings.Fields(respelled), isNegated) { // "undelete" is no typo
		return r.refuseWithExamples("cannot read " + quote(typed))
	}

	if respelled != "" {
		if rivals := r.findRivals(word, rest); rivals != nil {
			return r.refuseMisspelt(typed, rivals)
		}
		if r.entrance == Screen && firstWord(respelled) == "mark" { // any word may follow, so nothing supports the guess
			return r.refuseMisspelt(typed, []string{"mark"})
		}
		return execute(typed, respelled)
	}

	assignment := typed
	if word == "set" || word == "change" {
		assignment = rest
	}
	setting, isSetting := r.findSetting(strings.ToLower(assignment), false)
	if isSetting && rephrased == "" && !isKeyword(word) {
		return r.readSetting(setting)
	}
	if spec != nil && (!isKeyword(word) || spec.Name == word) {
		if refusal := r.refuseArguments(typed, spec); refusal.Suggestions != nil || rephrased == "" {
			return refusal
		}
	} else if refusal, ok := r.suggest(r.describeProblem(typed, rephrased), near); ok {
		return refusal
	}
	if word == "undo" {
		return ParsedLine{Problem: "cannot read " + quote(typed) + "; undo alone takes back your last fault or request"}
	}
	if rephrased != "" {
		return execute(typed, rephrased) // the session says why it is not possible now
	}
	return r.refuse(typed)
}

// findRivals returns the commands of the table that could take the rest of a line, and are at least as near to its
// first word as any word that the speller may have chosen.
func (r reader) findRivals(word, rest string) []string {
	var commands []string
	for _, c := range table {
		if len(c.word) > 2 && c.canTake(rest, r.sys) && !isKeyword(c.word) {
			commands = append(commands, c.word)
		}
	}

	closest := usertext.Closest(word, slices.Concat(commands, script.Words(), script.HeadKeys(), r.listOperationNames()))
	rivals := slices.DeleteFunc(closest, func(w string) bool { return !slices.Contains(commands, w) })
	if len(rivals) == 0 {
		return nil
	}
	return rivals
}

// execute returns the reading that passes line to the session.
func execute(typed, line string) ParsedLine {
	reading := ParsedLine{Line: line}
	if line != typed {
		reading.Echo = narrate.Clean("Read as: " + line + ".")
	}
	if word, rest := cutWord(line); word == "show" {
		reading.Picture = pictures[rest]
		if picture, _ := cutWord(rest); picture == "algorithm" {
			reading.Picture = strings.Join(strings.Fields(rest), " ")
		}
	}
	return reading
}

// pictures has the arguments of "show" that name something to look at. The session only records such a line.
var pictures = map[string]string{
	"network":    "network",
	"grid":       "grid",
	"history":    "grid",
	"versions":   "versions",
	"operations": "operations",
}

// interpret returns the line that guess makes of a typed one, such as "crash A1" for "kill A1", or "". A request that
// names no client goes to the first idle one, and by default to the server that the scheduler suggests.
func (r reader) interpret(line string, guess func(string, *engine.System) string) string {
	rewritten := ""
	if word, rest := cutWord(line); fixedSynonyms[word] != "" {
		line = strings.TrimSpace(fixedSynonyms[word] + " " + rest)
		if _, err := script.ParseEntry(line); err == nil && guess(line, r.sys) == "" && script.Meant(line, r.sys) == "" {
			rewritten = line
		}
	}

	meant := cmp.Or(r.guessOrCall(line, guess), rewritten)
	if meant == "" {
		meant = r.assignClient(strings.TrimPrefix(line, "call "), guess)
	}
	return r.completeCall(meant)
}

// fixedSynonyms are replaced even if the rest of the line is wrong, so that the error is about that rest.
var fixedSynonyms = map[string]string{"kill": "crash", "undelay": "release"}

// cutWord returns the first word of a line in lower case, and the rest.
func cutWord(line string) (word, rest string) {
	word, rest, _ = strings.Cut(strings.TrimSpace(line), " ")
	return strings.ToLower(word), strings.TrimSpace(rest)
}

func firstWord(line string) string {
	word, _ := cutWord(line)
	return word
}

// promptWords returns the commands of session.Session.Execute that the script language lacks.
func promptWords() []string { return append(debugger.ListCommands(), "why", "labels") }

// isKeyword reports whether session.Session.Execute knows a word in lower case.
func isKeyword(word string) bool {
	return slices.Contains(script.Words(), word) || slices.Contains(promptWords(), word)
}

// needsInterpreting reports whether a line may be a step in the wrong form. Narration and the session's own commands
// are never rewritten. Nor is an expression after its keyword, since a guess could make a wrong one pass.
func needsInterpreting(line string) bool {
	if slices.Contains(append(promptWords(), "delay", "undo", "expect", "until"), firstWord(line)) {
		return false
	}

	e, err := script.ParseEntry(line)
	return err != nil || e.Kind == script.Choose || e.Kind == script.All
}

// isPossible reports whether the session would accept a line at its cursor. It does not check the arguments of the
// debugger's commands.
func (r reader) isPossible(line string) bool {
	switch word, rest := cutWord(line); {
	case word == "why":
		_, err := engine.ParseChoice(rest)
		return err == nil
	case line == "undo", slices.Contains(promptWords(), word):
		return true
	}

	e, err := script.ParseEntry(line)
	if err != nil {
		return false
	}
	switch e.Kind {
	case script.Choose:
		return r.canTakeStep(r.world.Spell(e.Choice))
	case script.All, script.Delay:
		e.Choice = r.world.Spell(e.Choice)
		_, err = e.Steps(r.world)
	case script.Expect, script.Until:
		_, err = script.Compile(e.Text, r.sys)
	case script.Back:
		return r.session.Timeline.Find(e.Text) != nil || (e.Text == "" && e.N <= r.session.Timeline.Cursor().Step)
	}
	return err == nil && e.Hides == 0
}

// canTakeStep reports whether a step is legal, or is a call that its busy client would queue.
func (r reader) canTakeStep(c engine.Choice) bool {
	spec := findSpec(c, r.sys)
	isQueued := spec != nil && r.session.IsTimed() && r.world.Up(c.From) && r.world.History().Pending(c.From) != nil
	if isQueued {
		return r.sys.Knows(c) == nil && (spec.Refuse == nil || spec.Refuse(r.world.Node(c.From), c.Args()) == "")
	}
	return r.world.Legal(c) == nil
}

// FailsExpectation reports whether a line is an expectation that is false at a point, or cannot be evaluated.
func FailsExpectation(line string, at *timeline.Point) bool {
	e, err := script.ParseEntry(line)
	if err != nil || e.Kind != script.Expect {
		return firstWord(line) == "expect"
	}
	x, err := script.Compile(e.Text, at.State().System())
	if err != nil {
		return true
	}

	holds, err := x.HoldsAt(at)
	return err != nil || !holds
}
