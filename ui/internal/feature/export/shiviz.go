package export

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

// networkHost is the pseudo-host for events between hosts. networkHostAlt replaces it if a real
// host has that name; host names cannot contain parentheses.
const networkHost, networkHostAlt = "network", "(network)"

// jsObjectMembers are the properties that every JavaScript object inherits. ShiViz stores hosts in
// objects, and would mistake these names for existing hosts.
var jsObjectMembers = []string{
	"constructor",
	"hasOwnProperty",
	"isPrototypeOf",
	"propertyIsEnumerable",
	"toLocaleString",
	"toString",
	"valueOf",
}

// ErrNoEvents is returned by ShiViz for a range without steps, since ShiViz cannot open an empty
// log.
var ErrNoEvents = errors.New("no step is taken, and ShiViz opens no empty log")

// ShiViz writes a range of a run as a log in ShiViz's default format: for each step, a description
// and then the host and its vector clock. The clocks count only events in the range.
func ShiViz(out io.Writer, r *transcript.PlayedRun, s Stretch) error {
	line := r.Line()
	var causes timeline.Causes
	causes.Follow(line)
	hosts := r.Start.System().Hosts()
	if max(1, s.From) > min(s.To, len(line)-1) {
		return ErrNoEvents
	}
	names, network := shivizHosts(r.Start.System())
	before, known, networkEvents, b := make([]int, len(hosts)), make([]int, len(hosts)), 0, bufio.NewWriter(out)
	b.WriteString("\n\n") // ShiViz reads a file's first two lines as its patterns; empty ones select the defaults
	for step := 1; step <= min(s.To, len(line)-1); step++ {
		e := causes.Event(step)
		if step < s.From {
			if e.Host >= 0 {
				before[e.Host]++
			}
			continue
		}
		at, clock := network, known
		var counts []string
		if e.Host >= 0 {
			at, clock = names[e.Host], e.Clock
		} else {
			networkEvents++
			counts = append(counts, fmt.Sprintf("%q:%d", network, networkEvents))
			for h, n := range e.Clock {
				known[h] = max(known[h], n) // ShiViz treats the network as one host, whose clock must not decrease
			}
		}
		for h, n := range clock {
			if n > before[h] {
				counts = append(counts, fmt.Sprintf("%q:%d", names[h], n-before[h]))
			}
		}
		text := shivizEvent(line[step])
		if missing := narrate.MissingCorrection(r.Start.System()); missing != "" && step == max(1, s.From) {
			text += " (" + missing + ")" // the format has no header
		}
		for _, d := range delaysAfter(r, line[step]) {
			text += " " + d.Text
		}
		fmt.Fprintf(b, "%s\n%s {%s}\n", narrate.Clean(text), at, strings.Join(counts, ", "))
	}
	return b.Flush()
}

// shivizEvent describes a step and its outcomes on one line.
func shivizEvent(p *timeline.Point) string {
	report := narrate.Tell(p)
	text := explain.DescribeDelaysBefore(p) + report.Did
	for _, e := range report.Events {
		text += " " + strings.TrimSuffix(e.String(), ".") + "."
	}
	return text
}

// shivizHosts returns distinct names, safe for ShiViz, for the hosts and for the network.
func shivizHosts(sys *engine.System) (names []string, network string) {
	network = networkHost
	for _, h := range sys.Hosts() {
		name := sys.Protocol().NodeName(engine.NodeID(h))
		if slices.Contains(jsObjectMembers, name) {
			name += "(" + string(h) + ")"
		}
		if name == networkHost {
			network = networkHostAlt
		}
		names = append(names, name)
	}
	return names, network
}
