package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

// largeSearches are the searches that users wait for. Their arguments to synod check are separated by commas.
var largeSearches = []struct{ name, states, args string }{
	{"three-proposers", "2,371,023", "basic-paxos,--with,proposers=3,--call,P3 propose fig,--limit,ballots=2,--crashes,0"},
	{"three-ballots", "1,203,945", "basic-paxos,--limit,ballots=3,--crashes,0"},
	{"store", "3,001,150", "quorum.synod,--crashes,1,--call,c1 put k a,--call,c2 get k,--call,c2 put k b,--property,NO-SILENT-LOSS"},
	{"multi-paxos", "255,589", "multi-paxos.synod,--call,c1 put fruit pear,--limit,retries=0"},
}

// BenchmarkLargeSearch reports the median time, processor time and peak memory of synod check. It builds the program,
// because a test binary collects garbage differently. If SYNOD_BASELINE is the absolute path of another build, the two
// run in alternation.
func BenchmarkLargeSearch(b *testing.B) {
	dir := b.TempDir()
	program := filepath.Join(dir, "synod")
	if out, err := exec.Command("go", "build", "-o", program, "../..").CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	for _, protocol := range []string{"quorum", "multi-paxos"} {
		if err := os.WriteFile(filepath.Join(dir, protocol+".synod"), []byte("synod: 1\nprotocol: "+protocol+"\n---\n"), 0o644); err != nil {
			b.Fatal(err)
		}
	}

	for _, search := range largeSearches {
		for _, workers := range []int{1, 2} {
			args := append([]string{"check", "--first", "--workers", strconv.Itoa(workers)}, strings.Split(search.args, ",")...)
			b.Run(search.name+"/workers="+strconv.Itoa(workers), func(b *testing.B) {
				if testing.Short() && workers == 1 {
					b.Skip("a short run uses only two workers")
				}

				samples := searchSamples{}
				for b.Loop() {
					if baseline := os.Getenv("SYNOD_BASELINE"); baseline != "" {
						samples.measure(b, "baseline-", dir, exec.Command(baseline, args...), search.states)
					}
					samples.measure(b, "", dir, exec.Command(program, args...), search.states)
				}
				samples.reportMedians(b)
			})
		}
	}
}

// searchSamples holds measurements by their unit.
type searchSamples map[string][]float64

// measure runs a search in dir, checks its verdict, and adds its costs under units that start with prefix.
func (s searchSamples) measure(b *testing.B, prefix, dir string, cmd *exec.Cmd, states string) {
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "XDG_DATA_HOME="+dir, "XDG_CONFIG_HOME="+dir)
	began := time.Now()
	out, err := cmd.CombinedOutput()
	if want := "in all " + states + " states"; err != nil || !strings.Contains(string(out), want) {
		b.Fatalf("%s: got the error %v and\n%s\nwant %q", cmd, err, out, want)
	}

	for unit, value := range map[string]float64{
		"s":     time.Since(began).Seconds(),
		"cpu-s": (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(),
		"MB":    float64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss) * 1024 / 1e6,
	} {
		s[prefix+unit] = append(s[prefix+unit], value)
	}
}

func (s searchSamples) reportMedians(b *testing.B) {
	b.ReportMetric(0, "ns/op") // it would include the baseline
	for unit, values := range s {
		slices.Sort(values)
		b.ReportMetric(values[len(values)/2], unit)
	}
}
