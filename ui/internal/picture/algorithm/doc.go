// Package algorithm shows a protocol's pseudocode as a debugger shows a program: the lines of a step are marked, and
// their values appear beside them.
//
//	page := algorithm.Of(system).At(step) // the listing once per run, the page once per step
//	lines := page.Layout(algorithm.Options{W: 80, H: 17})
//
// A listing is the pseudocode as it reads under a run's settings and switches. It is divided into roles, and a role
// into blocks: a line that is not indented, called the guard, and the indented lines below it. A page is a listing with
// the marks of one step. Below the code it lists the step's rules and the switches that have no line, which is all that
// it has for a protocol without pseudocode. A stop is what the user can select: a line, or one of its switches.
//
// # The file algorithm.txt
//
// One of the protocol's nodes returns the file from a method Algorithm. Each row is "KEYWORD ARGUMENTS: TEXT".
//
//	== acceptor
//	line: on Accept(n, v), if n ≥ promised:
//	off check-promise: , if n ≥ promised =>
//	if accept=equal: n ≥ promised => n = promised
//	fails check-promise: no: {1} < {4}
//	why: A higher ballot's proposer has been told that no such vote will be cast.
//
// "== HEADING" starts a role, and "line" a line, whose text keeps its indentation after a "|". These rows follow it:
//
//	off RULE: OLD => NEW   the line owns this switch, and reads so while it is off
//	hint: TEXT             a few words on that change, if NEW is too long or unclear by itself
//	if WORDS: OLD => NEW   any other change of wording; changes apply in order
//	runs EVENTS: VALUE     the line has run, with this value beside it
//	waits EVENTS: VALUE    it waits for a quorum
//	fails EVENTS: VALUE    its condition is false, so the node refuses a message or reports an error
//	skips EVENTS: VALUE    its condition is false, and nothing is wrong
//	notes EVENTS: VALUE    only the value is shown
//	covers EVENTS:         the rules belong to the line, but do not mark it
//	why: TEXT              the reason for the line
//	means PHRASE: EXPR     for tests: true if the line runs while it has the phrase; see engine.Rule.Holds
//	tests PHRASE: EXPR     the same, and false if the line fails or is skipped
//
// A line, a mark and a reason may end their arguments with "if WORDS". Each word must hold: +RULE, -RULE, NAME=VALUE,
// NAME!=VALUE, or several of them joined by "|" for "or". An event is a rule, whose arguments are {1}, {2} and so on,
// or >KIND or <KIND for a message that a node sends or receives, which is {message}. RULE>KIND and RULE<KIND require
// both of the same node. A kind that ends with * is a prefix. If several marks apply, the first in the table above wins, and
// among equals the last.
//
// Four rows belong to no line. "label WORD: kind ID" replaces a word if the run's label set renames that kind of message,
// or likewise a field or a role. "outside: RULES" lists the rules that deliberately have no line.
// "omits NAME if WORDS: RULES" lists those of an extension; a page says that the listing leaves NAME out if the words
// hold, or if its step applies one of the rules.
// "exempt PARAMETERS: REASON" lists parameters that leave the text as it is.
package algorithm
