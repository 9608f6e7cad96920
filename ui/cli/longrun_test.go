//go:build unix

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/feature/export/clip"
)

// recordMinutes lets a seeded cluster run, and returns the path of its recording.
func recordMinutes(tb testing.TB, system string, minutes int) string {
	tb.Helper()
	cmd := synodProcess(tb, "play", system, "--seed", "1")
	cmd.Stdin = strings.NewReader(strings.Repeat("play 60\n", minutes))
	if err := cmd.Run(); err != nil {
		tb.Fatal(err)
	}

	recordings, _ := filepath.Glob(filepath.Join(cmd.Dir, "synod", "*", "*.synod"))
	if len(recordings) != 1 {
		tb.Fatalf("got the recordings %q, want one", recordings)
	}
	return recordings[0]
}

func TestKafkaFlushNamesOnlyItsNewestRecords(t *testing.T) {
	out, err := synodProcess(t, "run", recordMinutes(t, "kafka", 3)).Output()
	if err != nil {
		t.Fatal(err)
	}

	const mostRecords = 2
	flushes := 0
	for line := range strings.Lines(string(out)) {
		_, records, isFlush := strings.Cut(line, "log to disk: ")
		if !isFlush {
			continue
		}
		flushes++
		if strings.Count(records, ", ") >= mostRecords {
			t.Fatalf("got %q, want at most %d records", line, mostRecords)
		}
	}
	if flushes == 0 {
		t.Error("got no flush")
	}
}

func TestMarkdownNamesEachNewEntryOfALongLogOnce(t *testing.T) {
	for _, system := range testenv.PickRows(t, []string{"multi-paxos"}, []string{"multi-paxos", "zookeeper"}) {
		out, err := synodProcess(t, "export", recordMinutes(t, system, testenv.PickCase(1, 8)), "--format", "md").Output()
		if err != nil {
			t.Fatal(err)
		}

		steps, _, _ := strings.Cut(string(out), "## State after")
		changes := regexp.MustCompile(`(?m)^- \w+ log ■ (.*(\n  .*)*)`).FindAllStringSubmatch(steps, -1)
		gains := map[string]bool{}
		for _, change := range changes[len(changes)/2:] {
			if !strings.HasPrefix(change[1], "gains ") || len(change[1]) > 80 || gains[change[0]] {
				t.Fatalf("%s: got %q, want one new entry", system, change[0])
			}
			gains[change[0]] = true
		}
		if len(gains) == 0 {
			t.Errorf("%s: got no change of a log", system)
		}
	}
}

func TestCheckOfARecordingEndsByItself(t *testing.T) {
	cmd := synodProcess(t, "check", recordMinutes(t, "multi-paxos", 1))
	cmd.Env = append(cmd.Env, "SYNOD_TEST_DEFAULT_TIMEOUT=1ns") // the search would take minutes
	out, _ := cmd.Output()

	hasStopped := strings.Contains(string(out), "stopped by its default limit") && strings.Contains(string(out), "--timeout 5m")
	if status := cmd.ProcessState.ExitCode(); status != exitUnfinished || !hasStopped {
		t.Errorf("got status %d and\n%s\nwant %d, the limit, and a command that searches on", status, out, exitUnfinished)
	}
}

// BenchmarkLongRecording reports the processor time that a recording of 9 minutes and one of 90 take, their ratio, and
// that of the outputs' sizes. If SYNOD_BASELINE is the absolute path of another build, the two run in alternation.
func BenchmarkLongRecording(b *testing.B) {
	type use struct{ name, command, step string }
	uses := []use{{"run", "run", ""}, {"reopen", "play", "@last"}}
	for _, format := range clip.Formats {
		if !format.FullStates {
			uses = append(uses, use{format.Name, "export --format " + format.Name, ""})
		}
	}

	for _, system := range []string{"multi-paxos", "raft", "zookeeper", "store", "kafka"} {
		b.Run(system, func(b *testing.B) {
			short, long := recordMinutes(b, system, 9), recordMinutes(b, system, 90)
			for _, use := range uses {
				b.Run(use.name, func(b *testing.B) {
					command := strings.Fields(use.command)
					shortArgs, longArgs := append(slices.Clone(command), short+use.step), append(command, long+use.step)
					for b.Loop() {
						if baseline := os.Getenv("SYNOD_BASELINE"); baseline != "" {
							reportGrowth(b, "baseline-", otherProcess(b, baseline, shortArgs), otherProcess(b, baseline, longArgs))
						}
						reportGrowth(b, "", synodProcess(b, shortArgs...), synodProcess(b, longArgs...))
					}
					b.ReportMetric(0, "ns/op") // it would include the baseline
				})
			}
		})
	}
}

// otherProcess is like synodProcess, for the program at path.
func otherProcess(b *testing.B, path string, args []string) *exec.Cmd {
	cmd := synodProcess(b, args...)
	cmd.Path = path
	return cmd
}

// reportGrowth runs a command on the short and the long recording, and reports under units that start with prefix.
func reportGrowth(b *testing.B, prefix string, short, long *exec.Cmd) {
	shortSeconds, shortBytes := measureCommand(b, short)
	longSeconds, longBytes := measureCommand(b, long)

	b.ReportMetric(shortSeconds, prefix+"s/9min")
	b.ReportMetric(longSeconds, prefix+"s/90min")
	b.ReportMetric(longSeconds/shortSeconds, prefix+"time-ratio")
	b.ReportMetric(longBytes/shortBytes, prefix+"size-ratio")
}

// measureCommand returns the processor time of a command, and the size of its output.
func measureCommand(b *testing.B, cmd *exec.Cmd) (seconds, bytes float64) {
	cmd.Env = append(cmd.Env, "SYNOD_LONG=1") // the quick tests' memory limit would make it collect garbage all the time
	out, err := cmd.Output()
	if err != nil {
		b.Fatalf("%s: %v", cmd, err)
	}
	return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(), float64(len(out))
}
