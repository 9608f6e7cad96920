package cli

import (
	"bytes"
	"cmp"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/adrg/xdg"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/playback/playbook"
	"synod/ui/run"
)

// A line that a release has executed in a pipe keeps its effect. testdata/released/RELEASE/lines.txt has those of the
// generated lines that the release executed, unless an earlier file has them with the same effect.
//
// SYNOD_RELEASE=NAME writes the file of a new release. With SYNOD_RELEASED_PROGRAM=PATH, the effects are those of that
// program instead of this source.

// pinnedCluster is where the lines are typed.
type pinnedCluster struct {
	name   string // for run.Play
	before string // the input that leads to a state in which most verbs apply
}

var pinnedClusters = []pinnedCluster{
	{"paxos", "call P1 propose pear\nstep 4\ncrash A3\n"},
	{"quorum", "call c1 put lunch soup\nstep 2\ncrash dev3\n"},
	{"etcd", "fire S1 election\nstep 2\ncrash S3\n"},
}

// correctedLines matches the lines that a release has misread, with the reason for the correction.
var correctedLines = []struct{ release, pattern, reason string }{
	{"2026-12-29", `^set \S+=`, "it asks for a setting, but wrote a key"},
}

func TestReleasedLinesKeepTheirEffect(t *testing.T) {
	useRecordingFolder(t)
	if release := os.Getenv("SYNOD_RELEASE"); release != "" {
		pinLines(t, release)
	}
	checkPinnedLines(t, testenv.Pick(200, 8))
}

//synod:release
func TestAllReleasedLinesKeepTheirEffect(t *testing.T) {
	testenv.NeedLong(t, "it runs thousands of pipes")
	useRecordingFolder(t)
	checkPinnedLines(t, 1)
}

// onceBroken matches the lines that a release has broken. They are in every sample.
var onceBroken = regexp.MustCompile(`^set (speed|n|loss) 2$|^set read true$|^forward|^expect !broken.*WRITES-MEET`)

// checkPinnedLines checks one in so many lines.
func checkPinnedLines(t *testing.T, stride int) {
	files, _ := filepath.Glob("testdata/released/*/lines.txt")
	if len(files) == 0 {
		t.Fatal("no release has pinned lines")
	}

	for _, file := range files {
		release := releaseOf(file)
		for i, pin := range readLines(t, file) {
			fields := strings.Split(pin, " | ")
			name, line, want := fields[0], fields[1], fields[2]
			if (i%stride != 0 && !onceBroken.MatchString(line)) || isCorrected(release, line) {
				continue
			}

			cluster := pinnedClusters[slices.IndexFunc(pinnedClusters, func(c pinnedCluster) bool { return c.name == name })]
			if got, refusals := cluster.pipe(t, line); got != want || refusals != nil {
				t.Errorf("%s, %s: got %s %q, want %s as in release %s", name, line, got, refusals, want, release)
			}
		}
	}
}

func releaseOf(file string) string { return filepath.Base(filepath.Dir(file)) }

func isCorrected(release, line string) bool {
	for _, c := range correctedLines {
		if c.release == release && regexp.MustCompile(c.pattern).MatchString(line) {
			return true
		}
	}
	return false
}

func useRecordingFolder(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_DATA_HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	xdg.Reload()
}

var (
	refusalLine  = regexp.MustCompile(`(?m)^No: .*`)
	recordedStep = regexp.MustCompile(` #[0-9a-f]{16}( \+[\d.]+s)?`)
)

// pipe types some lines and lets the cluster go on. The effect is the exit status, the number of recorded steps, and a
// hash of their fingerprints and times.
func (c pinnedCluster) pipe(t *testing.T, lines ...string) (effect string, refusals []string) {
	args := []string{"play", c.name, "--plain", "--seed", "1", "--no-clients"}
	input := strings.NewReader(c.before + strings.Join(lines, "\n") + "\nstep 3\n")

	var output bytes.Buffer
	var status int
	if program := os.Getenv("SYNOD_RELEASED_PROGRAM"); program != "" {
		cmd := exec.Command(program, args...)
		cmd.Stdin, cmd.Stdout = input, &output
		_ = cmd.Run() // the status says how it went
		status = cmd.ProcessState.ExitCode()
	} else {
		status = Main(args, input, &output, io.Discard)
	}

	recordings, _ := filepath.Glob(filepath.Join(xdg.DataHome, "synod/*/*.synod"))
	if len(recordings) != 1 {
		t.Fatalf("%s, %q: got status %d and the recordings %q, want one\n%s", c.name, lines, status, recordings, &output)
	}
	text, err := os.ReadFile(recordings[0])
	if err := cmp.Or(err, os.Remove(recordings[0])); err != nil {
		t.Fatal(err)
	}

	steps := recordedStep.FindAll(text, -1)
	effect = fmt.Sprintf("%d %d %08x", status, len(steps), crc32.ChecksumIEEE(bytes.Join(steps, nil)))
	return effect, refusalLine.FindAllString(output.String(), -1)
}

// pinLines writes the file of a release.
func pinLines(t *testing.T, release string) {
	path := filepath.Join("testdata/released", release, "lines.txt")
	files, _ := filepath.Glob("testdata/released/*/lines.txt")
	isPinned := map[string]bool{}
	for _, file := range files {
		for _, pin := range readLines(t, file) {
			line := strings.Split(pin, " | ")[1]
			if file != path && !isCorrected(releaseOf(file), line) {
				isPinned[pin] = true
			}
		}
	}

	text := []byte("# cluster | line | exit status, number of steps, hash of the steps; see released_lines_test.go\n")
	for _, cluster := range pinnedClusters {
		for _, group := range cluster.generateLines(t) {
			for _, pin := range cluster.pinExecuted(t, group) {
				if !isPinned[pin] {
					text = fmt.Appendln(text, pin)
				}
			}
		}
	}
	if err := cmp.Or(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, text, 0o644)); err != nil {
		t.Fatal(err)
	}
}

// pinExecuted returns a pin for each line that is executed. A refused line changes nothing, so one pipe shows whether
// there is any.
func (c pinnedCluster) pinExecuted(t *testing.T, lines []string) (pins []string) {
	if _, refusals := c.pipe(t, lines...); len(refusals) == len(lines) {
		return nil
	}

	for _, line := range lines {
		if effect, refusals := c.pipe(t, line); refusals == nil {
			pins = append(pins, c.name+" | "+line+" | "+effect)
		}
	}
	return pins
}

// generateLines combines each verb with the names of the cluster's settings and nodes, and each property with held and
// broken. The lines of a group have the same form.
func (c pinnedCluster) generateLines(t *testing.T) (groups [][]string) {
	session, err := run.Play(c.name, "", 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	sys := session.Time.Start().World.System()
	settings, nodes := listSettingNames(sys.Protocol()), sys.NodeNames()
	properties := prose.FormatEach(sys.AllProperties(), func(p engine.Property) string { return p.ID })

	add := func(names []string, formats ...string) {
		for _, format := range formats {
			groups = append(groups, prose.FormatEach(names, func(name string) string { return fmt.Sprintf(format, name) }))
		}
	}
	for _, verb := range listVerbs(sys.Protocol()) {
		add(settings, verb+" %s", verb+" %s 2")
		add(nodes, verb+" %s", verb+" %s 2", verb+" %s "+nodes[1])
	}

	add(settings, "set %s true", "set %s off", "set %s pear", "set %s=2", "set %s to 2", "%s 2", "%s=2")
	add(sys.Protocol().Switches(), "set %s off")
	add(properties, "expect held(%q)", "expect !held(%q)", "expect broken(%q)", "expect !broken(%q)", "watch held(%q)", "until broken(%q)")
	return groups
}

// listVerbs returns the words that start a line, except for the commands that ignore the rest of it.
func listVerbs(p *engine.Protocol) []string {
	verbs := slices.Concat(script.Words(), strings.Fields("set write read kill stop start isolate step run state clients latency loss"))
	for _, role := range p.Roles {
		for _, call := range role.Calls {
			verbs = append(verbs, call.Name)
		}
	}
	slices.Sort(verbs)
	return slices.Compact(verbs)
}

// listSettingNames returns the names of the parameters and of the scheduler's settings, and the first words of switches.
func listSettingNames(p *engine.Protocol) []string {
	names := strings.Fields("speed latency loss clients network seed")
	for _, param := range p.Params {
		names = append(names, param.Name)
	}
	for _, s := range playbook.Of(p.Name).Switches {
		names = append(names, strings.Fields(s.Name)[0])
	}
	slices.Sort(names)
	return slices.Compact(names)
}
