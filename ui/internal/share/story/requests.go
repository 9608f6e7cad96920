package story

import (
	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/playback/recap"
	"synod/ui/internal/playback/whatif"
	"synod/ui/show"
)

// This file counts and names the requests of an ending.

const maxNamedRequests = 2

// hasFailedForGood reports whether a request has failed, and no retry has succeeded.
func hasFailedForGood(r recap.Request) bool { return r.HasFailed() && !r.HasRecovered() }

// nameRequest returns a name such as "c1's put(lunch, tea)".
func nameRequest(w *engine.World, op *engine.Op) string { return whatif.Describe(w, recap.CallOf(op)) }

// countFailures returns the end of a sentence that counts the requests without success, and the successes that have
// followed them by w.
func countFailures(w *engine.World, requests recap.Requests) string {
	ended := len(requests.Select(recap.Request.HasEnded))
	failed := len(requests.Select(recap.Request.HasFailed))
	recovered := len(requests.Select(recap.Request.HasRecovered))
	switch {
	case ended == 0:
		return "no request has ended."
	case failed == 0:
		return prose.Count(ended, "request", "requests") + " succeeded, and none failed."
	case failed == recovered:
		return requests.DescribeRecovered() + "."
	}

	text := show.Count(failed) + " of " + prose.Count(ended, "request", "requests") + " failed or got no result"
	if recovered > 0 {
		text += ", and " + show.Count(recovered) + " of those succeeded when retried"
	}
	return joinSentences(text+".", describeLatestSuccesses(w))
}

// describeLatestSuccesses returns a sentence about the requests that have succeeded since the last failure, or "".
func describeLatestSuccesses(w *engine.World) string {
	successes := 0
	for op := range w.History().Recent() {
		if op.Outcome == engine.OK {
			successes++
		} else if op.Outcome != engine.Pending {
			break
		}
	}
	if successes == 0 {
		return ""
	}
	return "Since the last failed request, " + prose.Count(successes, "has", "have") + " succeeded."
}

// describeOpenRequests returns a sentence about some of the requests that have no result in w, or "". It only counts
// them if there are more than maxNamed.
func describeOpenRequests(w *engine.World, open []*engine.Op, maxNamed int) string {
	count := prose.Count(len(open), "request", "requests")
	switch {
	case len(open) == 0:
		return ""
	case len(open) <= maxNamed:
		names := prose.FormatEach(open, func(op *engine.Op) string { return nameRequest(w, op) })
		return show.Clean("The recording stops with " + prose.List(names) + " still open.")
	case len(open) < len(w.History().AllPending()):
		return "The recording stops with " + count + " held up."
	}
	return "The recording stops with " + count + " still open."
}
