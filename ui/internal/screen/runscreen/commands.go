package runscreen

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/playback/debugger"
	"synod/ui/internal/widget/prompt"
)

// commands has the prompts for a command, a mark and a text search.
type commands struct {
	*shared
	screen *Screen
}

// promptCommand opens the prompt for a line of the script language.
func (c *commands) promptCommand() tea.Cmd {
	return c.host.OpenPrompt(prompt.Prompt{Label: ": ", Hint: hintCommand, Submit: c.runCommand, Complete: c.run.SayLines, Multiline: true})
}

// runCommand runs a line of the script language, or one of the words that users try at any prompt.
func (c *commands) runCommand(line string) prompt.Result {
	if c.run == nil { // an earlier line of the same paste was "quit"
		return prompt.Result{}
	}
	switch strings.ToLower(line) {
	case "help":
		return prompt.Result{Cmd: c.host.RunGlobal("help")}
	case "edit":
		return prompt.Result{Cmd: c.screen.editor.openEditor()}
	case "quit", "exit":
		return prompt.Result{Cmd: c.screen.leave()}
	case "run":
		if !c.playing {
			return prompt.Result{Cmd: c.screen.togglePlaying(), KeepsStatus: true}
		}
		return prompt.Result{}
	case "status":
		return c.describeStatus()
	}
	if word, count := debugger.CutCommand(line); word == "step" {
		return c.step(count)
	}

	w := c.run.Time.Cursor().World
	meant := debugger.Interpret(line, w, c.run.Sim)
	if problem := debugger.RefuseUnknown(meant, w.System(), screenWords); problem != "" {
		return prompt.Result{Problem: problem}
	}
	result := c.runScriptLine(meant)
	result.Status = strings.TrimSpace(debugger.DescribeReading(line, meant) + " " + result.Status)
	return result
}

// screenWords are the commands that runCommand handles itself.
var screenWords = []string{"step", "run", "status", "help", "edit", "quit"}

// step runs the command "step [N]". It stops early where the run does not move.
func (c *commands) step(argument string) prompt.Result {
	n, problem := debugger.ParseStepCount(argument)
	if problem != "" {
		return prompt.Result{Problem: problem}
	}

	c.Pause()
	var cmds []tea.Cmd
	for range n {
		r, before := c.run, c.run.Time.Cursor()
		cmds = append(cmds, c.screen.stepWithoutPaging())
		if c.run != r || r.Time.Cursor() == before {
			break
		}
	}
	return prompt.Result{Cmd: tea.Batch(cmds...), KeepsStatus: true}
}

// describeStatus pauses the cluster, and reports its status line in words.
func (c *commands) describeStatus() prompt.Result {
	c.Pause()
	at := c.run.Time.Cursor()
	view := &network.View{At: at}
	view.Covers = c.run.Withholds()
	return prompt.Result{Status: network.New(at.World).Describe(view)[0]}
}

// runScriptLine executes a typed line of the script language, such as "crash A1" or "back 3". It pauses the cluster if
// the line has a reply or rewinds the run. The user's first client request also switches the automatic clients off.
func (c *commands) runScriptLine(line string) prompt.Result {
	before := c.run.Time.Cursor()
	status, problem := c.run.Execute(line)

	if problem == "" {
		// A cluster that kept running would replace the reply, or undo the rewind, before the user has seen it.
		hasRewound := c.run.Time.Cursor().Step < before.Step
		if status != "" || hasRewound {
			c.Pause()
		}
		if request, ok := parseClientRequest(line, before); ok {
			status = recordUserRequest(c.run, request, status)
		}
	}

	// An "expect" line that turns out false is still valid input, so Execute does not count it as a problem. But it
	// must stop a pasted batch of lines, because the later lines assume that it holds.
	return prompt.Result{Status: status, Problem: problem, EndsBatch: debugger.FailsExpectation(line, before)}
}

// parseClientRequest parses a line such as "call P1 propose pear", and reports whether it is a client request. The
// state at the given point supplies the nodes' names.
func parseClientRequest(line string, at *timeline.Point) (request engine.Choice, ok bool) {
	typed, err := engine.ParseChoice(line)
	if err != nil || typed.Verb != engine.CallOp {
		return engine.Choice{}, false
	}
	return at.State().Spell(typed), true // Spell replaces display names by node IDs
}

// promptMark asks for a name for the current point.
func (c *commands) promptMark() tea.Cmd {
	return c.host.OpenPrompt(prompt.Prompt{Label: "mark ", Hint: hintMark, Submit: func(name string) prompt.Result { return c.runCommand("mark " + name) }})
}

// promptFind asks for text to search for, and goes to the next step that contains it. The cursor stays where it is
// if the current step matches.
func (c *commands) promptFind() tea.Cmd {
	c.Pause()
	return c.host.OpenPrompt(prompt.Prompt{Label: "/", Hint: hintFind, Submit: func(text string) prompt.Result {
		if text == "" {
			return prompt.Result{}
		}

		c.run.Found = text // the query, for this search and its repetitions
		if showsQuery(c.run.Session, c.run.Time.Cursor()) {
			return prompt.Result{}
		}
		c.findMatch(1)
		return prompt.Result{Status: c.host.Status()}
	}})
}

func (c *commands) findPrevious() tea.Cmd {
	if c.run.Found == "" {
		return c.promptFind()
	}
	return c.findMatch(-1)
}

// requestOrFindNext asks for a client request. During a text search the same key goes to the next match.
func (c *commands) requestOrFindNext() tea.Cmd {
	if c.run.Found != "" {
		return c.findMatch(1)
	}
	return c.screen.perform(c.screen.interventionSituation().Request())
}
