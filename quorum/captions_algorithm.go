package quorum

import (
	_ "embed"
	"strconv"
	"strings"
)

//go:embed algorithm.txt
var algorithmText string

var numberedAlgorithm = numberSharedArgs()

// numberSharedArgs returns the protocol's pseudocode, with a number in place of each shared argument, such as {merge.held}.
func numberSharedArgs() string {
	var pairs []string
	addList := func(prefix string, args sharedArgs) {
		for i, arg := range args {
			pairs = append(pairs, "{"+prefix+"."+arg.name+"}", "{"+strconv.Itoa(i+1)+"}")
		}
	}

	addList("merge", mergeArgs)
	addList("new", newVersionArgs)
	addList("count", countArgs)
	return strings.NewReplacer(pairs...).Replace(algorithmText)
}
