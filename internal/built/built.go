// Package built tells whether a file comes from a later build than the running program.
package built

import (
	"strings"
	"time"
)

// At is the time of the program's source, or zero if that is unknown. A front end sets it once, as it starts.
var At time.Time

// TimeOf returns the time at the end of a version, as in a file's "made: synod v1.2.3 COMMIT TIME", or zero.
func TimeOf(version string) time.Time {
	at, _ := time.Parse(time.RFC3339, version[strings.LastIndexByte(version, ' ')+1:])
	return at
}

// Before reports whether the program is known to be older than a version.
func Before(version string) bool { return !At.IsZero() && At.Before(TimeOf(version)) }
