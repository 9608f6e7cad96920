package form

import (
	"fmt"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/freeplay/playbook"
)

// This file changes the numbers that depend on the field that the user has changed. A number that the user has chosen
// changes only if it would otherwise be invalid. The form reports every such change.

// updateDependents adapts the other numbers to the focused field, which has just changed by the given amount.
func (f *Form) updateDependents(by int) {
	changed := &f.fields[f.focus]
	switch {
	case changed.number != nil:
		f.reportChanges("%s, to keep the cluster valid.", func() { f.keepQuorumsPossible(by) })
		f.reportChanges("%s, to stay a majority.", f.resizeQuorums)
	case changed.named != nil && changed.value == 1:
		f.reportChanges("%s, so that "+changed.label+" has an effect.", func() { f.raiseNumbers(changed.named) })
	}
}

// reportChanges calls change, and adds a sentence to the notice if any field has changed. format has a verb for the
// new values.
func (f *Form) reportChanges(format string, change func()) {
	before := slices.Clone(f.fields)
	change()

	var values []string
	for i, field := range f.fields {
		if field.value != before[i].value {
			name, _, _ := strings.Cut(field.label, ":")
			values = append(values, name+" = "+field.text())
		}
	}
	if values != nil {
		f.notice = strings.TrimSpace(f.notice + " " + fmt.Sprintf(format, "Now "+prose.List(values)))
	}
}

// keepQuorumsPossible keeps R and W at most the number of replicas, and that at most the size of the cluster, which is
// the first field. After an increase it raises the upper limits, and after a decrease it lowers the numbers below.
func (f *Form) keepQuorumsPossible(by int) {
	n, size := f.findNumber("n"), &f.fields[0]
	if n == nil {
		return
	}
	centres := max(1, f.book.Majorities.CountReplicas(f.sys)/n.initial) // each has N replicas

	var quorums []*field
	for _, name := range []string{"r", "w"} {
		if q := f.findNumber(name); q != nil && !f.followsN(q) {
			quorums = append(quorums, q)
		}
	}

	if by > 0 {
		for _, q := range quorums {
			n.value = max(n.value, (q.value+centres-1)/centres)
		}
		size.value = max(size.value, min(size.number.Max, n.value*centres))
		return
	}
	n.value = min(n.value, max(1, size.value/centres))
	for _, q := range quorums {
		q.value = min(q.value, n.value*centres)
	}
}

// followsN reports whether a field is a quorum that stays a majority.
func (f *Form) followsN(field *field) bool {
	return field.number != nil && !field.isChosen && f.quorums.Follows(field.number.Name)
}

// resizeQuorums shows the quorums that follow N as the cluster will have them.
func (f *Form) resizeQuorums() {
	sys, err := f.changedSystem()
	if err != nil {
		return
	}
	for i := range f.fields {
		if field := &f.fields[i]; f.followsN(field) {
			field.value = sys.Config().Int(field.number.Name)
		}
	}
}

// raiseNumbers raises the numbers without which a switch would have no effect, unless they were chosen, in this form
// or before.
func (f *Form) raiseNumbers(s *playbook.Switch) {
	sys, err := f.changedSystem()
	if err != nil {
		return
	}
	for i := range f.fields {
		if field := &f.fields[i]; field.number != nil && !field.isChosen && !f.sys.Config().Given(field.number.Name) {
			field.value = max(field.value, min(field.number.Max, s.Least(field.number.Name, sys)))
		}
	}
}
