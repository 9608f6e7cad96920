//go:build course

package pace

// wordings is empty in the build for the card pages, which has no scenarios either.
var wordings string
