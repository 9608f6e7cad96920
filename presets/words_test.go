package presets_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/timeline"
	"synod/presets"
)

// wordScripts call every operation that takes a word. K and V stand for two words, and K2 and V2 for
// two more that begin like them. All messages are delivered after each line.
var wordScripts = []struct{ protocol, settings, lines string }{
	{"paxos", "", "call P1 propose V; call P2 propose V2"},
	{"naive-paxos", "", "call C1 propose V; fire C1 round; call C2 propose V2; fire C2 round"},
	{"pmmc", "clients=2", "fire L1 scout; call k1 request V; call k2 request V2; fire L2 scout; call k1 request K"},
	{"fast-paxos", "", "fire C1 open; call P1 propose V"},
	{"multi-paxos", "", "fire S1 lead; call c1 put K V; call c2 put K2 V2; call c1 get K; call c1 cas K V V2; call S1 snapshot; fire S2 lead; call c2 get K via S2"},
	{"multi-paxos", "resource=true", "fire S1 lead; call c1 add K 2; call c1 lock K; call c2 lock K2; call c2 lock K; call c1 write V; call c2 seize K; call c2 unlock K"},
	{"caspaxos", "", "call P1 set V; call P1 read; call P1 cas V V2; call P1 cas V K; call P1 read"},
	{"lightweight-transactions", "", "call X1 insert V; call X1 update V V2; call X1 update V K; call X1 read; call X1 write K; call X1 read"},
	{"abd", "", "call W1 write V; call R1 read; call W1 write V2; call R2 read"},
	{"quorum", "nodes=3 n=3", "call c1 put K V; call c2 put K V2; call c1 put K2 V2; call c1 get K; call c1 put K V; call c2 get K2; call c1 delete K; call c2 get K"},
	{"quorum", "nodes=3 n=3 versions=lww", "call c1 put K V; call c2 put K V2; call c1 get K"},
	{"quorum", "nodes=3 n=3", "crash dev3; call c1 put K V via dev1; call c1 put K2 V2 via dev1; restart dev3; call dev3 exchange dev1; call c2 get K via dev3"},
	{"naive-quorum", "", "call F1 put K V; call F2 get K"},
	{"write-all", "clients=2", "call c1 append V; fire R2 fetch; fire R3 fetch; fire R2 fetch; fire R3 fetch; call c2 read"},
	{"raft", "", "fire S1 election; call c1 append V; call c1 read; fire S2 election; call c1 append V2 via S2; call c1 read via S2"},
	{"raft", "machine=keys compact-every=1", "fire S1 election; call c1 put K V; call c1 put K2 V2; fire S1 compact; call c1 get K; call c1 peek K2; fire S2 election; call c1 get K2 via S2"},
	{"raft", "machine=keys clients=3 resource=true", "fire S1 election; call c1 lock K; call c2 lock K2; call c3 lock K; call c1 put V K owner; call c1 write V; call c1 unlock; call c2 get V"},
	{"raft", "machine=queue clients=2", "fire S1 election; call c1 publish V; call c1 publish V2; call c2 consume; call c2 nack; call c2 ack; call c2 ack"},
	{"zab", "", "call c1 write V; call c1 read; call c1 write V2 via p2; call c1 read via p3"},
	{"zab", "tree=true clients=3 resource=true", "call c1 lock K; call c2 lock K2; call c3 lock K; call c1 store V; call c1 unlock; call c3 unlock"},
	{"replicas", "", "call P1 write K V; call P1 write K2 V2; call P2 read K"},
}

// A word's spelling must not matter: a run with punctuation or another script in its words equals the
// run with plain words.
func TestOperationsAcceptEveryCharacterOfAWord(t *testing.T) {
	for _, row := range wordScripts {
		start := enginetest.Setup{Settings: row.settings}.World(t, findProtocol(row.protocol))
		want := playWords(t, start, row.lines, "x")
		for _, infix := range []string{".", "_", "-", "/", ":", "+", ":0:", "/:+.-_", "é", "水", "कि"} {
			if got := playWords(t, start, row.lines, infix); got != want {
				t.Errorf("%s %s, with %q in each word: got\n%s\nwant\n%s", row.protocol, row.settings, infix, got, want)
			}
		}
	}
}

// playWords plays the lines with infix in each word, and returns the results and the violations, with
// the words as they are in the lines.
func playWords(t *testing.T, start *engine.World, lines, infix string) string {
	t.Helper()
	words := []string{"K2", "key" + infix + "2", "K", "key" + infix + "1", "V2", "val" + infix + "2", "V", "val" + infix + "1"}
	run := timeline.New(start)
	take := func(c engine.Choice) {
		if _, err := run.Take(c); err != nil {
			t.Fatalf("%s: %s: %v", start.System().Protocol().Name, c.Line(), err)
		}
	}
	for line := range strings.SplitSeq(strings.NewReplacer(words...).Replace(lines), "; ") {
		take(enginetest.Choice(t, line))
		for w := run.Cursor().World; len(w.Flight()) > 0 && run.Cursor().Step < 1000; w = run.Cursor().World {
			next, verb := w.Flight()[0], engine.DeliverMsg
			if !w.Up(next.To) {
				verb = engine.DropMsg
			}
			take(next.Choice(verb))
		}
	}
	var report strings.Builder
	for _, op := range run.Cursor().World.History().Ops() {
		fmt.Fprintln(&report, op.ID, op.Name, op.Outcome, op.Value)
	}
	for _, tally := range run.Cursor().Score {
		if tally.Broken != "" {
			fmt.Fprintln(&report, "violated:", tally.Broken)
		}
	}
	slices.Reverse(words)
	return strings.NewReplacer(words...).Replace(report.String())
}

func TestWordScriptsCallEveryOperationThatTakesAWord(t *testing.T) {
	isWord := func(arg engine.ArgSpec) bool {
		return slices.Contains([]string{"key", "value", "old", "lock", "message", "op", "word"}, arg.Name)
	}
	for _, p := range presets.Protocols() {
		if p.Name == "own" { // its nodes are external programs
			continue
		}
		scripts := ""
		for _, row := range wordScripts {
			if row.protocol == p.Name {
				scripts += row.lines + "; "
			}
		}
		for _, role := range p.Roles {
			for _, call := range role.Calls {
				if slices.ContainsFunc(call.Args, isWord) && !strings.Contains(scripts, " "+call.Name+" ") {
					t.Errorf("no script of %s calls %s", p.Name, call.Name)
				}
			}
		}
	}
}
