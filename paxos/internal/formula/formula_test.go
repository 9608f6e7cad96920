package formula

import (
	"strings"
	"testing"
)

const colour Kind = "a colour"

func constant(name string, kind Kind, value int) Variable[int] {
	return Variable[int]{name, kind, func(int) int { return value }}
}

// testScope has the environment itself as n.
var testScope = Scope[int]{
	Variables: []Variable[int]{
		{"n", Number, func(n int) int { return n }},
		constant("term", Term, 3), constant("msg.term", Term, 5), constant("msg.ok", Bool, 1), constant("$x", Number, 2),
		constant("none", Set, 0), constant("self", Set, 0b001), constant("voters", Set, 0b011), constant("acks", Set, 0b110),
		constant("red", colour, 1), constant("paint", colour, 1),
	},
	Functions: []Function[int]{{"termAt", Term, func(_, index int) int { return 10 * index }}},
}

func TestFormulasEvaluate(t *testing.T) {
	for _, c := range []struct {
		text  string
		kind  Kind
		want  int
		mixes bool
	}{
		{"n / 2 + n % 4 * $x - -1", Number, 10, false},
		{"min(n, 3) + max(n, 3)", Number, 10, false},
		{"msg.ok and not (n < 7) and n <= 7 && n >= 7", Bool, 1, false},
		{"n > 7 or n != 7 || !msg.ok or false", Bool, 0, false},
		{"paint == red ? 1 : 2", Number, 1, false},
		{"if n == 0 { self } else { none }", Set, 0, false},
		{"voters + acks - self", Set, 0b110, false},
		{"len(intersect(voters, acks))", Number, 1, false},
		{"self in voters and self not in acks and none not in voters and acks not in voters", Bool, 1, false},
		{"max(term, msg.term)", Term, 5, false},
		{"term > 0 and 0 < term and termAt(n) != term", Bool, 1, false},
		{"msg.ok ? 0 : term", Term, 0, false},
		{"term - 1", Term, 2, true},
		{"term + 1", Term, 4, true},
		{"term == 3", Bool, 1, true},
		{"n > term", Bool, 1, true},
		{"termAt(term)", Term, 30, true},
		{"n", Term, 7, true},
		{"term", Number, 3, true},
	} {
		f, err := Compile(c.text, c.kind, testScope)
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
		if _, err := Compile(c[0], Number, testScope); err == nil || !strings.HasPrefix(err.Error(), c[1]) {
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
		if formula, err := Compile(text, Number, testScope); err == nil {
			formula.Eval(n)
		} else if !strings.Contains(text, "\n") && strings.Contains(err.Error(), "\n") {
			t.Errorf("got an error of several lines: %v", err)
		}
	})
}
