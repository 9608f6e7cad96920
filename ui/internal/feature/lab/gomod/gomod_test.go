package gomod

import "testing"

const generated = `module mine

go 1.27.0

require (
	a.org/added v1.0.0
	a.org/newer v1.2.0
	a.org/older v1.10.0
)

require synod v0.0.0

replace synod => ./synod
`

func TestMergeModKeepsWhatTheUserRequires(t *testing.T) {
	const users = `module example.org/mine

go 1.25

toolchain go1.25.3

require (
	a.org/newer v1.3.0
	a.org/older v1.9.0
	a.org/own v0.1.0 // for the tests
	synod v0.0.0
)

replace synod => ../checkout
`
	const want = `module example.org/mine

go 1.27.0

require (
	a.org/added v1.0.0
	a.org/newer v1.3.0
	a.org/older v1.10.0
	a.org/own v0.1.0 // for the tests
	synod v0.0.0
)

replace synod => ../checkout
`
	if got, err := MergeMod("go.mod", users, generated); err != nil || got != want {
		t.Errorf("got the error %v and\n%s\nwant\n%s", err, got, want)
	}
	if got, err := MergeMod("go.mod", generated, generated); err != nil || got != generated {
		t.Errorf("got the error %v and\n%s\nwant the unchanged file", err, got)
	}
}

func TestMergeSumHasEachLineOnce(t *testing.T) {
	if got, want := MergeSum("b v1 h1:b\r\nc v1 h1:c", "a v1 h1:a\nb v1 h1:b\n"), "a v1 h1:a\nb v1 h1:b\nc v1 h1:c\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
