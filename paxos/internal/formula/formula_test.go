package formula_test

import (
	"strings"
	"testing"

	"synod/paxos/internal/formula"
)

const colour formula.Kind = "a colour"

func constant(name string, kind formula.Kind, value int) formula.Variable[int] {
	return formula.Variable[int]{name, kind, func(int) int { return value }}
}

// testScope has the environment itself as n.
var testScope = formula.Scope[int]{
	Variables: []formula.Variable[int]{
		{"n", formula.Number, func(n int) int { return n }},
		constant("term", formula.Term, 3), constant("msg.term", formula.Term, 5), constant("msg.ok", formula.Bool, 1), constant("$x", formula.Number, 2),
		constant("none", formula.Set, 0), constant("self", formula.Set, 0b001), constant("voters", formula.Set, 0b011), constant("acks", formula.Set, 0b110),
		constant("red", colour, 1), constant("paint", colour, 1),
	},
	Functions: []formula.Function[int]{{"termAt", formula.Term, func(_, index int) int { return 10 * index }}},
}

func TestFormulasEvaluate(t *testing.T) {
	for _, c := range []struct {
		text  string
		kind  formula.Kind
		want  int
		mixes bool
	}{
		{"n / 2 + n % 4 * $x - -1", formula.Number, 10, false},
		{"min(n, 3) + max(n, 3)", formula.Number, 10, false},
		{"msg.ok and not (n < 7) and n <= 7 && n >= 7", formula.Bool, 1, false},
		{"n > 7 or n != 7 || !msg.ok or false", formula.Bool, 0, false},
		{"paint == red ? 1 : 2", formula.Number, 1, false},
		{"if n == 0 { self } else { none }", formula.Set, 0, false},
		{"voters + acks - self", formula.Set, 0b110, false},
		{"len(intersect(voters, acks))", formula.Number, 1, false},
		{"self in voters and self not in acks and none not in voters and acks not in voters", formula.Bool, 1, false},
		{"max(term, msg.term)", formula.Term, 5, false},
		{"term > 0 and 0 < term and termAt(n) != term", formula.Bool, 1, false},
		{"msg.ok ? 0 : term", formula.Term, 0, false},
		{"term - 1", formula.Term, 2, true},
		{"term + 1", formula.Term, 4, true},
		{"term == 3", formula.Bool, 1, true},
		{"n > term", formula.Bool, 1, true},
		{"termAt(term)", formula.Term, 30, true},
		{"n", formula.Term, 7, true},
		{"term", formula.Number, 3, true},
	} {
		f, err := formula.Compile(c.text, c.kind, testScope)
		if err != nil {
			t.Errorf("%s: %v", c.text, err)
		} else if got := f.Eval(7); got != c.want || f.MixesTerms != c.mixes {
			t.Errorf("%s = %d, mixing terms: %v; want %d, %v", c.text, got, f.MixesTerms, c.want, c.mixes)
		}
	}
}

var mistakes = [][2]string{
	{"msg.ok", "the expression is a condition; expected a number"},
	{"trem", "'trem' has no value here; expected 'term'?"},
	{"msg.index", "'msg.index' has no value here; expected one of msg.term, msg.ok"},
	{"n + self", "the right operand of '+' is a set of servers; expected a number"},
	{"paint < red ? 1 : 0", "the left operand of '<' is a colour; expected a number"},
	{"n ? 1 : 0", "what precedes '?' is a number; expected a condition"},
	{"msg.ok ? 1 : none", "what follows ':' is a set of servers; expected a number"},
	{"1 / n", "the right operand of '/' may be 0; expected a positive number"},
	{"n % 0", "the right operand of '%' may be 0"},
	{"min(n)", "the number of arguments of min is 1; expected 2"},
	{"termat(n)", "there is no function 'termat'; expected 'termAt'?"},
	{"n = 1", "'=' is not a comparison; expected =="},
	{"n +", "the expression ends too early"},
	{"n n", "unexpected 'n'"},
	{"n // 2", "'//' and '/*' are not supported here; expected / to divide"},
	{"nil", "'nil' is not supported here; expected none"},
	{"n ** 2", "'**' is not supported here"},
	{`"S1"`, `'"S1"' is not supported here`},
	{"10000", "10000 is too large; expected at most 9999"},
	{strings.Repeat("n + ", 200) + "n", "the expression is too complex"},
}

func TestMistakesAreExplained(t *testing.T) {
	for _, c := range mistakes {
		if _, err := formula.Compile(c[0], formula.Number, testScope); err == nil || !strings.HasPrefix(err.Error(), c[1]) {
			t.Errorf("%.40s: got %v, want %s", c[0], err, c[1])
		}
	}
}

// A text either gives an error of one line, or a formula that does not panic.
func FuzzCompile(f *testing.F) {
	for _, c := range mistakes {
		f.Add(c[0], 0)
	}
	f.Add("self in acks ? termAt(n / 2) : max(term, 1)", -1)
	f.Fuzz(func(t *testing.T, text string, n int) {
		if formula, err := formula.Compile(text, formula.Number, testScope); err == nil {
			formula.Eval(n)
		} else if !strings.Contains(text, "\n") && strings.Contains(err.Error(), "\n") {
			t.Errorf("got an error of several lines: %v", err)
		}
	})
}
