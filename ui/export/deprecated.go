package export

import (
	"io"
	"time"

	"synod/ui/internal/playback/moments"
	"synod/ui/plain"
)

// Stays returns how long to hold a frame at speed steps per second: long enough for a first reading
// of its narration. A higher speed does not shorten the time for reading.
//
// Deprecated: Each Frame has its Hold.
func Stays(narration []string, speed float64) time.Duration {
	hold := time.Duration(float64(time.Second) / speed)
	for _, paragraph := range narration {
		hold += moments.ReadingTime(paragraph)
	}
	return hold
}

// Mermaid writes a range of a run as a Mermaid sequence diagram.
//
// Deprecated: Use Diagram.Mermaid.
func Mermaid(out io.Writer, r *plain.Run, s Stretch) error {
	return Diagram{Run: r, Stretch: s}.Mermaid(out)
}
