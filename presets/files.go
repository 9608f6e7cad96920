//go:build !course

package presets

import "embed"

//go:embed scenarios/*/*.synod
var scenarioFiles embed.FS
