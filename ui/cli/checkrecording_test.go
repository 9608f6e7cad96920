package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/engine/variant"
	"synod/internal/testenv"
	"synod/ui/internal/narrate"
	"synod/ui/internal/storage/recfile"
)

const latestRecordings = "../../presets/testdata/recordings/2026-12-30/"

func runOnText(text string, args ...string) (status int, output string) {
	var out bytes.Buffer
	return Main(args, strings.NewReader(text), &out, &out), out.String()
}

// expectViolationFailsCheck checks a recording if its run has violated a guarantee, and reports whether it has.
func expectViolationFailsCheck(t *testing.T, name, recording string) bool {
	s, _, err := recfile.Load(name, []byte(recording))
	if err != nil || s.Head.Encoding == 0 {
		return false
	}
	recfile.EndAt(s, "")
	played, err := playToShow(s)
	if err != nil || len(narrate.Violations(played.End)) == 0 {
		return false
	}

	// The limit only shortens the search for the main invariant, which need not finish.
	if status, out := runOnText(recording, "check", "-", "--max-states", "300"); status != exitFailure || !strings.Contains(out, "YES") {
		t.Errorf("%s: got status %d, want %d and YES:\n%s", name, status, exitFailure, out)
	}
	return true
}

func TestCheckFailsEveryPinnedRecordingWithAViolation(t *testing.T) {
	releases := testenv.Pick("2026-12-30", "2026-12-[23][09]*")
	files, _ := filepath.Glob(latestRecordings + "../" + releases + "/*.synod")
	violated := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if expectViolationFailsCheck(t, file, string(text)) {
			violated++
		}
	}
	if violated < 4 {
		t.Errorf("got %d recordings with a violation, want at least 4", violated)
	}
}

func TestCheckFailsEveryRandomRunWithAViolation(t *testing.T) {
	testenv.NeedLong(t, "it records and checks random runs")
	clusters := []string{
		"store --with -tombstones", "store --with -persist-before-ack", "store --with -compare-versions",
		"store --with -unknown-is-not-failed",
		"paxos --with -persist-promise", "paxos --with -quorum-of-votes", "paxos --with -persist-tried", "paxos --with -check-promise",
	}
	violated := 0
	for seed := range 64 {
		cluster, random := clusters[seed%len(clusters)], rand.New(rand.NewPCG(uint64(seed), 1))
		node := map[bool]string{true: "A", false: "dev"}[strings.HasPrefix(cluster, "paxos")]
		input := "loss 20\n"
		for range 6 {
			victim := 1 + random.IntN(3)
			input += fmt.Sprintf("play %d\ncrash %s%d\nplay %d\nrestart %[2]s%[3]d\n", 1+random.IntN(6), node, victim, 1+random.IntN(6))
		}

		useRecordingFolder(t)
		runOnText(input, strings.Fields(fmt.Sprint("play --plain ", cluster, " --seed ", seed+1))...)
		files, _ := filepath.Glob(filepath.Join(os.Getenv("XDG_DATA_HOME"), "synod/*/*.synod"))
		text, err := os.ReadFile(files[0])
		if err != nil {
			t.Fatal(err)
		}
		if expectViolationFailsCheck(t, fmt.Sprint(cluster, " --seed ", seed+1), string(text)) {
			violated++
		}
	}
	if want := 12; violated < want {
		t.Errorf("got %d runs with a violation, want at least %d", violated, want)
	}
}

func TestRecordingIsCheckedForWhatItHasViolated(t *testing.T) {
	for _, row := range []struct{ flags, answer, property string }{
		{"", "yes", "NO-RESURRECT"},
		{"--property NO-STALE-AFTER-ACK", "no", "NO-STALE-AFTER-ACK"},
		{"--at 1", "no", "NO-STALE-AFTER-ACK"},
	} {
		_, out := runMain(append([]string{"check", latestRecordings + "store-delete-comes-back.synod", "--json"},
			strings.Fields(row.flags)...)...)
		var got Checked
		if err := json.Unmarshal([]byte(out), &got); err != nil || got.Answer != row.answer || got.Property != row.property {
			t.Errorf("check %s: got %s about %s (%v), want %s about %s", row.flags, got.Answer, got.Property, err, row.answer, row.property)
		}
	}
}

func TestFileFromANewerReleaseSaysSo(t *testing.T) {
	text, err := os.ReadFile(latestRecordings + "store-undo-after-rewind-since.synod")
	if err != nil {
		t.Fatal(err)
	}
	newer := strings.Replace(string(text), "encoding: 9", fmt.Sprint("encoding: ", variant.EncodingVersion+1), 1)
	if status, out := runOnText(newer, "run", "-"); status != 0 {
		t.Errorf("got status %d for a file that can be read, want 0:\n%s", status, out)
	}

	for _, change := range [][2]string{
		{"&since=", "&until="},
		{"protocol:", "colour: red\nprotocol:"},
		{"protocol:", "off: [some-new-rule]\nprotocol:"},
		{"\n---\n", "\n---\nteleport dev1\n"},
		{"\n---\n", "\n---\ncall c1 increment k\n"},
	} {
		for _, file := range []string{newer, string(text)} {
			status, out := runOnText(strings.Replace(file, change[0], change[1], 1), "run", "-")
			saysNewer := strings.Contains(out, "a newer synod wrote")
			if status == 0 || saysNewer != (file == newer) {
				t.Errorf("with %q: got status %d and\n%s\nwant an error that blames a newer synod: %t",
					change[1], status, out, file == newer)
			}
		}
	}
}
