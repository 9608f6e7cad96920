package engine_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"synod/engine"
	"synod/engine/vocabulary"
)

func TestParseTerms(t *testing.T) {
	terms, err := vocabulary.ParseTerms("# a remark\nword big word: Two: words\n  over two lines. | A book\nsource: A paper\n" +
		"kind hello: A greeting.\nfield slot *: What is in it. | \n")
	if err != nil {
		t.Fatal(err)
	}
	want := []vocabulary.Term{
		{Of: "word", ID: "big word", Says: "Two: words over two lines.", Source: "A book"},
		{Of: "kind", ID: "hello", Says: "A greeting.", Source: "A paper"},
		{Of: "field", ID: "slot *", Says: "What is in it."},
	}
	if d := cmp.Diff(want, terms); d != "" {
		t.Error(d)
	}
	p := engine.Protocol{Terms: terms}
	if _, ok := p.Term("field", "slot 7"); !ok {
		t.Error(`the entry "slot *" does not match the field "slot 7"`)
	}
	if _, ok := p.Term("kind", "hello 7"); ok {
		t.Error(`the entry "hello" matches the kind "hello 7"`)
	}
	for _, bad := range []string{"hello", "kind: text", "kind hello:", "verb hello: text"} {
		if _, err := vocabulary.ParseTerms("\n" + bad); err == nil || !strings.HasPrefix(err.Error(), "line 2: '"+bad) {
			t.Errorf("ParseTerms(%q): got error %v, want one for line 2", bad, err)
		}
	}
}

func TestGlossaryGivesFieldsDisplayNames(t *testing.T) {
	p := &engine.Protocol{
		Terms:  vocabulary.MustTerms("field told = last reply: The reply.\nfield term: The term.\nword a = b: An equation."),
		Labels: vocabulary.MustLabels("[paper] A paper\nfield told: response"),
	}
	labelled, err := p.Labelled("paper")
	if err != nil {
		t.Fatal(err)
	}
	got := []string{p.FieldName("told"), p.FieldName("term"), p.FieldName("other"), labelled.FieldName("told"), p.Terms[2].ID}
	if d := cmp.Diff([]string{"last reply", "term", "other", "response", "a = b"}, got); d != "" {
		t.Error(d)
	}
}

func FuzzParseTerms(f *testing.F) {
	for _, seed := range []string{"kind a: b", "source: x\nword a b: c | d", "field *: c\n  d", "|", " x"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, catalogue string) {
		terms, err := vocabulary.ParseTerms(catalogue)
		for _, x := range terms {
			if err == nil && (x.ID == "" || x.Says == "") {
				t.Errorf("a term without a word or a meaning: %+v", x)
			}
		}
	})
}
