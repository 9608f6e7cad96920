package shortword

import (
	"testing"

	"synod/engine"
)

func newSet(values ...string) *Set {
	role := &engine.Role{Calls: []engine.CallSpec{{Name: "put", Args: []engine.ArgSpec{{Name: "key"}, {Name: "value"}}}}}
	s := &Set{isLong: map[string]bool{}, forms: map[formKey]string{}}
	for _, value := range values {
		s.addArguments(role, "put", []string{"dinner", value})
	}
	return s
}

func TestShortFormsTellValuesApart(t *testing.T) {
	for _, c := range []struct {
		values     []string
		text, want string
	}{
		{[]string{"banana", "apple"}, "put(dinner, banana), apple", "put(dinner, ban…), apple"},
		{[]string{"banana", "bandit"}, "banana bandit", "ba…a ba…t"},
		{[]string{"transfer-100", "transfer-200"}, "x=transfer-100 transfer-200:", "x=…100 …200:"},
		{[]string{"order-17-paid", "order-18-paid"}, "order-17-paid order-18-paid", "…17… …18…"},
		{[]string{"meeting-monday", "meeting-tuesday"}, "meeting-monday meeting-tuesday", "…mo… …tu…"},
		{[]string{"红苹果", "青苹果"}, "红苹果, 青苹果", "红…, 青…"},
		{[]string{"f(a,b)=c"}, "1.P1 f(a,b)=c", "1.P1 f(a…"},
		{[]string{"banana"}, "bananas", "bananas"},
	} {
		if got := newSet(c.values...).Shorten(c.text, Usual); got != c.want {
			t.Errorf("%q among %q: got %q, want %q", c.text, c.values, got, c.want)
		}
	}
}

func TestWidestLongCallIgnoresShortValues(t *testing.T) {
	if got := newSet("apple").WidestLongCall(); got != 0 {
		t.Errorf("with apple: got %d, want 0", got)
	}
	if got, want := newSet("strawberries", "banana").WidestLongCall(), len("dinner=strawberries"); got != want {
		t.Errorf("got %d, want %d", got, want)
	}
}

func TestFitShortensNoMoreThanItMust(t *testing.T) {
	s := newSet("strawberries")
	for room, want := range map[int]string{14: "x=strawberries", 10: "x=strawbe…", 7: "x=str…", 1: "x=st…"} {
		if got := s.Fit("x=strawberries", room); got != want {
			t.Errorf("in %d cells: got %q, want %q", room, got, want)
		}
	}
}

func TestFitGivesASingleWordAllOfTheRoom(t *testing.T) {
	if got, want := newSet("pomegranate").Fit("pomegranate", 10), "pomegrana…"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
