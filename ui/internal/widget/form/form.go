// Package form is the setup form of a cluster: its sizes, N, R and W with their consequence, and the
// named switches of its playbook. The start screen and the run screen both open it.
package form

import (
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/internal/widget/prompt"
)

// Form is an overlay with one row for each field, then one for each action, and one for "more".
type Form struct {
	host    Host
	sys     *engine.System // as it was when the form opened
	book    *playbook.Playbook
	quorums playbook.Quorums
	fields  []field
	actions []Action
	focus   int     // counts all rows
	typed   int     // the number whose digits have just been typed, or 0
	untyped []field // the fields before its first digit

	consequence playbook.Consequence // of the current values, or what is wrong with them
	notice      string               // says which other fields the last change has changed
}

// Host is what the form needs from the shell to switch to the prompt for raw settings, and back.
type Host interface {
	OpenOverlay(o overlay.Overlay) tea.Cmd
	CloseOverlay() tea.Cmd
	OpenPrompt(p prompt.Prompt) tea.Cmd
}

// Action is a way to apply the changes.
type Action struct {
	Label, Help string
	Apply       func(Changes) prompt.Result
}

// IdleAction returns the action that starts a cluster without automatic clients.
func IdleAction(start func(Changes) prompt.Result) Action {
	return Action{"idle cluster", "A new cluster without automatic clients: it waits for your own requests.", func(c Changes) prompt.Result {
		c.Idle = true
		return start(c)
	}}
}

// Changes is what the user has set.
type Changes struct {
	Overrides string             // of the configuration, such as "r=1 -read-index"; without the quorums that follow N
	Slow      *playbook.Slowdown // the one that is switched on, or nil
	Idle      bool               // a new cluster has no automatic clients
}

// target is the click target of a row, or of an arrow that changes its value.
type target struct{ row, by int }

var (
	_ overlay.Paster   = (*Form)(nil)
	_ overlay.Readable = (*Form)(nil)
)

// New returns the form for a system's configuration and, unless it is nil, for the network of a
// cluster that runs by itself. The actions must resize the same quorums. Enter on a field performs the first action.
func New(host Host, sys *engine.System, quorums playbook.Quorums, network *sim.Settings, actions ...Action) *Form {
	f := &Form{host: host, sys: sys, quorums: quorums, book: playbook.Of(sys.Protocol().Name), actions: actions}
	f.fields = listFields(sys, network, f.book)
	f.updateConsequence()
	return f
}

// HandleKey moves the focus, changes a value or performs an action. Digits set the focused number,
// and other text continues at the prompt for raw settings.
func (f *Form) HandleKey(h overlay.Host, msg tea.KeyPressMsg) tea.Cmd {
	if digit, err := strconv.Atoi(msg.Text); err == nil {
		f.typeDigit(digit)
		return nil
	}
	f.typed = 0
	if msg.Text != "" && msg.Text != " " {
		return f.promptRawSettings(msg.Text)
	}
	return f.press(h, msg.String())
}

func (f *Form) press(h overlay.Host, key string) tea.Cmd {
	switch key {
	case "left":
		f.adjustField(-1)
	case "right":
		f.adjustField(1)
	case "down", "tab":
		f.Scroll(1)
	case "up", "shift+tab":
		f.Scroll(-1)
	case "space":
		if f.focus >= len(f.fields) || f.fields[f.focus].number != nil {
			return f.promptRawSettings("")
		}
		f.adjustField(1)
	case "enter":
		return f.submit(h)
	case "esc":
		h.CloseOverlay()
	}
	return nil
}

// Scroll moves the focus, wrapping around.
func (f *Form) Scroll(by int) {
	rows := f.moreRow() + 1
	f.focus, f.typed, f.notice = ((f.focus+by)%rows+rows)%rows, 0, ""
}

func (f *Form) moreRow() int { return len(f.fields) + len(f.actions) }

// focusedAction returns the action that enter performs.
func (f *Form) focusedAction() Action {
	if f.focus == f.moreRow() {
		return moreAction
	}
	return f.actions[max(0, f.focus-len(f.fields))]
}

var moreAction = Action{Label: "more…", Help: "Type any other parameter or rule, such as network=fifo."}

// submit performs the focused action. If that rejects the changes, the form stays open and says why.
func (f *Form) submit(h overlay.Host) tea.Cmd {
	if f.focus == f.moreRow() {
		return f.promptRawSettings("")
	}
	result := f.focusedAction().Apply(Changes{Overrides: f.formatOverrides(), Slow: f.selectedSlowdown()})
	if result.Problem != "" {
		f.consequence = playbook.Consequence{Say: result.Problem, Warn: true}
		return nil
	}
	h.CloseOverlay()
	h.SetStatus(result.Status)
	return result.Cmd
}

// Click changes a field or performs an action. A click outside the form closes it, unless that would discard
// a changed parameter or rule.
func (f *Form) Click(h overlay.Host, clicked canvas.Target) tea.Cmd {
	switch t := clicked.(type) {
	case keymap.Button:
		return f.press(h, string(t))
	case target:
		if t.row < 0 {
			return nil
		}
		f.focus, f.typed, f.notice = t.row, 0, ""
		if t.row >= len(f.fields) {
			return f.submit(h)
		}
		f.adjustField(t.by)
		return nil
	}

	if f.formatOverrides() != "" {
		return nil
	}
	return h.CloseOverlay()
}

// Paste continues at the prompt for raw settings.
func (f *Form) Paste(text string) (overflow string) {
	f.promptRawSettings(text)
	return prompt.Overflow(text)
}

// promptRawSettings replaces the form by a prompt that holds its changes, followed by text. Cancelling the
// prompt brings the form back.
func (f *Form) promptRawSettings(text string) tea.Cmd {
	if changes := f.formatOverrides(); changes != "" {
		text = changes + " " + text
	}
	f.host.CloseOverlay()
	apply := func(line string) prompt.Result {
		return f.actions[0].Apply(Changes{Overrides: line, Slow: f.selectedSlowdown()})
	}

	p := Prompt(f.sys, text, apply)
	p.Hint = "esc: back to the form. " + p.Hint
	p.OnCancel = func() { f.host.OpenOverlay(f) }
	return f.host.OpenPrompt(p)
}

// Prompt returns the prompt that changes any parameter, rule or the network of a system.
func Prompt(sys *engine.System, value string, apply func(overrides string) prompt.Result) prompt.Prompt {
	return prompt.Prompt{
		Label: "change ", Value: value, Submit: apply,
		Hint:     "NAME=VALUE[,VALUE], -RULE to switch it off, +RULE on; now " + describeConfig(sys),
		Complete: func(line string) []string { return session.CompleteConfigChange(sys, line) },
	}
}

// describeConfig returns the parameters and the network as NAME=VALUE pairs.
func describeConfig(sys *engine.System) string {
	config := sys.Config()
	var pairs []string
	for _, p := range sys.Protocol().Params {
		pairs = append(pairs, p.Name+"="+strings.Join(config.Words(p.Name), ","))
	}
	return strings.Join(append(pairs, "network="+config.Network.String()), " ")
}

// ScreenReaderText returns the fields with their consequence, and the focused row.
func (f *Form) ScreenReaderText() (text []string, selected string) {
	text = []string{"Setup of " + narrate.Clean(f.sys.Protocol().Title) + "."}
	for _, field := range f.fields {
		text = append(text, field.label+" "+field.text()+".")
	}
	selected = f.focusedAction().Label
	if f.focus < len(f.fields) {
		selected = text[1+f.focus]
	}
	return append(text, f.consequence.Say), selected + " " + f.focusedHelp()
}

// focusedHelp returns the text below the rows.
func (f *Form) focusedHelp() string {
	if f.notice != "" {
		return f.notice
	}
	if f.focus < len(f.fields) {
		return f.fields[f.focus].help
	}
	return f.focusedAction().Help
}
