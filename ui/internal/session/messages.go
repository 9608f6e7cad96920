package session

import "synod/ui/internal/session/action"

// sentences has the text of each kind of result that has a fixed one.
var sentences = map[action.Kind]string{
	action.ScriptOver:     MsgScriptOver,
	action.RunOver:        MsgAtEnd,
	action.ScriptGoesBack: MsgScriptBack,
	action.CycleRestarts:  MsgCycle,
	action.QuestionOpen:   MsgAsk,
	action.WhatIfOver:     msgWhatIfOver,
	action.RecordingOver:  action.MsgRecordingOver,
}

func resultOf(kind action.Kind) action.Result {
	return action.Result{Kind: kind, Text: sentences[kind]}
}

// Messages for the user. A word in braces names an action, which the front end replaces with its
// key or command. The exported ones are for synod's front ends.
const (
	MsgBreach = "; 'what just happened' says why."

	msgAtStart         = "This is the start of the run."
	MsgAtEnd           = "The run ends here: {take} takes the selected choice."
	msgNotKept         = "This run is no longer being saved: %s. synod keeps trying here."
	msgKeptAgain       = "The whole run is saved again, in %s."
	msgProgressWaits   = "Not saved yet: %s."
	msgNoSuchPoint     = "The script never reaches %s; this is its end."
	MsgScriptOver      = "The script ends here. From now on you choose: {take} takes the selected choice."
	MsgBackAtScript    = "Back at the script. Your steps are kept as a branch: {branch before} and {branch after} switch to it."
	MsgFreePlay        = "Free play: every possible step is offered. {script} returns to the script."
	msgNoClientCrash   = "%s is a client, and clients do not crash"
	msgSpent           = "no %s is left: %s. {back} goes back"
	msgNotInExercise   = "the exercise has no %s"
	msgOnlyOthers      = "this %s is not allowed here, but another is"
	noteTriedBefore    = "The model checker was run here."
	msgOpenSandbox     = "{sandbox} starts free play, which allows every fault"
	msgOneBranch       = "There is only one branch so far. To open another, go back and take a different choice."
	msgRight           = "Right."
	msgWrong           = "Not quite."
	msgAgain           = "Not quite. Read why, and try another answer."
	msgNoMessage       = "Select a message first: {drop} drops it, {dup} duplicates it."
	msgNoLink          = "Select a message first: {cut/heal} cuts the link that it travels on."
	msgNothing         = "No message or timer is pending."
	msgOtherLesson     = "This lesson has changed since your last visit. This is the closest place."
	msgNoQuestion      = "no question is open here"
	msgAnswerFirst     = "First answer: 1 to %d."
	MsgYourTurn        = "It is your turn: press a number."
	msgTryFirst        = "First run the model checker."
	msgBackInLesson    = "Back in the lesson."
	MsgAsk             = "A question is open: answer with its number, or go on with {forward}."
	MsgScriptBack      = "The script goes back here: {forward} follows it."
	MsgCycle           = "The cycle starts again. It can repeat forever."
	msgNotStuck        = "Nothing blocks progress here."
	msgNothingAgainst  = "Nothing prevents it: you can take it now."
	MsgWalk            = "{take}: step through it."
	msgPlainNames      = "The protocol's own names."
	msgChapter         = "A new chapter begins: {play} continues."
	MsgPredict         = "What will happen? Answer with a number, or skip it with {forward}."
	msgWalking         = "{forward} steps through the run that the model checker found."
	msgUntilWhat       = "until what? For example: until chosen() != \"\""
	msgRunMost         = "It is still not true after %d steps; repeat the command to go on."
	msgNodeStaysDown   = "%s is down, and takes no step until you restart it."
	msgNodeIdle        = "%s has taken no part in the last %d steps."
	noteYourTurn       = "Your turn: %s%s. {hint} gives a hint."
	noteShown          = "The script took this step, so it does not count. {script} goes back to where your turn begins."
	noteNotYet         = "Goal, %s so far%s: %s"
	noteBeyond         = "This exercise does not allow %s. {back} goes back to step %d; the list there shows what is allowed."
	noteTry            = "{check} runs the model checker, which tries every order of the messages. %s"
	noteTryRule        = "{check} runs the model checker with the rule ‘%s’ %s. %s"
	noteCan            = "Can ‘%s’ be violated from %s?"
	noteTrial          = "The model checker has found this run. {forward} goes through it: %s."
	noteTrialFromStart = "The picture is back where your turn began."
	noteTrialOver      = "That was the run. {forward} returns to the lesson."
	noteFoundOver      = "That was the run. {script} returns to the script."
	noteVerdict        = "The invariant '%s' is violated: %s."
	noteReturn         = "{forward} returns to the lesson."
	noteReturnRuleOn   = "{forward} returns to the lesson, with the rule on again."
	noteRuleOver       = "That is what the rule prevents. {forward} returns to the lesson, and the rule is on again."
	noteRound          = "This is the same state as at step %d, so the cycle can repeat forever."
	noteRoundRising    = "This is the state of step %d again, but with higher %s, so the cycle can repeat forever."
	noteHint           = "Hint %d of %d, %s: %s"
	noteStepsLeft      = "The goal is %s away."
	noteNoMove         = "No short solution was found from here. {back} takes back a step, and {script} starts again."
	noteLost           = "Out of reach since step %d%s. {back} returns to step %d, where it is still reachable."
	noteLostBy         = "Out of reach since step %d or earlier%s. {back} returns to step %d, and {script} starts again."
	noteLostPresumed   = "No solution was found since step %d%s. {back} returns to step %d."
	noteLostAnyhow     = ", because no order of the remaining choices meets the whole goal"
	noteLostFirst      = "This cannot be reached%s."
	noteSolved         = "Solved in %s."
	noteFewest         = "No solution is shorter."
	noteFewer          = "%d are enough."
	NoteOneHint        = "You took 1 hint. Can you do it without?"
	NoteHelped         = "You took %d hints. Can you do it without?"
	noteReached        = "★ Reached in %s%s."
	noteWhatNext       = "Next: %s. What will %s do?"
	noteWhatKnown      = "Next: %s. What will an observer learn?"
	noteNothingNew     = "Nothing new."
	noteIgnores        = "%s does nothing: it changes no state and sends no message."
	msgShowTwin        = "{fog}: both states side by side."
	MsgNoRows          = "Nothing can happen here."
	MsgNoHints         = "There is no exercise here, so there is no hint."
	MsgLastScene       = "This is the last in the list."
	hintChange         = "-RULE switches it off, +RULE on, NAME=VALUE, network=set"
)
