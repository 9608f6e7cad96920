package recfile

import (
	"slices"

	"synod/engine/script"
	"synod/engine/variant"
)

// WithTodaysTexts returns a recording in which each step names its message as this release prints it. An earlier release
// may have printed another text, which a player accepts only as long as the header has that release's encoding.
func WithTodaysTexts(s *script.Script) *script.Script {
	if s.Head.Encoding == 0 || s.Head.Encoding >= variant.EncodingVersion {
		return s
	}
	start, err := buildStart(s)
	if err != nil {
		return s
	}

	player := script.NewPlayer(s, start)
	player.Timeline().EnableEviction()
	reworded := *s
	reworded.Entries = slices.Clone(player.Script().Entries)
	for i := range reworded.Entries {
		ev, ok := player.Next()
		if e := &reworded.Entries[i]; ok && ev.Err == nil && !ev.Skipped && e.Kind == script.Choose && e.Choice.Text != "" {
			e.Choice.Text = ev.Point.Choice.Text
		}
	}
	return &reworded
}
