package cli

import (
	"cmp"
	"runtime/debug"
	"strings"

	"synod/engine/script"
)

// tag is the version of a release, set by the linker: -ldflags "-X synod/ui/cli.tag=v1.2.3".
var tag string

func init() { script.BuiltAt = buildTime() }

// versionString returns the program's version and, if known, its commit.
func versionString() string {
	info, _ := debug.ReadBuildInfo()
	if info == nil {
		info = &debug.BuildInfo{}
	}
	return formatVersion(tag, info)
}

// formatVersion returns tag or else the module version, followed by the commit. Go invents a v0.0.0
// pseudo-version when the checkout has no tag that fits the module path (v2.0.0 does not); that is
// reported as "development".
func formatVersion(tag string, info *debug.BuildInfo) string {
	out := cmp.Or(tag, info.Main.Version)
	if out == "" || out == "(devel)" || strings.HasPrefix(out, "v0.0.0-") {
		out = "development"
	}
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" {
			out += " " + s.Value[:min(12, len(s.Value))]
		}
		if s.Key == "vcs.time" {
			out += " " + s.Value
		}
	}
	return out
}
