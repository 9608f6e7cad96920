package cards

import (
	"errors"

	"synod/ui/link"
)

// Share returns the run so far as the fragment of a link or, if it is too long for one, as the text
// of a .synod file.
func (c *Cluster) Share() (fragment, file string, err error) {
	snapshot, err := c.session.Snapshot()
	if err != nil {
		return "", "", err
	}
	fragment, err = link.Of(snapshot)
	if errors.Is(err, link.ErrLong) {
		return "", snapshot.Print(), nil
	}
	return fragment, "", err
}
