package command_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/session"
	"synod/ui/internal/session/command"
)

func openCluster(t *testing.T, name string) *session.Session {
	t.Helper()
	s, err := session.OpenFreePlay(name, "", 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Sim.Clients = false
	return s
}

var (
	advisedLines = regexp.MustCompile(`(?:the form is |; try |; write )(.+?)(?:, w[^;]*|;.*)?$|; (set .+)`)
	orSeparator  = regexp.MustCompile(`, | or `)
	argumentName = regexp.MustCompile(`\b[A-Z]{2,}\b`)
)

// followAdvice types each line that the refusal of a line advises, and returns their number.
func followAdvice(t *testing.T, cluster, line string, e command.Prompt) int {
	t.Helper()
	s := openCluster(t, cluster)
	result, _ := enter(s, line, e)
	m := advisedLines.FindStringSubmatch(result)
	if m == nil || !strings.HasPrefix(result, "refused") {
		return 0
	}

	sys := s.Timeline.Cursor().World.System()
	operands := []string{"1", "x"}
	for _, n := range sys.Nodes() {
		operands = append(operands, string(n.ID))
	}

	forms := orSeparator.Split(m[1]+m[2], -1)
	for _, form := range forms {
		var got string
		works := func(operand string) bool {
			var reading command.ParsedLine
			got, reading = enter(openCluster(t, cluster), argumentName.ReplaceAllString(form, operand), e)
			return !strings.HasPrefix(got, "refused") && (reading.Setting == "" || command.CheckSetting(reading.Setting, sys) == nil)
		}
		if !slices.ContainsFunc(operands, works) {
			t.Errorf("%s in %s, entrance %d: %q; for %s, got %q, want it accepted", line, cluster, e, result, form, got)
		}
	}
	return len(forms)
}

func TestAdviceOnARequestWorksInEveryCluster(t *testing.T) {
	testenv.NeedLong(t, "it types every request in every cluster")

	var clusters []string
	for _, p := range presets.Protocols() {
		if !p.Outside {
			clusters = append(clusters, p.Name)
		}
	}
	for _, system := range playbook.Systems() {
		clusters = append(clusters, system.Name)
	}

	for _, cluster := range clusters {
		sys := openCluster(t, cluster).Timeline.Cursor().World.System()
		client := outlook.ListClients(sys)[0]
		words := []string{"put", "get", "read", "write", "raed"}
		for _, spec := range sys.CallSpecs(client) {
			words = append(words, spec.Name)
		}
		slices.Sort(words)

		advised := followAdvice(t, cluster, "xyzzy", command.Screen) + followAdvice(t, cluster, "xyzzy now", command.Requests)
		for _, word := range slices.Compact(words) {
			for _, line := range []string{word, string(client) + " " + word + " z", word + " x to 5"} {
				advised += followAdvice(t, cluster, line, command.Screen)
			}
		}
		if advised == 0 {
			t.Errorf("%s: got no advice, want some", cluster)
		}
	}
}

func TestRefusalNamesTheRequestsOfThisCluster(t *testing.T) {
	for _, c := range [][3]string{
		{"raft", "c1 write z", "; try append VALUE or read"},
		{"raft", "write", "; try append VALUE or read"},
		{"raft", "promote S2", "; set members: 3"},
		{"etcd", "read", "; try put KEY VALUE or get KEY"},
		{"etcd", "put x", "the form is put KEY VALUE"},
		{"etcd", "get x from S2", "; write get x via S2"},
		{"etcd", "c2 get x", "does call c2 get x"},
		{"etcd", "unlock door", "the client cannot unlock: it has no key for a lock"},
		{"quorum", "store this in x", "for each argument"},
		{"quorum", "start the clients", "; try step"},
		{"paxos", "stop crashing", "; try step"},
		{"paxos", "stop A9", "there is no host A9"},
		{"paxos", "undo the crash", "undo alone takes back"},
	} {
		if got, _ := enter(openCluster(t, c[0]), c[1], command.Screen); !strings.Contains(got, c[2]) {
			t.Errorf("%s in %s: got %q, want %q", c[1], c[0], got, c[2])
		}
	}
}

func TestListOfRequestsTakesAnOperationNamedLikeACommand(t *testing.T) {
	checkLine(t, "journal", "edit", command.Requests, "does call ")
}
