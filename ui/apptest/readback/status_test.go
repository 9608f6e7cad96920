package readback

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
)

// checkStatus checks the status line.
func (f *frame) checkStatus() {
	line := string(f.rows[0])
	f.checkEach("status leader", line, `no leader|leader S\d|(?:S\d(?:, | and ))+S\d think`, func(m []string) bool {
		return slices.Equal(findAll(m[0], `NODE`), f.voters(f.leads))
	})
	f.checkEach("status chosen", line, `★ (VALUE) chosen`, func(m []string) bool { return f.isChosen("", m[1]) })
	f.checkEach("status chosen", line, `★ (\d+) (?:values? chosen|committed)`, func(m []string) bool {
		return number(m[1]) == len(f.decidedEntries())
	})

	f.checkConnectivity(line)

	f.checkEach("status replicas", line, `(?:replicas|vnodes) of (KEY): ([A-F ]+)`, func(m []string) bool {
		return isSubset(f.knownReplicasOf(m[1]), strings.Fields(m[2]))
	})
	f.checkEach("status differ", line, `replicas differ on (KEY)`, func(m []string) bool {
		var copies []string
		for _, name := range f.knownReplicasOf(m[1]) {
			copies = append(copies, fmt.Sprint(valuesIn(f.field(name, m[1]))))
		}
		isSomeUnasked := len(copies) < f.System().Config().Int("n")
		return len(slices.Compact(copies)) > 1 || isSomeUnasked
	})
}

// checkConnectivity checks who is said to be cut off, and how many voters are left.
func (f *frame) checkConnectivity(line string) {
	f.checkEach("status majority", line, `((?:NODE )+)are still a majority`, func(m []string) bool {
		names := strings.Fields(m[1])
		return len(names) >= f.majority() && isSameSet(names, f.reachableFrom(names[0]))
	})
	f.checkIf("status short majority", line, `a majority remains`, f.countLargestGroup() >= f.majority())

	f.checkEach("status cut off", line, `(?:[✂|]|side \d:)((?: NODE)+)`, func(m []string) bool {
		side := strings.Fields(m[1])
		isMisplaced := func(host engine.HostID) bool {
			name := f.nameOf(engine.NodeID(host))
			return f.isCut(name, side[0]) == slices.Contains(side, name)
		}
		return !slices.ContainsFunc(f.System().Hosts(), isMisplaced)
	})

	f.checkEach("status up", line, `no quorum: (\d) of \d (?:acceptors|servers) up`, func(m []string) bool {
		return number(m[1]) == len(f.voters(f.isUp)) && number(m[1]) < f.majority()
	})
	f.checkEach("status reachable", line, `no quorum: (\d) of \d servers reachable`, func(m []string) bool {
		return number(m[1]) == f.countLargestGroup()
	})
}
