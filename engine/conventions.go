package engine

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// A protocol may leave some fields for display unset, and word its texts by a convention instead. This file is the only
// one that reads such texts. The manual lists them under "Conventions on wording".

// withCounts returns the fields with Field.Count set for each text such as "1 of 2".
func withCounts(fields []Field) []Field {
	for i, f := range fields {
		have, need, isCount := strings.Cut(f.Text, " of ")
		if !isCount || f.Count != (Count{}) {
			continue
		}
		h, haveErr := strconv.Atoi(have)
		n, needErr := strconv.Atoi(need)
		if haveErr == nil && needErr == nil {
			fields = slices.Clone(fields) // the node may keep the original
			fields[i].Count = Count{h, n}
		}
	}
	return fields
}

// Chip returns the chip that the message's body declares, and whether it is a [ChipBody].
func (m *Message) Chip() (Chip, bool) {
	body, ok := m.Body.(ChipBody)
	if !ok {
		return Chip{}, false
	}
	chip := body.Chip()
	if chip.VoteBallot != "" || chip.Denied || chip.PayloadTint.Round == 0 {
		return chip, true
	}

	round := strconv.Itoa(chip.PayloadTint.Round) + "."
	for _, payload := range slices.Backward(chip.Payload) {
		words := strings.Split(payload, " ")
		for _, word := range []string{words[0], words[len(words)-1]} {
			if strings.HasPrefix(word, round) {
				chip.VoteBallot = word
				return chip, true
			}
		}
	}
	return chip, true
}

// IsHint returns Cell.Hint or its default.
func (c *Cell) IsHint() bool { return c.Hint || strings.HasPrefix(c.Text, "for ") }

// IsTimeout returns TimerSpec.Timeout, or its default, for the timer that c fires.
func (sys *System) IsTimeout(c Choice) bool {
	role := sys.Role(c.From)
	return c.Kind == "timeout" || (role != nil && role.Timer(c.Kind).Timeout)
}

// IsNoValue reports whether a value is Protocol.NoValue or its default.
func (p *Protocol) IsNoValue(value string) bool { return value == cmp.Or(p.NoValue, "nothing") }

// PredicateTemplate returns FactKind.Predicate or its default, which may be "".
func (k *FactKind) PredicateTemplate() string {
	opening, _, hasColon := strings.Cut(k.Says, ": ")
	isPassive := hasColon && k.Done != "" && !strings.Contains(opening, "{node}")
	if k.Predicate == "" && isPassive {
		return opening
	}
	return k.Predicate
}

// withPlace returns v with Verdict.Place set if its reason begins like "in slot 1,".
func (v Verdict) withPlace() Verdict {
	if v.Place == "" && (strings.HasPrefix(v.Why, "at ") || strings.HasPrefix(v.Why, "in ")) {
		v.Place, _, _ = strings.Cut(v.Why, ",")
	}
	return v
}

// Refusal returns what s.Refuse says about a call, as the reason and what the user can do about it. Both are "" if the
// node accepts the call.
func (s *CallSpec) Refusal(n Node, args []string) (reason, remedy string) {
	if s.Refuse != nil {
		reason, remedy, _ = strings.Cut(s.Refuse(n, args), "; ")
	}
	return reason, remedy
}

// SingularName returns Param.Singular or its default.
func (p *Param) SingularName() string { return cmp.Or(p.Singular, strings.TrimSuffix(p.Name, "s")) }
