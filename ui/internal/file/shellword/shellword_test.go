package shellword

import "testing"

func TestWordIsQuotedForItsSystem(t *testing.T) {
	for _, c := range []struct{ system, word, want string }{
		{"linux", "course/Week #3/a.txt", `"course/Week #3/a.txt"`},
		{"linux", `a\b's`, `'a\b'\''s'`},
		{"windows", "a.txt", "a.txt"},
		{"windows", `D:\Ann's\Week #3\a.txt`, `"D:\Ann's\Week #3\a.txt"`},
		{"windows", `C:\Week 3\`, `"C:\Week 3\\"`},
		{"windows", `chosen() == "fig"`, `"chosen() == \"fig\""`},
	} {
		if got := quoteFor(c.system, c.word); got != c.want {
			t.Errorf("%s: got %s, want %s", c.system, got, c.want)
		}
	}
}

func TestExpressionHasItsStringsInSingleQuotes(t *testing.T) {
	for expression, want := range map[string]string{
		`chosen() == "fig" && up("A1")`: `chosen() == 'fig' && up('A1')`,
		`learnt() in ["", 'a "b" c']`:   `learnt() in ['', 'a "b" c']`,
		`chosen() != "it's" + "\""`:     `chosen() != "it's" + "\""`,
	} {
		if got := QuoteExpression(expression); got != Quote(want) {
			t.Errorf("got %s, want %s", got, Quote(want))
		}
	}
}
