package form

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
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
			add(field{label: name + strings.TrimPrefix(p.Help, name), value: config.Int(p.Name), number: p}, false)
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

// formatOverrides returns the fields that the user has changed.
func (f *Form) formatOverrides() string {
	var words []string
	for _, field := range f.fields {
		if field.value != field.initial && field.slow == nil {
			words = append(words, field.formatOverride())
		}
	}

	// A number that has followed another one would follow it back, although the form shows it unchanged.
	for _, field := range f.fields {
		hasFollowed := field.number != nil && !f.sys.Config().Given(field.number.Name) && strconv.Itoa(field.initial) != field.number.Default
		if len(words) > 0 && hasFollowed && field.value == field.initial {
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
		f.keepQuorumsPossible(by)
	}
	if changed.named != nil && changed.value == 1 {
		f.raiseNumbers(changed.named)
	}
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
		f.focus = row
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
	f.typed = 10*f.typed + digit
	f.updateConsequence()
	if f.typed < field.number.Min || f.typed > field.number.Max {
		f.consequence = playbook.Consequence{
			Say:  fmt.Sprintf("%s cannot be %d; expected %d to %d.", field.number.Name, f.typed, field.number.Min, field.number.Max),
			Warn: true,
		}
		f.typed = 0
		return
	}
	f.adjustField(f.typed - field.value)
	if 10*f.typed > field.number.Max {
		f.typed = 0
	}
}

// keepQuorumsPossible keeps R and W at most N, and N at most the size of the cluster, which is the
// first field.
func (f *Form) keepQuorumsPossible(by int) {
	n := f.findNumber("n")
	for range 2 { // a change of R, W or the size may pass through N
		keepOrdered(f.findNumber("r"), n, by)
		keepOrdered(f.findNumber("w"), n, by)
		keepOrdered(n, &f.fields[0], by)
	}
}

// keepOrdered makes the number low at most the number high. After an increase it raises high, and
// after a decrease it lowers low.
func keepOrdered(low, high *field, by int) {
	switch {
	case low == nil || high == nil || low.value <= high.value:
	case by > 0:
		high.value = low.value
	default:
		low.value = high.value
	}
}

// raiseNumbers raises the numbers without which a switch would have no effect.
func (f *Form) raiseNumbers(s *playbook.Switch) {
	sys, err := f.changedSystem()
	if err != nil {
		return
	}
	for i := range f.fields {
		if field := &f.fields[i]; field.number != nil {
			field.value = max(field.value, min(field.number.Max, s.Least(field.number.Name, sys)))
		}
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
	config, err := script.Changed(f.sys, f.formatOverrides())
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
