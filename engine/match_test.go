package engine_test

import (
	"strings"
	"testing"

	"synod/engine"
)

// Each case gives the messages in flight in two states, a choice in the left state and its match in
// the right one, or "none".
func TestMatchFindsTheCorrespondingMessage(t *testing.T) {
	for _, c := range []struct{ name, left, right, line, want string }{
		{"an exact match wins over an older message", "b m/1/x", "b m/1/y,b m/1/x", "deliver a>b m 1 (x)", "deliver a>b m 1 (x)"},
		{"the same address", "b m/1/x", "b m/1/y", "deliver a>b m 1 (x)", "deliver a>b m 1 (y)"},
		{"an exact match is not reused", "b m/1/x,b m/1/y", "b m/1/y", "deliver a>b m 1 (x)", "none"},
		{"the second of an address for the second", "b m/1/x,b m/1/y", "b m/1/u,b m/1/v", "drop a>b m 1 (y)", "drop a>b m 1 (v)"},
		{"one message does not match two", "b m/1/x,b m/1/y", "b m/1/u", "deliver a>b m 1 (y)", "none"},
		{"the only one of its kind", "b m/1,b n/1", "b m/2,b n/1", "deliver a>b m 1", "deliver a>b m 2"},
		{"the only one of its kind that is not there too", "b m/1,b m/7", "b m/2,b m/7", "deliver a>b m 1", "deliver a>b m 2"},
		{"not one of several of its kind", "b m/1,b m/2", "b m/3", "deliver a>b m 1", "none"},
		{"omitted fields are resolved in the source state", "b m/1/x,b n/1", "b n/1,b m/1/y", "deliver a>b m", "deliver a>b m 1 (y)"},
		{"an empty key is not a wildcard", "b m", "b m/1,b m/2", "deliver a>b m", "none"},
		{"another verb", "b m/1/x", "b m/1/y", "crash b", "crash b"},
	} {
		for _, network := range []engine.Network{engine.Bag, engine.SentSet} {
			if c.line[:4] == "drop" && network == engine.SentSet {
				continue
			}
			there := play(t, newWorld(t, newProbes(reactions{"a a.1 put x": send(strings.Split(c.left, ",")...)}, "a", "b"), engine.Config{Network: network}), "call a put x")
			here := play(t, newWorld(t, newProbes(reactions{"a a.1 put x": send(strings.Split(c.right, ",")...)}, "a", "b"), engine.Config{Network: network}), "call a put x")
			choice, err := engine.ParseChoice(c.line)
			if err != nil {
				t.Fatal(err)
			}
			got := "none"
			if full, err := here.Match(there, choice); err == nil {
				got = full.Line()
			}
			checkEqual(t, c.name+", "+network.String(), got, c.want)
		}
	}
}

func TestPartitionKeepsItsSidesOnOtherHosts(t *testing.T) {
	small := newWorld(t, newProbes(nil, "a", "b", "c"), engine.Config{})
	large := newWorld(t, newProbes(nil, "a", "b", "c", "d", "e"), engine.Config{})
	for _, c := range []struct {
		from, to   *engine.World
		line, want string
	}{
		{small, large, "partition a | b c", "partition a | b c d e"},
		{small, large, "partition a b | c", "partition a b d e | c"},
		{small, large, "partition a", "partition a"},
		{large, small, "partition a d | b c | e", "partition a | b c"},
		{large, small, "partition a b c | d e", ""},
		{large, small, "partition e", ""},
	} {
		choice, _ := engine.ParseChoice(c.line)
		got := ""
		if matched, err := c.to.Match(c.from, choice); err == nil {
			got = matched.Line()
		}
		checkEqual(t, c.line, got, c.want)
	}
}
