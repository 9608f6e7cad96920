package presets_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/rogpeppe/go-internal/txtar"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/engine/variant"
	"synod/presets"
)

// A protocol's transcripts can be rewritten with a flag, so they do not protect stored recordings from a changed rule.
// testdata/transcripts/RELEASE/PROTOCOL.txtar has them as that release recorded them, with fingerprints.
// SYNOD_RELEASE=NAME writes those files of a new release that no earlier one has.

// transcriptFolders has the folder of each protocol's package.
var transcriptFolders = map[string]string{
	"paxos": "paxos", "abd": "paxos/related/abd", "caspaxos": "paxos/related/caspaxos",
	"fast-paxos": "paxos/related/fast", "journal": "paxos/related/journal",
	"multi-paxos": "paxos/multipaxos", "lightweight-transactions": "paxos/related/lwt",
	"naive-paxos": "paxos/related/naive", "pmmc": "paxos/related/pmmc",
	"raft": "paxos/raft", "two-phase-commit": "paxos/related/twophase", "zab": "paxos/related/zab",
	"quorum": "quorum", "write-all": "quorum/related/primarybackup", "naive-quorum": "quorum/related/naive",
	"clocks": "presets/internal/foundations/clocks", "replicas": "presets/internal/foundations/replicas",
}

func TestReleasedTranscriptsKeepTheirFingerprints(t *testing.T) {
	for protocol, folder := range transcriptFolders {
		t.Run(protocol, func(t *testing.T) {
			if release := os.Getenv("SYNOD_RELEASE"); release != "" {
				pinTranscripts(t, protocol, filepath.Join("..", folder, "testdata"), filepath.Join("testdata/transcripts", release))
			}

			paths, _ := filepath.Glob(filepath.Join("testdata/transcripts/*", protocol+".txtar"))
			if len(paths) == 0 {
				t.Fatal("no release has pinned transcripts")
			}
			for _, path := range paths {
				playPinned(t, path)
			}
		})
	}
}

// playPinned plays the recordings in an archive.
func playPinned(t *testing.T, path string) {
	archive, err := txtar.ParseFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range archive.Files {
		playReleased(t, path+": "+file.Name, file.Data)
	}
}

// noteRules adds the rules that the step to p applies, and reports whether one of them is new.
func noteRules(applied map[string]bool, p *timeline.Point) (hasNew bool) {
	for _, why := range p.Explain().Whys {
		hasNew = hasNew || !applied[why.Rule]
		applied[why.Rule] = true
	}
	return hasNew
}

// pinner collects the recordings of one protocol.
type pinner struct {
	protocol *engine.Protocol
	archive  txtar.Archive
	applied  map[string]bool
	ends     []*timeline.Point // of the transcripts' runs
}

// pinTranscripts records the runs in the transcripts of one folder, and writes them to another.
func pinTranscripts(t *testing.T, protocol, from, to string) {
	pins := &pinner{protocol: presets.Protocols().Find(protocol), applied: map[string]bool{}}
	paths, _ := filepath.Glob(filepath.Join(from, "*.txt"))
	for _, path := range paths {
		for i, end := range pins.readRuns(t, path) {
			pins.record(t, fmt.Sprint(filepath.Base(path), " ", i+1), end)
		}
	}
	pins.recordWalks(t)

	for _, rule := range pins.protocol.Rules {
		if pins.lacks(rule) {
			pins.archive.Comment = fmt.Appendf(pins.archive.Comment, "No run applies %s.\n", rule.ID)
		}
	}

	text := txtar.Format(&pins.archive)
	earlier, _ := filepath.Glob(filepath.Join(filepath.Dir(to), "*", protocol+".txtar"))
	for _, path := range earlier {
		if pinned, err := os.ReadFile(path); err == nil && bytes.Equal(withoutEncoding(pinned), withoutEncoding(text)) {
			return
		}
	}

	if err := os.MkdirAll(to, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(to, protocol+".txtar"), text, 0o644); err != nil {
		t.Fatal(err)
	}
}

// withoutEncoding removes the headers' encoding, which says nothing new if all fingerprints are the same.
func withoutEncoding(recordings []byte) []byte {
	return regexp.MustCompile(`(?m)^encoding: \d+$`).ReplaceAll(recordings, nil)
}

// readRuns plays a transcript, and returns the last point of each of its runs.
func (p *pinner) readRuns(t *testing.T, path string) (ends []*timeline.Point) {
	var run *timeline.Timeline
	datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
		switch d.Cmd {
		case "world":
			run = nil
			if w, err := engine.New(p.protocol, parseWorld(d)); err == nil { // some transcripts are about such errors
				run = timeline.New(w)
				ends = append(ends, run.Start())
			}
		case "do":
			for _, c := range enginetest.Choices(t, d.Input) {
				_, _ = run.Take(c) // some choices are meant to be refused
			}
			ends[len(ends)-1] = run.Cursor()
		}
		return d.Expected
	})
	return ends
}

// parseWorld returns the configuration in a transcript's command "world".
func parseWorld(d *datadriven.TestData) (cfg engine.Config) {
	for line := range strings.Lines(d.Input) {
		line = strings.TrimSuffix(line, "\n")
		if mutation, ok := strings.CutPrefix(line, "mutate "); ok {
			name, expression, _ := strings.Cut(mutation, ": ")
			cfg.Mutations = append(cfg.Mutations, variant.Mutation{Name: name, Expression: expression})
		} else {
			cfg.Start = append(cfg.Start, line)
		}
	}

	for _, arg := range d.CmdArgs {
		switch arg.Key {
		case "off":
			cfg.Off = arg.Vals
		case "network":
			cfg.Network, _ = script.ParseNetwork(arg.Vals[0])
		default:
			cfg.Settings = append(cfg.Settings, engine.Setting{Name: arg.Key, Values: arg.Vals})
		}
	}
	return cfg
}

// record adds the run that leads to end, unless it has no step.
func (p *pinner) record(t *testing.T, name string, end *timeline.Point) {
	if end.Step == 0 {
		return
	}

	p.archive.Files = append(p.archive.Files, txtar.File{Name: name, Data: []byte(script.Record(script.Head{}, end).Print())})
	p.ends = append(p.ends, end)
	for _, step := range end.Line()[1:] {
		noteRules(p.applied, step)
	}
}

// recordWalks adds runs for the rules that a protocol's tests reach only by chance. They go on at random from a step of
// a transcript, with its calls and any fault.
func (p *pinner) recordWalks(t *testing.T) {
	const walks, steps = 600, 120
	transcripts := slices.Clone(p.ends)

	for seed := 0; seed < walks && slices.ContainsFunc(p.protocol.Rules, p.lacks); seed++ {
		random := enginetest.Dice(uint64(seed))
		line := transcripts[random(len(transcripts))].Line()
		menu := engine.Menu{Crashes: engine.Any, Drops: engine.Any, Dups: engine.Any, Cuts: engine.Any, Ticks: engine.Any}
		for _, step := range line[1:] {
			if step.Choice.Verb == engine.CallOp {
				menu.Calls = append(menu.Calls, step.Choice)
			}
		}

		run := timeline.New(line[0].World)
		for _, step := range line[1 : 1+random(len(line))] {
			_, _ = run.Take(step.Choice) // it has been taken before
		}

		end := run.Start()
		for range steps {
			choices := run.Cursor().World.Enabled(&menu, nil)
			if len(choices) == 0 {
				break
			}
			if at, err := run.Take(enginetest.Draw(random, choices, 4)); err == nil && noteRules(p.applied, at) {
				end = at
			}
		}
		p.record(t, fmt.Sprint("walk ", seed), end)
	}
}

// lacks reports whether no recording applies a rule. A switch does not count, since other rules may explain its effect.
func (p *pinner) lacks(r engine.Rule) bool { return !p.applied[r.ID] && !r.Switch }
