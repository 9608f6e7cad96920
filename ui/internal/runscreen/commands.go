package runscreen

import (
	"cmp"
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/prompt"
	"synod/ui/store"
)

// promptCommand opens the prompt for a line of the script language.
func (s *Screen) promptCommand() tea.Cmd {
	return s.host.OpenPrompt(prompt.Prompt{Label: ": ", Hint: hintCommand, Submit: s.runCommand, Complete: s.run.SayLines, Multiline: true})
}

// runCommand runs a line of the script language, or one of the words that users try at any prompt.
func (s *Screen) runCommand(line string) prompt.Result {
	if s.run == nil { // an earlier line of the same paste was "quit"
		return prompt.Result{}
	}
	switch strings.ToLower(line) {
	case "help":
		return prompt.Result{Cmd: s.host.RunGlobal("help")}
	case "quit", "exit":
		return prompt.Result{Cmd: s.leave()}
	}
	before := s.run.Time.Cursor()
	status, problem := s.run.Say(line)
	if problem == "" && (status != "" || s.run.Time.Cursor().Step < before.Step) { // there is something to look at
		s.Pause()
	}
	return prompt.Result{Status: status, Problem: problem}
}

// promptMark asks for a name for the current point.
func (s *Screen) promptMark() tea.Cmd {
	return s.host.OpenPrompt(prompt.Prompt{Label: "mark ", Hint: hintMark, Submit: func(name string) prompt.Result { return s.runCommand("mark " + name) }})
}

// promptSave asks for the file that a copy of the recording is written to.
func (s *Screen) promptSave() tea.Cmd {
	r := s.run
	suggestion := store.Free(strings.TrimSuffix(cmp.Or(r.Name, "run"), ".synod") + "-run.synod")
	return s.host.OpenPrompt(prompt.Prompt{Label: "save as ", Value: suggestion, Hint: r.Recorded(), Submit: func(file string) prompt.Result {
		if file == "" {
			return prompt.Result{Problem: "a file needs a name"}
		}
		whole, err := r.Snapshot()
		if err == nil {
			err = s.host.SaveFile(file, whole.Print())
		}
		if err != nil {
			return prompt.Reject(err)
		}
		if s.config.Browser {
			return prompt.Result{Status: file + " is in your downloads. Drop it on this page to continue the run."}
		}
		return prompt.Result{Status: "Saved. To watch it: synod replay " + file + " · {edit} trims and exports"}
	}})
}

// promptFind asks for text to find among the steps.
func (s *Screen) promptFind() tea.Cmd {
	s.Pause()
	return s.host.OpenPrompt(prompt.Prompt{Label: "/", Hint: hintFind, Submit: func(text string) prompt.Result {
		if text == "" {
			return prompt.Result{}
		}
		s.run.Found = text
		if s.run.Matches(s.run.Time.Cursor()) {
			return prompt.Result{}
		}
		s.findMatch(1)
		return prompt.Result{Status: s.host.Status()}
	}})
}

func (s *Screen) findPrevious() tea.Cmd {
	if s.run.Found == "" {
		return s.promptFind()
	}
	return s.findMatch(-1)
}

// findMatch is Session.Match, in the background if the match is far away.
func (s *Screen) findMatch(by int) tea.Cmd {
	const stride = 25
	r := s.run
	line, from, searched := r.Time.Line(), r.Time.Cursor().Step, 0
	return s.startTask(task{
		advance: func() (status string, done bool) {
			for range min(stride, len(line)-searched) {
				searched++
				p := line[(from+by*searched+len(line))%len(line)]
				if r.Matches(p) {
					r.Seek(p.Step)
					return "", true
				}
			}
			if searched == len(line) {
				return msgNoMatch, true
			}
			return "", false
		},
		progress: func() string { return fmt.Sprintf(msgWalking, "Searching", searched, len(line)) },
	})
}
