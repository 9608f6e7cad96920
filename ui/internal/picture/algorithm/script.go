package algorithm

import (
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
)

// ParseShowArgument reports whether the argument of a script's show line asks for the algorithm, and returns the rules of the
// excerpt that it names, if any.
func ParseShowArgument(argument string) (rules []string, ok bool) {
	word, rest, _ := strings.Cut(argument, " ")
	return strings.Fields(rest), word == "algorithm"
}

// ShowLines finds the lines "show algorithm" of one script, which may grow. The zero value is ready for use.
type ShowLines struct {
	arguments []string
	scanned   int // the number of entries that were searched
}

// Current returns the argument of the line for which isShown reports true, or "".
func (l *ShowLines) Current(s *script.Script, isShown func(argument string) bool) string {
	for _, e := range s.Entries[min(l.scanned, len(s.Entries)):] {
		if e.Kind != script.Show {
			continue
		}
		if _, ok := ParseShowArgument(e.Text); ok && !slices.Contains(l.arguments, e.Text) {
			l.arguments = append(l.arguments, e.Text)
		}
	}
	l.scanned = len(s.Entries)

	if i := slices.IndexFunc(l.arguments, isShown); i >= 0 {
		return l.arguments[i]
	}
	return ""
}

// RequestedListing returns the listing that the argument of a show line asks for at a point, or nil if it asks for something else.
func RequestedListing(argument string, at *timeline.Point) *Listing {
	rules, ok := ParseShowArgument(argument)
	if !ok {
		return nil
	}
	return Of(at.State().System()).Excerpt(rules)
}

// RequestedPage returns the page that the argument of a show line asks for at a point, or nil if it asks for something
// else. It is for cards and figures, where nothing can be selected, so code is not followed by other switches. With
// hidesStep, the page has no marks.
func RequestedPage(argument string, at *timeline.Point, hidesStep bool) *Page {
	listing := RequestedListing(argument, at)
	if listing == nil {
		return nil
	}

	listing.omitsSwitches = listing.HasCode()
	if hidesStep {
		return listing.At(nil)
	}
	return listing.At(at.Explain())
}
