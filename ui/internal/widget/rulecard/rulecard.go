// Package rulecard is the overlay that explains the rule behind the current step and lists the
// protocol's rules that can be switched off, the most relevant first.
package rulecard

import (
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/playback/explain"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/overlay"
	"synod/ui/pane"
	"synod/ui/run"
	"synod/ui/show"
)

const (
	switchesHeading = "rules · enter: switch off or on and replay the same steps · e: change more"
	msgNoSwitches   = "This protocol has no rule that can be switched off."
)

// Host is what the card needs from the run screen.
type Host interface {
	// ToggleRule replays the run with a rule switched the other way.
	ToggleRule(id string) tea.Cmd
	// PromptChange asks for any other change of the configuration.
	PromptChange() tea.Cmd
}

// card is the overlay.
type card struct {
	host     Host
	session  *run.Session
	text     []widget.Paragraph // about the step
	switches []ruleSwitch
	selected int
}

// ruleSwitch is a rule that can be switched off.
type ruleSwitch struct {
	rule      *engine.Rule
	on        bool
	samePhase bool          // as the current step
	effect    run.Otherwise // the first step that would differ if it were toggled
}

// New returns the overlay that explains the step at the session's cursor, and lists the rules that can be switched
// off. shown is the key moment that the screen displays for that step, or zero. Before the first step, the overlay
// has the script's title instead of an explanation.
func New(host Host, s *run.Session, shown explain.Moment) overlay.Overlay {
	at := s.Time.Cursor()
	sys := at.World.System()
	protocol := sys.Protocol()
	c := &card{host: host, session: s}

	phase := ""
	if story := shown.Story(at); story.Step != nil {
		c.describeStep(&story)
		c.describeRules(protocol, &story)
		phase = story.Phase
	} else {
		c.addText(show.Clean(s.Script.Head.Title), canvas.Plain.Bold())
	}

	c.switches = listSwitches(s, phase)
	return c
}

// listSwitches returns the rules that can be switched off, with those that matter most to the step at the cursor
// first. stepPhases lists the protocol phases of that step, as in "Phase 1(b), Phase 2(a)", and may be empty.
func listSwitches(s *run.Session, stepPhases string) (switches []ruleSwitch) {
	at := s.Time.Cursor()
	config := at.World.System().Config()
	rules := at.World.System().Protocol().Rules

	for i := range rules {
		rule := &rules[i]
		if !rule.Switch {
			continue
		}

		effectOfFlipping := s.Flip(rule.ID, at) // replays a copy of the run; the session's rules stay as they are
		switches = append(switches, ruleSwitch{
			rule:      rule,
			on:        config.On(rule.ID),
			samePhase: rule.Phase != "" && strings.Contains(stepPhases, rule.Phase),
			effect:    effectOfFlipping,
		})
	}

	slices.SortStableFunc(switches, func(a, b ruleSwitch) int { return a.sortRank(at.Step) - b.sortRank(at.Step) })
	return switches
}

// sortRank orders switches: those that change the current step, those that are off, those of the
// same phase, those that change an earlier step, and the rest.
func (s *ruleSwitch) sortRank(step int) int {
	switch {
	case s.effect.At == step && step > 0:
		return 0
	case !s.on:
		return 1
	case s.samePhase:
		return 2
	case s.effect.At > 0:
		return 3
	}
	return 4
}

// describeRelevance returns the note at the end of the switch's row.
func (s *ruleSwitch) describeRelevance(step int) string {
	switch {
	case s.effect.At == 0 && s.samePhase:
		return "same phase"
	case s.effect.At == 0:
		return ""
	case s.effect.At == step:
		return "changes this step"
	}
	return "changes step " + strconv.Itoa(s.effect.At)
}

func (c *card) addText(text string, style canvas.Style) {
	if text != "" {
		c.text = append(c.text, widget.Paragraph{Text: text, Style: style})
	}
}

// describeStep adds the step's headline, reason and details to the card, and then the outcomes that the caption
// does not mention.
func (c *card) describeStep(story *explain.Story) {
	if c.session.Withholds() { // the outcome is the answer to an open question
		c.addText(story.Did, canvas.Plain.Bold())
		c.addText(story.Why, canvas.Plain)
		return
	}

	c.addText(story.Headline, canvas.Plain.Bold())
	c.addText(story.Reason, canvas.Plain)
	c.addText(story.Details, canvas.Plain)
	for _, e := range story.Events {
		if !e.IsAside && !strings.Contains(story.Caption(), e.Text) {
			c.addText(strings.TrimSpace(e.Mark+" "+e.Text), canvas.Plain.Bold())
		}
	}
}

// describeRules adds the rules that the step applied, and their source.
func (c *card) describeRules(p *engine.Protocol, story *explain.Story) {
	var names []string
	for _, why := range story.Step.Whys {
		if r := p.Rule(why.Rule); r != nil && !slices.Contains(names, r.Name) && r.Name != "" {
			names = append(names, r.Name)
		}
	}
	if len(names) > 0 {
		c.addText("Rule: "+strings.Join(names, "; ")+".", canvas.Select.Bold())
	}
	c.addText(story.Cite(), canvas.Plain)
}

func (c *card) HandleKey(h overlay.Host, msg tea.KeyPressMsg) tea.Cmd {
	switch key := msg.String(); {
	case overlay.ScrollStep(key) != 0:
		c.Scroll(overlay.ScrollStep(key))
		return nil
	case key == "enter" || key == "x":
		return c.toggleSelected(h)
	case key == "e":
		h.CloseOverlay()
		return c.host.PromptChange()
	}
	return h.CloseOverlay()
}

// Click selects a switch, or toggles it if it is already selected. Elsewhere it closes the card.
func (c *card) Click(h overlay.Host, target canvas.Target) tea.Cmd {
	row, ok := target.(overlay.RowTarget)
	switch {
	case !ok:
		return h.CloseOverlay()
	case c.selected == int(row):
		return c.toggleSelected(h)
	}
	c.selected = int(row)
	return nil
}

func (c *card) Scroll(by int) { c.selected = max(0, min(len(c.switches)-1, c.selected+by)) }

func (c *card) toggleSelected(h overlay.Host) tea.Cmd {
	h.CloseOverlay()
	if len(c.switches) == 0 {
		return nil
	}
	return c.host.ToggleRule(c.switches[c.selected].rule.ID)
}

// Draw truncates the text about the step where necessary to leave room for a few switches.
func (c *card) Draw(_ overlay.Host, window *canvas.Canvas) {
	const minSwitches = 3
	w, h := window.Size()
	w = min(w, 100)
	text, details := widget.WrapParagraphs(c.text, w-4), widget.WrapParagraphs(c.describeSelected(), w-4)
	if free := h - 3 - len(details) - min(minSwitches, len(c.switches)); len(text) > max(1, free) {
		n := max(0, free-1)
		text = append(text[:n:n], widget.Paragraph{Text: "… more lines: " + strconv.Itoa(len(text)-n), Style: canvas.Muted})
	}
	rows := max(1, min(len(c.switches), h-len(text)-len(details)-3))
	inside, _ := widget.CenterBox(window, "the rule, its source, its switch · any other key closes", w, len(text)+rows+len(details)+3)
	y := widget.DrawLines(inside, 0, text)
	inside.Text(1, y, switchesHeading, canvas.Plain.Bold().Underline())
	c.drawSwitches(inside.In(canvas.Rect{X: 1, Y: y + 1, W: w - 4, H: rows}))
	widget.DrawLines(inside, y+1+rows, details)
}

// describeSelected returns what switching the selected rule does, in general and in this run.
func (c *card) describeSelected() []widget.Paragraph {
	if len(c.switches) == 0 {
		return []widget.Paragraph{{Text: msgNoSwitches, Style: canvas.Plain}}
	}
	s := &c.switches[c.selected]
	text := []widget.Paragraph{{Text: widget.AsSentence(s.rule.Name) + " With it off: " + s.rule.Off, Style: canvas.Plain}}
	if s.effect.Step != nil && s.effect.At > 0 {
		text = append(text, widget.Paragraph{Text: "Switched, step " + strconv.Itoa(s.effect.At) + " would be: " + show.Step(s.effect.Step).Did, Style: canvas.Plain})
	}
	return append(text, widget.Paragraph{Text: s.rule.Source, Style: canvas.Frame})
}

// drawSwitches lists the switches around the selected one.
func (c *card) drawSwitches(list *canvas.Canvas) {
	w, h := list.Size()
	first := pane.First(c.selected, h, len(c.switches))
	for y := 0; y < h && first+y < len(c.switches); y++ {
		s, style := &c.switches[first+y], canvas.Plain
		row := list.Aim(overlay.RowTarget(first + y))
		row.Blank(canvas.Rect{Y: y, W: w, H: 1}) // so that the whole row can be clicked
		if first+y == c.selected {
			style = canvas.Select.Bold()
			row.Text(0, y, ">", style)
		}
		if s.on {
			row.Text(2, y, "on ", style)
		} else {
			row.Text(2, y, "OFF", canvas.Danger.Bold())
		}
		note := s.describeRelevance(c.session.Time.Cursor().Step)
		if y == h-1 && first+h < len(c.switches) {
			note = "… " + strconv.Itoa(len(c.switches)-first-h) + " more"
		}
		end := w - canvas.Width(note)
		row.TextMax(6, y, end-7, s.rule.ID+" · "+s.rule.Name, style)
		row.Text(end, y, note, canvas.Good.Bold())
	}
}
