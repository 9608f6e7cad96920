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
