package playlist

import (
	"slices"
	"testing"
)

func TestHandOutKeepsWhatWasShownBeforeThePlaylistWasEdited(t *testing.T) {
	s := NewShown(Source{Entries: []string{"a", "cut", "a", "skipped", "b"}})
	s.Add(0, "1-a.synod", false)
	s.Add(1, "2-cut.synod", true)
	s.Add(2, "3-a.synod", true)

	s.SetSource(Source{Entries: []string{"== New", "a", "a", "c", "b"}})
	if got := s.IndexOf("3-a.synod"); got != 2 {
		t.Errorf("the last recording is of entry %d, want 2", got)
	}

	s.Add(3, "4-c.synod", false)
	if got, want := s.listHandOut().Entries, []string{"a", "2-cut.synod", "3-a.synod", "c"}; !slices.Equal(got, want) {
		t.Errorf("got the hand-out %q, want %q", got, want)
	}
}

func TestHandOutHasARewordedSlideOnce(t *testing.T) {
	const slide = "== Qourums\n== They overlap."
	for name, c := range map[string]struct{ edited, want []string }{
		"title":    {[]string{"== Quorums", "a", "== End"}, []string{"== Quorums", "a", "== End"}},
		"text":     {[]string{"== New", "== Qourums\n== Two meet.", "a", "== End"}, []string{"== New", "== Qourums\n== Two meet.", "a", "== End"}},
		"deleted":  {[]string{"a", "== End"}, []string{slide, "a", "== End"}},
		"replaced": {[]string{"b", "a", "== End"}, []string{slide, "b", "a", "== End"}},
		"another":  {[]string{"a", "== New", "== End"}, []string{slide, "a", "== New", "== End"}},
	} {
		s := NewShown(Source{Entries: []string{slide, "a", "== End"}})
		s.Add(0, "", false)
		s.SetSource(Source{Entries: c.edited})
		for i := range c.edited {
			s.Add(i, "", false)
		}

		if got := s.listHandOut().Entries; !slices.Equal(got, c.want) {
			t.Errorf("%s: got the hand-out %q, want %q", name, got, c.want)
		}
	}
}
