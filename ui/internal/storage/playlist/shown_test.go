package playlist

import (
	"path/filepath"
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

func TestEditedEntryKeepsItsRecordingIfItIsTheSameScene(t *testing.T) {
	gone, moved := filepath.Join(t.TempDir(), "a.synod"), filepath.Join(t.TempDir(), "a.synod")
	for _, c := range []struct {
		old, edited string
		want        int
	}{
		{"a", "a@2 --beside b", 0},
		{"a@1 --with n=5", "a --with n=5", 0},
		{gone, moved + "@2", 0},
		{"a", "a --with n=5", -1},
		{"a", "b", -1},
		{"a", moved, -1},
	} {
		s := NewShown(Source{Entries: []string{c.old}})
		s.Add(0, "1-a.synod", true)
		s.SetSource(Source{Entries: []string{c.edited}})
		if got := s.IndexOf("1-a.synod"); got != c.want || len(s.listHandOut().Entries) != 1 {
			t.Errorf("%q to %q: got the index %d and the hand-out %q, want %d and one entry", c.old, c.edited, got, s.listHandOut().Entries, c.want)
		}
	}
}
