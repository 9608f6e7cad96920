package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"synod/internal/testenv"
)

func TestReleasedProgramRecordingReplaysWithoutTheProgram(t *testing.T) {
	status, out := runMain("run", "testdata/own-broadcast-2026-12-25.run")
	if status != 1 {
		t.Errorf("exit status = %d, want 1 for the failing expectation", status)
	}
	for _, want := range []string{`broken("KEPT") is true`, "4 steps", "#d5035392ff217ff0"} {
		if !strings.Contains(out, want) {
			t.Errorf("output lacks %q:\n%s", want, out)
		}
	}
}

// Each row has the steps and the last fingerprint that release 6a9432f3 gave without the settings.
func TestUpgradeStepsRestoreTheReleasedSeededRuns(t *testing.T) {
	fingerprint := regexp.MustCompile(` #([0-9a-f]{16})\b`)
	for settings, want := range map[string]string{
		"paxos opening=none":                                              "32 b446cb80c41d11db",
		"quorum opening=none put-reply=siblings":                          "53 8d54af9c16ffac6b",
		"multi-paxos opening=none resend=open announce=false nacks=false": "202 bf9438bb1fe1e328",
		"kafka steady=false":                                              "165 9b1402a19621c03e",
		"hdfs steady=false":                                               "236 01d48957691b506b",
		"gfs steady=false":                                                "319 f2f579f628c0fe9d",
		"write-all steady=false":                                          "111 a2591ebb86499fe3",
		"riak put-reply=siblings":                                         "110 bce2c7d132cc9c06",
	} {
		steps := fingerprint.FindAllStringSubmatch(recordPipe(t, settings+" --seed 7", "play 40\n"), -1)
		if got := fmt.Sprint(len(steps), " ", steps[len(steps)-1][1]); got != want {
			t.Errorf("%s: got %s, want %s", settings, got, want)
		}
	}
}

func TestLinkToBuiltInScenarioOpens(t *testing.T) {
	_, want := runMain("run", "basic-paxos")
	_, url := runMain("export", "basic-paxos", "--format", "link", "--site", "https://example.org/")
	for _, arg := range []string{strings.TrimSpace(url), "#basic-paxos", "https://example.org/#basic-paxos@3"} {
		if status, got := runMain("run", arg); status != 0 || got != want {
			t.Errorf("run %s: got status %d and\n%s\nwant the output of run basic-paxos", arg, status, got)
		}
	}
}

// releasedModule holds what synod new wrote in release 6078577f7, without its go.mod and its copy of synod, so
// that it builds against this source.
const releasedModule = "./testdata/module"

func TestReleasedModuleBuildsAndRuns(t *testing.T) {
	testenv.NeedLong(t, "it links two programs")
	program := filepath.Join(t.TempDir(), "register.exe")
	for _, args := range [][]string{{"test", releasedModule}, {"build", "-o", program, releasedModule}} {
		if output, err := exec.Command("go", args...).CombinedOutput(); err != nil {
			t.Fatalf("go %s: %v\n%s", args[0], err, output)
		}
	}
	for _, row := range []struct {
		args, want string
		status     int
	}{
		{"run failover", "its only expectation holds", 0},
		{"grade", "failover", 0},
		{"check failover --off confirm-reads", "YES", 1},
		{"play register --plain --seed 7636", "returns ok", 0},
	} {
		cmd := exec.Command(program, strings.Fields(row.args)...)
		cmd.Env = append(os.Environ(), "XDG_DATA_HOME="+t.TempDir(), "XDG_CONFIG_HOME="+t.TempDir())
		cmd.Stdin = strings.NewReader("play 60\nquit\n")
		output, err := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != row.status || !strings.Contains(string(output), row.want) {
			t.Errorf("%s: got %v, want status %d and %q in:\n%s", row.args, err, row.status, row.want, output)
		}
	}
}
