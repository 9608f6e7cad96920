package cli

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/internal/modelcheck"
)

// searchFlags holds the flags of check, walk and shrink.
type searchFlags struct {
	property, goal, net          string
	unknown, node, at, invariant string
	eventually, eventuallyAlways string
	trace                        outputFile
	off, limits, never, assume   []string
	calls                        []string
	bounds                       [5]string // the fault budgets, in the order of boundFlags
	asJSON                       bool
	timeout                      time.Duration
	depth, maxStates, workers    int
	checksProperty               bool // the command checks a property, rather than an expression
	namesProtocol                bool // the argument of synod check is a protocol's name
	namesBuiltIn                 bool // it is that of a built-in cluster, and no flag changes the question
	leap                         int
	memory                       string
	rpc, full, timed, symmetry   bool
	noRepair, timers, inOrder    bool
	runs, steps                  int
	first                        bool
	stopEarly                    context.CancelCauseFunc // stops the search early, for --first
	seed                         uint64
	rerunCommand                 func(other []modelcheck.Flag) string // returns this command line with flags changed
}

var boundFlags = [...]string{"crashes", "drops", "dups", "cuts", "ticks"}

// addTo adds the flags shared by check and walk. defaultProperty describes the default of
// --property.
func (sf *searchFlags) addTo(cmd *cobra.Command, defaultProperty string) {
	f := cmd.Flags()
	for i, name := range boundFlags {
		f.StringVar(&sf.bounds[i], name, "", "how many "+name+" are allowed, or any; by default as in the file")
	}
	f.BoolVar(&sf.noRepair, "no-repair", false, "crashed hosts stay down, and cut links stay cut")
	f.BoolVar(&sf.timers, "timers", false, "let timers fire at any time, even if the file says fire: false, and early in a liveness check")
	f.StringArrayVar(&sf.limits, "limit", nil, "NAME=N: a protocol-specific bound, such as ballots=2")
	f.StringArrayVar(&sf.never, "never", nil,
		"exclude a step, such as 'crash S1', 'fire * election' or\n'fire S2 election while up(\"S1\")'")
	f.StringArrayVar(&sf.calls, "call", nil, "allow a call in addition to the file's, such as 'c1 get k'")
	f.BoolVar(&sf.inOrder, "in-order", false,
		"make the calls one after another, in the order given, each after the one before it has succeeded")
	f.StringArrayVar(&sf.assume, "assume", nil,
		"change the start state: 'S2 wiped', a start line such as 'A1 promised 2.P2',\n"+
			"or a late copy of an earlier message, such as 'A2>P2 promise'")
	f.StringArrayVar(&sf.off, "off", nil, "a rule to switch off")
	f.StringVar(&sf.property, "property", "", "the property to check, or all; by default, "+defaultProperty)
	sf.trace.option = "--trace"
	f.StringVar(&sf.trace.path, "trace", "", "write the counterexample or witness run to this file")
	sf.trace.addForceFlag(cmd)
	f.BoolVar(&sf.asJSON, "json", false, "print the result as JSON")
	f.StringVar(&sf.at, "at", "",
		"where to start: a step, a mark, a point such as b7, or end; by default, the start of a\n"+
			"scenario, or its mark check-start, and the end of a recording")
	f.DurationVar(&sf.timeout, "timeout", 0, "stop after this time, such as 30s")
}

// isLiveness reports whether the flags ask about all fair runs.
func (sf *searchFlags) isLiveness() bool { return sf.eventually != "" || sf.eventuallyAlways != "" }

// maxWorkers limits --workers to more than any machine could use.
const maxWorkers = 256

// givenFaultFlags returns the names of the fault budget flags that were given.
func (sf *searchFlags) givenFaultFlags() []string {
	var given []string
	for i, text := range sf.bounds {
		if text != "" {
			given = append(given, boundFlags[i])
		}
	}
	return given
}

// validateForNetwork rejects --drops and --dups on networks where they have no meaning.
func (sf *searchFlags) validateForNetwork(n engine.Network) error {
	if n == engine.Bag {
		return nil
	}
	for _, fault := range sf.givenFaultFlags() {
		if fault == "drops" || fault == "dups" {
			return usageErrorf("--%s needs --net bag; %s already has %s", fault, n, modelcheck.NetworkWords(n))
		}
	}
	return nil
}

// validate rejects out-of-range values and conflicting flags.
func (sf *searchFlags) validate() error {
	faultFlags := sf.givenFaultFlags()
	hasNegativeLimit := sf.depth < 0 || sf.maxStates < 0 || sf.workers < 0 || sf.timeout < 0 || sf.leap < 0

	switch {
	case sf.workers > maxWorkers:
		return usageErrorf("--workers cannot be %d; expected at most %d", sf.workers, maxWorkers)
	case sf.timed && len(faultFlags) > 0:
		return usageErrorf("--timed runs have no faults; remove --%s", faultFlags[0])
	case hasNegativeLimit:
		return usageErrorf("--depth, --max-states, --workers, --leap and --timeout cannot be negative")
	}
	return sf.validateQuestion()
}

// validateQuestion rejects flags that ask several questions, and reductions that could change the answer.
func (sf *searchFlags) validateQuestion() error {
	hasGoal := sf.goal != ""
	hasUnknown := sf.unknown != ""
	hasInvariant := sf.invariant != ""
	hasExpression := hasGoal || hasUnknown || hasInvariant

	switch {
	case hasUnknown != (sf.node != ""):
		return usageErrorf("--unknown EXPR and --node NODE must be used together")
	case hasGoal && hasUnknown:
		return usageErrorf("--goal and --unknown cannot be combined")
	case hasInvariant && (hasGoal || hasUnknown):
		return usageErrorf("--invariant cannot be combined with --goal or --unknown")
	case hasExpression && sf.property != "":
		return usageErrorf("--property asks a different question; remove it")

	case hasUnknown && sf.rpc:
		return usageErrorf("--rpc skips states that could look the same to the node; remove it")
	case hasExpression && sf.symmetry:
		return usageErrorf("--symmetry skips states in which the expression could have another value; remove it")
	}
	return nil
}

// overrideFaultModel returns m with the fault, call and limit flags applied, for a search from w.
func (sf *searchFlags) overrideFaultModel(w *engine.World, m engine.Menu) (engine.Menu, error) {
	for i, n := range []*int{&m.Crashes, &m.Drops, &m.Dups, &m.Cuts, &m.Ticks} {
		text := sf.bounds[i]
		if text == "" {
			continue
		}
		v, err := strconv.Atoi(text)
		switch {
		case text == "any":
			v = engine.Any
		case err != nil || v < 0 || v > math.MaxUint16:
			return m, usageErrorf("--%s cannot be %s; expected a number from 0 to %d, or any", boundFlags[i], text, math.MaxUint16)
		}
		*n = v
	}
	m.Leap = cmp.Or(sf.leap, m.Leap)
	m.NoRepair = m.NoRepair || sf.noRepair
	m.InOrder = m.InOrder || sf.inOrder
	m.NoFire = m.NoFire && !sf.timers
	m.Never = slices.Clone(m.Never)
	for _, line := range sf.never {
		b, err := script.ParseBan(line)
		if err != nil {
			return m, usageErrorf("--never '%s': %w", line, err)
		}
		m.Never = append(m.Never, b)
	}
	var calls []engine.Choice
	for _, line := range sf.calls {
		verb := engine.CallOp.String() + " "
		c, err := engine.ParseChoice(verb + strings.TrimPrefix(strings.TrimSpace(line), verb))
		if err != nil {
			return m, usageErrorf("--call '%s': %w", line, err)
		}
		calls = append(calls, c)
	}
	m.Calls = modelcheck.WithCalls(w, m.Calls, calls)
	m.Bounds = slices.Clone(m.Bounds)
	for _, l := range sf.limits {
		name, text, _ := strings.Cut(l, "=")
		n, err := strconv.Atoi(text)
		if err != nil || n < 0 {
			return m, usageErrorf("--limit cannot be %s; expected NAME=N, such as ballots=2", l)
		}
		m.Bounds = slices.DeleteFunc(m.Bounds, func(b engine.Bound) bool { return b.Limit == name })
		m.Bounds = append(m.Bounds, engine.Bound{Limit: name, N: n})
	}
	return m, nil
}

// parseMemoryLimit parses a size such as 4GiB and caps it at the memory available to the process.
// Empty text means the default limit.
func parseMemoryLimit(text string) (uint64, error) {
	if text == "" {
		return modelcheck.Memory(0), nil
	}
	units := []struct {
		name string
		n    uint64
	}{{"KiB", 1 << 10}, {"MiB", 1 << 20}, {"GiB", 1 << 30}, {"KB", 1e3}, {"MB", 1e6}, {"GB", 1e9}, {"B", 1}}
	for _, u := range units {
		if digits, ok := strings.CutSuffix(text, u.name); ok {
			if n, err := strconv.ParseUint(digits, 10, 32); err == nil && n > 0 {
				return modelcheck.Memory(n * u.n), nil
			}
		}
	}
	return 0, usageErrorf("--max-memory cannot be %s; expected a size such as 500MiB or 4GiB", text)
}
