//go:build !course

package pace

import _ "embed" // for go:embed

//go:embed wordings.txt
var wordings string
