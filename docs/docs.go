// Package docs embeds the manual in the program.
package docs

import "embed"

// Files holds the manual's pages and images.
//
//go:embed *.md pictures/*.svg
var Files embed.FS

// Pages lists the page names in the order of README.md.
var Pages = []string{
	"first-steps", "play", "screen", "exploring", "lecture", "exercises", "problems", "scenarios", "check", "check-reference", "quorums", "exports",
	"web", "settings", "commands", "protocols", "paxos", "quorum-store", "raft", "raft-bugs", "systems", "own-protocol", "own-programs", "lab", "json", "limits", "code", "figures",
}
