package script

import (
	"strings"
	"time"
)

// BuiltAt is the time of the program's source, or zero if that is unknown. A front end sets it once, as it starts. It only
// changes the errors about a file from a later build.
var BuiltAt time.Time

// TimeOfVersion returns the time at the end of a version, as in a file's "made: synod v1.2.3 COMMIT TIME", or zero.
func TimeOfVersion(version string) time.Time {
	at, _ := time.Parse(time.RFC3339, version[strings.LastIndexByte(version, ' ')+1:])
	return at
}

// isLaterBuild reports whether the program is known to be older than a version.
func isLaterBuild(version string) bool {
	return !BuiltAt.IsZero() && BuiltAt.Before(TimeOfVersion(version))
}
