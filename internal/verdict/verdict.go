// Package verdict has what the solvers' answers share: a three-valued result, the reason for a no,
// and the wording of lists and counts.
package verdict

import (
	"fmt"
	"strings"
)

// Verdict is the answer to a yes-or-no question. The zero value is Undecided.
type Verdict uint8

// The verdicts.
const (
	Undecided Verdict = iota
	Yes
	No
)

// Of returns Yes for true and No for false.
func Of(b bool) Verdict {
	if b {
		return Yes
	}
	return No
}

func (v Verdict) String() string { return [...]string{"Not decided", "Yes", "No"}[v] }

// MarshalJSON encodes the verdict as true, false or null.
func (v Verdict) MarshalJSON() ([]byte, error) {
	return []byte([...]string{"null", "true", "false"}[v]), nil
}

// Violation is the reason why a state cannot occur.
type Violation struct {
	Rule   string `json:"rule"`
	Reason string `json:"reason"`
}

// Violationf returns a violation of a rule with a formatted reason.
func Violationf(rule, format string, args ...any) *Violation {
	return &Violation{rule, fmt.Sprintf(format, args...)}
}

// List joins words as in "a, b and c".
func List(words []string) string {
	if n := len(words); n > 1 {
		return strings.Join(words[:n-1], ", ") + " and " + words[n-1]
	}
	return strings.Join(words, "")
}

// Pick returns the names with the given indexes.
func Pick(names []string, indexes []int) []string {
	picked := make([]string, len(indexes))
	for i, index := range indexes {
		picked[i] = names[index]
	}
	return picked
}
