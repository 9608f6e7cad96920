package form

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/widget"
)

// field is an integer parameter, a named switch, a slowdown or a rule. The value of all but the first
// is 0 or 1.
type field struct {
	label, help    string
	value, initial int
	isChosen       bool // the user has set it in this form

	number *engine.Param
	named  *playbook.Switch
	slow   *playbook.Slowdown
	rule   string
}

// quorumParams are the numbers that the form has besides the sizes.
var quorumParams = []string{"n", "r", "w"}

// listFields returns the sizes, N, R and W, the named switches, and the classic rules.
func listFields(sys *engine.System, network *sim.Settings, book *playbook.Playbook) (fields []field) {
	protocol, config := sys.Protocol(), sys.Config()
	add := func(f field, isOn bool) {
		if isOn {
			f.value = 1
		}
		f.initial = f.value
		fields = append(fields, f)
	}
	for i := range protocol.Params {
		p := &protocol.Params[i]
		switch {
		case p.Kind != engine.Int:
		case slices.Contains(quorumParams, p.Name):
			name := strings.ToUpper(p.Name) + ": "
			meaning, _, _ := strings.Cut(strings.TrimPrefix(p.Help, name), "; by default") // that default is a file's
			add(field{label: name + meaning, value: config.Int(p.Name), number: p}, false)
		case fields == nil || countsRole(protocol, p.Name):
			add(field{label: p.Name, help: widget.AsSentence(p.Help), value: config.Int(p.Name), number: p}, false)
		}
	}
	for i := range book.Switches {
		s := &book.Switches[i]
		add(field{label: s.Name, help: s.Help, named: s}, config.Word(s.Param) == s.On)
	}
	if book.Slow != nil && network != nil {
		add(field{label: book.Slow.Name, help: book.Slow.Help, slow: book.Slow}, network.Slow != nil)
	}
	for _, id := range book.Rules {
		rule := protocol.Rule(id)
		add(field{label: "rule: " + rule.Name, help: "Without it: " + rule.Off, rule: id}, config.On(id))
	}
	return fields
}

// countsRole reports whether a parameter is the number of nodes of a role.
func countsRole(p *engine.Protocol, param string) bool {
	return slices.ContainsFunc(p.Roles, func(r engine.Role) bool { return strings.EqualFold(r.Plural, param) })
}

// text returns the value as the form shows it.
func (f *field) text() string {
	if f.number != nil {
		return strconv.Itoa(f.value)
	}
	return [...]string{"off", "on"}[f.value]
}

// formatOverride returns the value as a word that script.Changed reads.
func (f *field) formatOverride() string {
	switch {
	case f.number != nil:
		return f.number.Name + "=" + f.text()
	case f.named != nil:
		return f.named.Param + "=" + [...]string{f.named.Off, f.named.On}[f.value]
	}
	return [...]string{"-", "+"}[f.value] + f.rule
}

// formatOverrides returns the fields that the user has changed. It leaves out the quorums that follow N.
func (f *Form) formatOverrides() string {
	var words []string
	for _, field := range f.fields {
		if field.value != field.initial && field.slow == nil && !f.followsN(&field) {
			words = append(words, field.formatOverride())
		}
	}

	// A number that the form shows unchanged must not follow another one after all.
	for _, field := range f.fields {
		if field.number == nil || field.value != field.initial || f.followsN(&field) || len(words) == 0 {
			continue
		}
		hasFollowed := !f.sys.Config().Given(field.number.Name) && strconv.Itoa(field.initial) != field.number.Default
		if hasFollowed || f.quorums.Follows(field.number.Name) {
			words = append(words, field.formatOverride())
		}
	}
	return strings.Join(words, " ")
}

// selectedSlowdown returns the slowdown that is switched on, or nil.
func (f *Form) selectedSlowdown() *playbook.Slowdown {
	for _, field := range f.fields {
		if field.slow != nil && field.value == 1 {
			return field.slow
		}
	}
	return nil
}

// adjustField steps the focused number up or down, or toggles the focused switch.
func (f *Form) adjustField(by int) {
	if by == 0 || f.focus >= len(f.fields) {
		return
	}
	changed := &f.fields[f.focus]
	if changed.number == nil {
		changed.value = 1 - changed.value
	} else {
		changed.value = max(changed.number.Min, min(changed.number.Max, changed.value+by))
	}

	changed.isChosen, f.notice = true, ""
	f.updateDependents(by)
	f.updateConsequence()
}

// Fill sets the fields that some overrides name, such as "r=1 w=1", and focuses the last. It reports whether the form
// has a field for each of them.
func (f *Form) Fill(overrides string) bool {
	for override := range strings.FieldsSeq(overrides) {
		row, value := f.findField(override)
		if row < 0 {
			return false
		}
		f.focus, f.fields[row].isChosen = row, true
		f.adjustField(value - f.fields[row].value)
	}
	return true
}

// findField returns the row and the value for which a field yields an override. The row is -1 if there is none.
func (f *Form) findField(override string) (row, value int) {
	for row, field := range f.fields {
		low, high := 0, 1
		if field.number != nil {
			low, high = field.number.Min, field.number.Max
		}

		for field.value = low; field.value <= high && field.slow == nil; field.value++ {
			if strings.EqualFold(field.formatOverride(), override) {
				return row, field.value
			}
		}
	}
	return -1, 0
}

// typeDigit sets the focused number. A digit continues the one before if the range has room for both.
func (f *Form) typeDigit(digit int) {
	if f.focus >= len(f.fields) || f.fields[f.focus].number == nil {
		return
	}
	field := &f.fields[f.focus]
	if f.typed == 0 {
		f.untyped = slices.Clone(f.fields)
	}
	copy(f.fields, f.untyped) // the 1 of 12 must not leave the quorums at 1
	f.typed, f.notice = 10*f.typed+digit, ""
	f.updateConsequence()
	if f.typed < field.number.Min || f.typed > field.number.Max {
		f.consequence = playbook.Consequence{
			Say:  fmt.Sprintf("%s cannot be %d; expected %d to %d.", field.number.Name, f.typed, field.number.Min, field.number.Max),
			Warn: true,
		}
		f.typed = 0
		return
	}
	field.isChosen = true
	f.adjustField(f.typed - field.value)
	if 10*f.typed > field.number.Max {
		f.typed = 0
	}
}

func (f *Form) findNumber(name string) *field {
	i := slices.IndexFunc(f.fields, func(f field) bool { return f.number != nil && f.number.Name == name })
	if i < 0 {
		return nil
	}
	return &f.fields[i]
}

// changedSystem returns the system that the current values describe.
func (f *Form) changedSystem() (*engine.System, error) {
	config, err := f.quorums.Change(f.formatOverrides())
	if err != nil {
		return nil, err
	}
	w, err := engine.New(f.sys.Protocol(), config)
	if err != nil {
		return nil, err
	}
	return w.System(), nil
}

func (f *Form) updateConsequence() {
	sys, err := f.changedSystem()
	if err != nil {
		f.consequence = playbook.Consequence{Say: narrate.Clean(err.Error()), Warn: true}
		return
	}
	f.consequence, _ = f.book.Consequence(sys)
}
