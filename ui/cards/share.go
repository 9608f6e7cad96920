package cards

import (
	"errors"

	"synod/engine/script"
	"synod/ui/internal/file/recfile"
	"synod/ui/link"
)

// maxLinkedSteps is more steps than fit in a link in any form.
const maxLinkedSteps = 1000

// Share returns the run so far as the fragment of a link or, if it is too long for one, as the text
// of a .synod file.
func (c *Cluster) Share() (fragment, file string, err error) {
	snapshot, err := c.session.Snapshot()
	if err != nil {
		return "", "", err
	}
	fragment, err = link.Of(snapshot)
	if errors.Is(err, link.ErrLong) && snapshot.Choices() <= maxLinkedSteps {
		fragment, err = link.Of(c.shortenSteps(snapshot))
	}
	if errors.Is(err, link.ErrLong) {
		return "", snapshot.Print(), nil
	}
	return fragment, "", err
}

// shortenSteps returns a snapshot of the run with its steps in their shortest form.
func (c *Cluster) shortenSteps(snapshot *script.Script) *script.Script {
	var events []script.Event
	player := script.NewPlayer(snapshot, c.session.Time.Start().World)
	for event, more := player.Next(); more; event, more = player.Next() {
		events = append(events, event)
	}
	return recfile.Copy(snapshot, events, recfile.Selection{ShortSteps: true})
}
