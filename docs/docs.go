// Package docs embeds the manual in the program.
package docs

import "embed"

// Files holds the manual's pages and images.
//
//go:embed code.md */*.md pictures/*.svg
var Files embed.FS

// Pages lists the pages in reading order, as paths in Files without the extension. Their last
// elements are distinct, and name the pages of a site.
var Pages = []string{
	"guide/first-steps", "guide/screen", "guide/play", "guide/paxos", "guide/quorum-store",
	"guide/quorums-or-paxos", "guide/study", "guide/lecture", "guide/sharing", "guide/check",
	"guide/systems",
	"reference/commands", "reference/settings", "reference/views", "reference/cluster", "reference/exploring",
	"reference/presenting", "reference/exercises", "reference/problems", "reference/exports", "reference/web",
	"reference/scenarios", "reference/check-reference", "reference/protocols", "reference/paxos-model", "reference/quorum-model",
	"reference/quorums", "reference/raft", "reference/raft-bugs", "reference/differences", "reference/json",
	"reference/limits", "reference/upgrading",
	"extending/own-protocol", "extending/own-programs", "extending/lab",
	"code", "contributing/architecture", "contributing/recipes", "contributing/testing", "contributing/releasing",
	"contributing/writing", "contributing/figures",
}
