package story

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/observe/outlook"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/playback/recap"
	"synod/ui/internal/playback/whatif"
	"synod/ui/run"
	"synod/ui/show"
)

// This file says how a run ends if its picture is the cluster. Unlike a history, that shows nothing of the past, so the
// text tells it: "S4 took over as leader. c1's append(plum) got no result. The uncommitted entry plum was discarded."

// isAboutLeaders reports whether the ending of a run at w is told from its leaders and logs, and not by a comparison.
func isAboutLeaders(w *engine.World) bool {
	return !history.Exists(w.System()) && recap.CountElections(w) > 0
}

// concludeOnLeaders is conclude for a run that isAboutLeaders. verdict may be nil.
func concludeOnLeaders(session *run.Session, end *timeline.Point, verdict *whatif.Comparison) (headline, details string) {
	w := end.State()
	requests := recap.ListRequests(w)
	story := joinSentences(describeLeadership(session, end), nameFailures(end, requests))
	logs, blockage := recap.ReadLogs(end), describeBlockage(w, nil)

	if show.Violations(end) != nil {
		return describeResult(session, end), joinSentences(describeLostEntries(w, logs), story, blockage)
	}

	// Only the comparison knows of harm that fails no request, such as a second holder of a lock.
	hasSameLeader := recap.CountTakeovers(findStateBeforeFaults(session, end), w) == 0
	seemsHealthy := hasSameLeader && blockage == "" && logs.Lost == nil && !slices.ContainsFunc(requests, recap.Request.HasFailed)
	if seemsHealthy && isConclusive(verdict) && verdict.Verdict == whatif.Changed {
		story = joinSentences(story, verdict.Headline)
	}

	writes := describeLostEntries(w, logs)
	if writes == "" && logs.HasEntries && !logs.HasConflict {
		writes = "No log entry was discarded."
	}

	open := session.Inputs.ListHeldUp(end)
	if w.History().Last() == nil {
		open = w.History().AllPending()
	}

	recovery := ""
	if blockage == "" && !outlook.Of(w).IsLeaderStuck && slices.ContainsFunc(requests, hasFailedForGood) {
		recovery = describeLatestSuccesses(w)
	}
	return story, joinSentences(writes, recovery, blockage, describeOpenRequests(w, open, maxNamedRequests))
}

// findStateBeforeFaults returns the state before the first fault on the way to end, or else the initial one.
func findStateBeforeFaults(session *run.Session, end *timeline.Point) *engine.World {
	if faults := session.Inputs.ListFaults(end); faults != nil {
		return faults[0].Before.State()
	}
	return session.Time.Start().State()
}

// describeLeadership returns who leads at end, and whether that has changed since the first fault. It names no node but
// the rightful leader.
func describeLeadership(session *run.Session, end *timeline.Point) string {
	w, start := end.State(), session.Time.Start().State()
	before := findStateBeforeFaults(session, end)

	office := cmp.Or(outlook.Vocabulary(w.System()).Leader, "leader")
	leader, acting := recap.FindLeader(w), recap.ListActingLeaders(w)
	takeovers := recap.CountTakeovers(before, w)
	changes := "The " + office + " changed " + prose.Plural(takeovers, "once", show.Count(takeovers)+" times")
	if leader == "" {
		if acting != nil {
			office = "undisputed " + office
		}
		if takeovers > 0 {
			return changes + ", and there is no " + office + " now."
		}
		return "There is no " + office + " now."
	}

	name := show.Clean(outlook.Name(w.System(), leader))
	text := name + " is still the " + office
	switch isElectedSince := recap.CountElections(w) > recap.CountElections(before); {
	case takeovers > 1:
		text = changes + ", and is now " + name
	case takeovers == 1:
		text = name + " took over as " + office
	case isElectedSince && recap.CountTakeovers(start, w) == 0:
		text = name + " is the " + office + ", and has not been replaced"
	}

	switch deposed := len(acting) - 1; {
	case outlook.Of(w).IsLeaderStuck:
		text += ", but cannot commit"
	case outlook.Of(w).LacksQuorum:
		text += ", but the cluster is blocked"
	case deposed > 0:
		text += ", but " + prose.Plural(deposed, "a former one has", show.Count(deposed)+" former ones have") + " not stepped down"
	case isIsolated(w, leader):
		text += ", but is cut off"
	}
	return text + "."
}

// isIsolated reports whether a partition leaves a node without any other server.
func isIsolated(w *engine.World, id engine.NodeID) bool {
	sys := w.System()
	isReached := func(n engine.NodeSpec) bool {
		return !sys.Role(n.ID).Client && sys.HostOf(n.ID) != sys.HostOf(id) && w.Connected(id, n.ID)
	}
	hasCut := slices.ContainsFunc(sys.Hosts(), func(h engine.HostID) bool { return w.Cut(sys.HostOf(id), h) })
	return hasCut && !slices.ContainsFunc(sys.Nodes(), isReached)
}

// describeLostEntries returns a sentence for each way in which the logs have lost entries, or "".
func describeLostEntries(w *engine.World, logs recap.Logs) string {
	committed := cmp.Or(outlook.Vocabulary(w.System()).Committed, "committed")
	uncommitted := ""
	if logs.MarksCommit {
		uncommitted = "uncommitted"
	}

	describe := func(loss recap.Loss, wasCommitted bool, adjective string) string {
		isOther := func(e recap.LostEntry) bool { return e.Loss != loss || e.WasCommitted != wasCommitted }
		return describeLoss(slices.DeleteFunc(slices.Clone(logs.Lost), isOther), adjective)
	}
	return joinSentences(
		describe(recap.Discarded, true, committed),
		describe(recap.Discarded, false, uncommitted),
		describe(recap.Overruled, false, uncommitted),
	)
}

// maxNamedEntries is how many lost entries a sentence names. It only counts more.
const maxNamedEntries = 2

// describeLoss returns a sentence about entries that are lost in the same way, or "". adjective may be empty.
func describeLoss(entries []recap.LostEntry, adjective string) string {
	n := len(entries)
	if n == 0 {
		return ""
	}

	noun := strings.TrimSpace(adjective + " " + prose.Plural(n, "entry", "entries"))
	text := show.Count(n) + " " + noun
	if n <= maxNamedEntries {
		text = "The " + noun + " " + prose.List(prose.FormatEach(entries, func(e recap.LostEntry) string { return "‘" + e.Text + "’" }))
	}

	if entries[0].Loss == recap.Discarded {
		text += prose.Plural(n, " was", " were") + " discarded"
	} else {
		text += prose.Plural(n, " lost its place to another", " lost their places to others")
	}

	switch rewritten := len(slices.DeleteFunc(entries, func(e recap.LostEntry) bool { return !e.IsRewritten })); {
	case rewritten == n:
		text += ", and " + prose.Plural(n, "was", "were") + " written again"
	case rewritten > 0:
		text += ", and " + show.Count(rewritten) + " of them " + prose.Plural(rewritten, "was", "were") + " written again"
	}
	return show.Clean(text + ".")
}

// nameFailures returns sentences about the requests that have failed up to end, or else about the number of results.
// It returns "" if no request has ended.
func nameFailures(end *timeline.Point, requests recap.Requests) string {
	failed := requests.Select(hasFailedForGood)
	text, ended := "", len(requests.Select(recap.Request.HasEnded))
	if len(failed) > 0 {
		text = describeFailures(end, failed, ended)
	}
	if recovered := requests.DescribeRecovered(); recovered != "" {
		text = joinSentences(text, show.Capital(recovered)+".")
	}

	if text == "" && ended > 0 { // a result need not be a success: a compare-and-set may lose
		text = prose.Count(ended, "request", "requests") + " got a result."
	}
	return show.Clean(text)
}

// describeFailures names a few requests that have failed for good, and counts the others.
func describeFailures(end *timeline.Point, failed recap.Requests, ended int) string {
	names := prose.FormatEach(failed[:min(len(failed), maxNamedRequests)], func(r recap.Request) string { return nameRequest(end.State(), r[0]) })
	if len(failed) > maxNamedRequests {
		return names[0] + " and " + show.Count(len(failed)-1) + " more of " + show.Count(ended) + " requests failed or got no result."
	}

	results := prose.FormatEach(failed, func(r recap.Request) string { return describeLastAttempt(end, r.Last()) })
	if len(slices.Compact(slices.Clone(results))) == 1 {
		return prose.List(names) + " " + results[0] + "."
	}

	var sentences []string
	for i, name := range names {
		sentences = append(sentences, name+" "+results[i]+".")
	}
	return joinSentences(sentences...)
}

// describeLastAttempt returns a predicate such as "got no result, but fig is committed".
func describeLastAttempt(end *timeline.Point, op *engine.Op) string {
	if op.Outcome != engine.Unknown { // an open retry follows a failure
		return "failed"
	}
	if fate := whatif.DescribeKeptValue(end, op); fate != "" {
		return "got no result, but " + fate
	}
	return "got no result"
}
