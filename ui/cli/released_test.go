package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/adrg/xdg"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"synod/internal/testenv"
)

// testdata/released lists the commands, flags, settings, keys, JSON fields and chapter titles of each
// release. All of them must still exist. SYNOD_RELEASE=NAME writes the current list, for a new release.

// correctedInterface has the items that were wrong, with what has replaced them.
var correctedInterface = map[string]string{
	"json export .states[].flight.#map[][] float64": "json export .states[].flight.#map[][].#bigint string", // ITF allows no bare integer
}

func TestReleasedInterfaceStillExists(t *testing.T) {
	now := publicInterface(t)
	if name := os.Getenv("SYNOD_RELEASE"); name != "" {
		if err := os.WriteFile(filepath.Join("testdata/released", name+".txt"), []byte(strings.Join(now, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	releases, err := filepath.Glob("testdata/released/*.txt")
	if err != nil || len(releases) == 0 {
		t.Fatalf("no releases (%v)", err)
	}
	for _, release := range releases {
		text, err := os.ReadFile(release)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			line = strings.TrimSpace(line)
			if !slices.Contains(now, cmp.Or(correctedInterface[line], line)) {
				t.Errorf("removed since release %s: %s", strings.TrimSuffix(filepath.Base(release), ".txt"), line)
			}
		}
	}
}

// publicInterface lists what scripts may rely on, one item per line.
func publicInterface(t *testing.T) []string {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_DATA_HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	xdg.Reload()
	var out []string
	add := func(format string, args ...any) { out = append(out, fmt.Sprintf(format, args...)) }
	var commands func(cmd *cobra.Command)
	commands = func(cmd *cobra.Command) {
		add("command %s", cmd.CommandPath())
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			add("flag %s --%s", cmd.CommandPath(), f.Name)
			if f.Shorthand != "" {
				add("flag %s -%s", cmd.CommandPath(), f.Shorthand)
			}
		})
		for _, c := range cmd.Commands() {
			commands(c)
		}
	}
	commands((&app{}).rootCommand())
	addChapterTitles(t, add)
	for _, line := range []string{
		"run promise-lost --json", "run most-frequent-wins --json", "run raft-figure-8 --json", "list --json", "check promise-lost --at 5 --json", "check first-steps --json",
		"check basic-paxos --json", // its follow-up searches do not all finish
		"check chosen-but-unknown --at chosen --node P2 --unknown chosen() --json", "walk promise-lost --runs 2000 --seed 7 --json",
		"walk fixed-pause --timed --runs 20 --seed 7 --json", "course export", "quorum --n 5 --r 2 --w 4 --p 0.01 --json",
		"quorum --sets A1+A2,A2+A3,A1+A3 --partition A1+A2,A3 --json", "staleness --n 3 --r 1 --w 1 --latency lnkd-disk --trials 2000 --json",
		"export promise-lost --format json", "export promise-lost --format itf", "config --json",
	} {
		var stdout, stderr bytes.Buffer
		Main(strings.Fields(line), strings.NewReader(""), &stdout, &stderr)
		var doc any
		if err := json.Unmarshal(stdout.Bytes(), &doc); err != nil {
			t.Fatalf("synod %s: %v: %s", line, err, &stderr)
		}
		if line == "config --json" {
			addKeysAndSettings(doc.(map[string]any), add)
		}
		addJSONPaths(doc, "", func(path string) { add("json %s %s", strings.Fields(line)[0], path) })
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// addChapterTitles adds the titles that --steps accepts for built-in scenarios: today's and the former ones.
func addChapterTitles(t *testing.T, add func(string, ...any)) {
	files, _ := filepath.Glob("../../presets/scenarios/*/*.synod")
	lessons, _ := filepath.Glob("../../presets/course/*.synod")
	tour, _ := filepath.Glob("../../presets/course/tour/*.synod")
	for _, file := range slices.Concat(files, lessons, tour) {
		for _, line := range readLines(t, file) {
			if title, ok := strings.CutPrefix(line, "== "); ok {
				add("chapter %s: %s", scriptBaseName(file), title)
			}
		}
	}
	for _, line := range readLines(t, "../export/renamed_chapters.txt") {
		fields := strings.Split(line, " | ")
		add("chapter %s: %s", fields[0], fields[1])
	}
}

// readLines returns the lines of a file, except for blank ones and comments.
func readLines(t *testing.T, file string) []string {
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(strings.Split(string(text), "\n"), func(line string) bool { return line == "" || line[0] == '#' })
}

// addKeysAndSettings adds the settings and key bindings of a synod config --json document.
func addKeysAndSettings(doc map[string]any, add func(string, ...any)) {
	for _, s := range doc["settings"].([]any) {
		add("setting %s", s.(map[string]any)["name"])
	}
	for _, k := range doc["keys"].([]any) {
		action := k.(map[string]any)
		for _, key := range action["keys"].([]any) {
			add("key %s: %s", key, action["action"])
		}
	}
}

// addJSONPaths adds the path and type of each leaf of a JSON document.
func addJSONPaths(v any, path string, add func(string)) {
	switch v := v.(type) {
	case map[string]any:
		for name, inner := range v {
			addJSONPaths(inner, path+"."+name, add)
		}
	case []any:
		for _, inner := range v {
			addJSONPaths(inner, path+"[]", add)
		}
	case nil:
	default:
		add(path + " " + fmt.Sprintf("%T", v))
	}
}

// storedData holds files that the release of 2026-12-25 wrote for its users.
const storedData = "testdata/released/2026-12-25"

func TestReleasedProgramRecordingReplaysWithoutTheProgram(t *testing.T) {
	status, out := runMain("run", filepath.Join(storedData, "own-broadcast.run"))
	if status != 1 {
		t.Errorf("exit status = %d, want 1 for the failing expectation", status)
	}
	for _, want := range []string{`broken("KEPT") is true`, "4 steps", "#d5035392ff217ff0"} {
		if !strings.Contains(out, want) {
			t.Errorf("output lacks %q:\n%s", want, out)
		}
	}
}

func TestReleasedSeededPipesGiveTheSameRun(t *testing.T) {
	fingerprint := regexp.MustCompile(` #([0-9a-f]{16})\b`)
	files, _ := filepath.Glob("testdata/released/*/pipes.txt")
	var pipes []string
	for _, file := range files {
		pipes = append(pipes, readLines(t, file)...)
	}

	for _, line := range testenv.Sample(t, pipes, 7) {
		fields := strings.Split(line, " | ")
		args, input, want := fields[0], strings.ReplaceAll(fields[1], "; ", "\n")+"\n", fields[2]

		steps := fingerprint.FindAllStringSubmatch(recordPipe(t, args, input), -1)
		if got := fmt.Sprint(len(steps), " ", steps[len(steps)-1][1]); got != want {
			t.Errorf("%s: got %s", line, got)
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

// releasedModule holds what synod new wrote in the release of 2026-12-26, without its go.mod and its
// copy of synod, so that it builds against this source.
const releasedModule = "./testdata/released/2026-12-26/module"

func TestReleasedModuleBuildsAndRuns(t *testing.T) {
	testenv.NeedLong(t, "it links two programs")
	program := filepath.Join(t.TempDir(), "commit.exe")
	for _, args := range [][]string{{"test", releasedModule}, {"build", "-o", program, releasedModule}} {
		if output, err := exec.Command("go", args...).CombinedOutput(); err != nil {
			t.Fatalf("go %s: %v\n%s", args[0], err, output)
		}
	}
	for _, row := range []struct {
		args, want string
		status     int
	}{
		{"run transfer", "its only expectation holds", 0},
		{"grade", "transfer", 0},
		{"check transfer --off wait-for-word", "YES", 1},
		{"play commit --plain --seed 7636", "returns committed", 0},
	} {
		cmd := exec.Command(program, strings.Fields(row.args)...)
		cmd.Env = append(os.Environ(), "XDG_DATA_HOME="+t.TempDir(), "XDG_CONFIG_HOME="+t.TempDir())
		cmd.Stdin = strings.NewReader("play 10\nquit\n")
		output, err := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != row.status || !strings.Contains(string(output), row.want) {
			t.Errorf("%s: got %v, want status %d and %q in:\n%s", row.args, err, row.status, row.want, output)
		}
	}
}
