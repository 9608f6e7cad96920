package timeline

import (
	"fmt"
	"hash/fnv"
	"net/url"

	"synod/engine"
)

// DelayName returns the name in Timing.Delayed of the message that c acts on, such as "P1>A2:accept:a2e5f88f". Recordings
// contain such names. The key and the text are hashed, because they may be long and may contain anything.
func DelayName(c engine.Choice) string {
	hash := fnv.New32a()
	hash.Write([]byte(c.Key + "\x00" + c.Text))
	return fmt.Sprintf("%s>%s:%s:%08x", c.From, c.To, url.QueryEscape(c.Kind), hash.Sum32())
}
