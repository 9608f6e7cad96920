package presets_test

import (
	"fmt"
	"hash/fnv"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/internal/testenv"
)

// Target: ten times the operations take at most fifteen times as long. The variant "recorded" also
// computes the fingerprint of every state, as a recording does; that rehashes each changed log.
func BenchmarkLongRun(b *testing.B) {
	for _, workload := range longWorkloads {
		for _, variant := range []string{"plain", "recorded"} {
			for _, ops := range []int{30, 300, 3000} {
				b.Run(workload.name+"/"+variant+"/"+strconv.Itoa(ops), func(b *testing.B) {
					b.ReportAllocs()
					for b.Loop() {
						b.StopTimer()
						r := newLongRun(b, workload)
						if variant == "recorded" {
							r.observe = func(r *longRun) { r.world.Fingerprint() }
						}
						b.StartTimer()
						r.runCalm(ops)
					}
				})
			}
		}
	}
}

// allocatedBy returns the number of bytes that run allocates.
func allocatedBy(run func()) float64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	run()
	runtime.ReadMemStats(&after)
	return float64(after.TotalAlloc - before.TotalAlloc)
}

func TestLongRunsAllocateInProportionToTheirLength(t *testing.T) {
	ops := testenv.PickCase(50, 300)
	for _, workload := range testenv.Sample(t, longWorkloads, 6) {
		short, long := newLongRun(t, workload), newLongRun(t, workload)
		if ratio := allocatedBy(func() { long.runCalm(10 * ops) }) / allocatedBy(func() { short.runCalm(ops) }); ratio > 15 {
			t.Errorf("%s: %d operations allocate %.1f times as much as %d, want at most 15", workload.name, 10*ops, ratio, ops)
		}
	}
}

// The stored recordings are too short for deferred hashing and shared logs. These are checksums over
// the fingerprints of a calm and a faulty run, as computed without either, under the rules of encoding 11.
var longRunChecksums = map[string]string{
	"raft":        "4f47f510 593eb16d",
	"raft-keys":   "502e86a5 f33c313f",
	"multi-paxos": "7b71d7cb fcd05ae8",
	"pmmc":        "df3b39eb acaba784",
	"zab":         "9aa2fd9a 1da18f82",
	"journal":     "53fc46a2 f5295dcf",
	"write-all":   "eeb1db41 e1ad24b7",
	"quorum-lww":  "e93f275 56c3b994",
}

func TestLongRunsKeepTheirFingerprints(t *testing.T) {
	pinned := slices.DeleteFunc(slices.Clone(longWorkloads), func(w longWorkload) bool { return longRunChecksums[w.name] == "" })
	for _, workload := range pinned {
		want := longRunChecksums[workload.name]
		workload.encoding = 11
		var got []string
		for _, run := range []func(*longRun){func(r *longRun) { r.runCalm(100) }, func(r *longRun) { r.runFaulty(1500, 1) }} {
			r, sum := newLongRun(t, workload), fnv.New32()
			r.observe = func(r *longRun) { fmt.Fprint(sum, r.world.Fingerprint()) }
			run(r)
			got = append(got, fmt.Sprintf("%x", sum.Sum32()))
			if built := r.world.Checker().Build(r.world.Checker().Apart()); built.Fingerprint() != r.step.Fingerprint() {
				t.Errorf("%s: got the fingerprint %x from the parts, want %x", workload.name, built.Fingerprint(), r.step.Fingerprint())
			}
		}
		if got := strings.Join(got, " "); got != want {
			t.Errorf("%s: got the checksums %s, want %s", workload.name, got, want)
		}
	}
}

// Every "until" line continues from where the script is.
func TestScriptsWithUntilAllocateInProportionToTheirLength(t *testing.T) {
	allocated := func(ops int) float64 {
		file := "synod: 1\ntitle: long\nprotocol: abd\n---\n" + strings.Repeat("call W1 write v\nuntil flight() == 0\n", ops)
		return allocatedBy(func() { replayRecording(t, []byte(file)) })
	}
	if ratio := allocated(200) / allocated(20); ratio > 15 {
		t.Errorf("200 operations allocate %.1f times as much as 20, want at most 15", ratio)
	}
}
