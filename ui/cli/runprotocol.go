package cli

import (
	"fmt"
	"slices"
	"time"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session"
	"synod/ui/internal/text/textwidth"
	"synod/ui/tui"
)

// This file implements synod run PROTOCOL, which prints a sample run: the default cluster serves a few requests.

const (
	minSampleRequests = 2 // such as a put and a get, or two rival proposals
	maxSampleRequests = 4

	samplePatience = 60 * time.Second // the longest wait for the requests, and again for their responses
	sampleTail     = 3 * time.Second  // the longest wait for the last messages; heartbeats never end
)

// runsSample reports whether synod run takes a name for a cluster. A file of that name has priority, unless the
// command line has a flag that only a cluster takes.
func (a *app) runsSample(m meaning, hasSeed bool) bool {
	hasClusterFlag := hasSeed
	for _, p := range a.parameters {
		hasClusterFlag = hasClusterFlag || p.given
	}
	return m.isOnlyCluster() || (m.cluster != "" && m.IsFile() && hasClusterFlag)
}

// runProtocol prints a sample run of a protocol or a real system.
func (a *app) runProtocol(m meaning, flags runFlags) error {
	cluster, err := a.loadCluster(m)
	if err != nil {
		return err
	}
	cluster = playbook.WithOpening(cluster, presets.Protocols())

	settings := tui.Simulation{Seed: flags.seed, Clients: true}
	if !flags.hasSeed {
		settings.Seed = 1
		settings.AvoidSplitVote(cluster, presets.Protocols())
	}
	recording, err := recordSample(cluster, settings.Seed)
	if err != nil {
		return err
	}

	if flags.why {
		return a.playPlain(recording, transcript.Options{ASCII: a.ascii, Why: true})
	}

	r, err := playScript(recording)
	if err != nil {
		return err
	}
	if flags.asJSON {
		return a.printSampleJSON(r)
	}
	return a.printLines(a.wrap(narrateSample(r, settings.Seed)...)...)
}

// printSampleJSON prints a sample run, with the properties that its protocol reports without promising them. These are
// scored in a replay, so that no step reports their violation.
func (a *app) printSampleJSON(r *transcript.PlayedRun) error {
	extended := *r.Script
	cfg := &extended.Head.Config
	if p := r.Start.Protocol(); slices.Equal(cfg.Promised, p.Play.Promised) { // a real system may have its own list
		cfg.Promised = slices.Concat(cfg.Promised, playbook.Of(p.Name).Reported)
	}

	replay, err := playScript(&extended)
	if err != nil {
		return err
	}

	document := r.Document()
	document.Properties = transcript.Properties(replay.Start.System().Properties(), replay.End.Score)
	return a.printJSON(document)
}

// recordSample returns the recording of a short run in which all requests return, if it finds one. A request may
// need a later one to finish: a lock waits for an unlock. With enough rivals, one is always waiting.
func recordSample(cluster *script.Script, seed uint64) (*script.Script, error) {
	for requests := minSampleRequests; ; requests++ {
		s, err := serveRequests(cluster, seed, requests)
		if err != nil {
			return nil, err
		}
		if requests == maxSampleRequests || len(s.Timeline.Cursor().World.History().AllPending()) == 0 {
			return s.Journal.Snapshot()
		}
	}
}

// serveRequests runs a cluster in simulated time until its clients have made n requests, and these have returned.
func serveRequests(cluster *script.Script, seed uint64, n int) (*session.Session, error) {
	s, err := session.Open(cluster, presets.Protocols())
	if err != nil {
		return nil, err
	}
	s.Journal.Start("synod "+versionString(), cluster.File, nil)
	s.Begin()
	s.Sim.Settings = sim.Settings{Seed: seed, Latency: sim.DefaultLatency, Clients: true}
	s.HandToScheduler()

	isRunning := true // false after a violation
	runUntil := func(limit time.Duration, isDone func() bool) {
		if isRunning && !isDone() {
			_, isRunning = s.ElapseUntil(limit, isDone)
		}
	}
	runUntil(samplePatience, func() bool { return s.Timeline.Cursor().World.History().Len() >= n })
	s.Sim.Clients = false
	runUntil(samplePatience, func() bool { return len(s.Timeline.Cursor().World.History().AllPending()) == 0 })
	runUntil(sampleTail, func() bool { return len(s.Timeline.Cursor().World.Flight()) == 0 })
	return s, nil
}

// narrateSample returns the key moments of a run with their reasons, and then the results of its requests and any
// violated invariants.
func narrateSample(r *transcript.PlayedRun, seed uint64) []string {
	const indent, width = "      ", 74
	sys := r.Start.System()
	lines := []string{r.Script.Head.Title, fmt.Sprintf("%s; seed %d", narrate.DescribeRoles(sys), seed), ""}

	steps := r.Line()
	momentAt := map[int]*moments.Moment{}
	for _, m := range moments.Of(steps) {
		momentAt[m.Step] = m
	}
	for _, p := range steps[1:] {
		m := momentAt[p.Step]
		if m != nil {
			lines = append(lines, fmt.Sprintf("%4d  %s", p.Step, m.Headline))
			if (m.IsStop() && m.Reason != "") || m.ExplainsResponse() {
				for _, part := range textwidth.Wrap(m.Reason, width) {
					lines = append(lines, indent+part)
				}
			}
		}

		isResponseTold := m != nil && (m.Kind == explain.Response || m.Kind == explain.Failure)
		for _, e := range narrate.Tell(p).Events {
			if e.Kind == narrate.Answered && !isResponseTold {
				lines = append(lines, fmt.Sprintf("%4d  %s.", p.Step, e.Text))
			}
		}
	}

	lines = append(lines, "")
	for _, op := range r.End.World.History().AllPending() {
		lines = append(lines, fmt.Sprintf("%s's %s has not returned.", sys.Protocol().NodeName(op.Client), op.Name))
	}
	for i, property := range sys.Properties() {
		if r.End.Score[i].Broken != "" {
			lines = append(lines, narrate.Property(property, r.End.Score[i]))
		}
	}
	return append(lines, narrate.FormatSteps(r.Steps)+". --why explains each of them.")
}
