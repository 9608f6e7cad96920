package algorithm

import (
	"strings"

	"synod/engine/timeline"
)

// CutShow reports whether the argument of a script's show line asks for the algorithm, and returns the rules of the
// excerpt that it names, if any.
func CutShow(argument string) (rules []string, ok bool) {
	word, rest, _ := strings.Cut(argument, " ")
	return strings.Fields(rest), word == "algorithm"
}

// Scripted returns the page that the argument of a show line asks for at a point, or nil if it asks for something
// else. It is for cards and figures, where nothing can be selected, so code is not followed by other switches. With
// hidesStep, the page has no marks.
func Scripted(argument string, at *timeline.Point, hidesStep bool) *Page {
	rules, ok := CutShow(argument)
	if !ok {
		return nil
	}

	listing := Of(at.State().System()).Excerpt(rules)
	listing.omitsSwitches = listing.HasCode()
	if hidesStep {
		return listing.At(nil)
	}
	return listing.At(at.Explain())
}
