// Package delayname names a delayed message, for the list in timeline.Timing.Delayed. The language and the
// scheduler must agree on that name, and recordings of earlier releases contain it.
package delayname

import (
	"fmt"
	"hash/fnv"
	"net/url"
)

// Of returns a name such as "P1>A2:accept:a2e5f88f". The key and the text are hashed, because they may be long and
// may contain anything.
func Of(from, to, kind, key, text string) string {
	hash := fnv.New32a()
	hash.Write([]byte(key + "\x00" + text))
	return fmt.Sprintf("%s>%s:%s:%08x", from, to, url.QueryEscape(kind), hash.Sum32())
}
