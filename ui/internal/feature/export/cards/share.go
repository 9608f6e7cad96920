package cards

import (
	"errors"

	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/link"
)

// maxLinkedSteps is more steps than fit in a link in any form.
const maxLinkedSteps = 1000

// Share returns the run so far as the fragment of a link or, if it is too long for one, as the text
// of a .synod file.
func (c *Cluster) Share() (fragment, file string, err error) {
	snapshot, err := c.session.Journal.Snapshot()
	if err != nil {
		return "", "", err
	}

	doc := rundoc.Open(snapshot, c.session.Timeline.Start().State())
	tour := doc.Tour(rundoc.View{SkipFalseStarts: true})
	fragment, err = link.Of(tour.Script(rundoc.ScriptOptions{End: doc.End()}))
	if errors.Is(err, link.ErrLong) && snapshot.Choices() <= maxLinkedSteps {
		fragment, err = link.Of(tour.Script(rundoc.ScriptOptions{End: doc.End(), ShortSteps: true}))
	}
	if errors.Is(err, link.ErrLong) {
		return "", snapshot.Print(), nil
	}
	return fragment, "", err
}
