// Package network lays out the network view: hosts as cards, links between them, and messages as
// chips on the links. It is the third picture of a [scene.View], beside the state grid and the
// sequence diagram.
//
// What it shows comes from the declarations in engine/card.go and package subject; it never parses
// display text. The
// layout uses a grid of character cells, and the packages terminal and svg paint the same [Picture].
//
//	net := network.New(worlds...)                     // once per run
//	pic := net.Layout(&network.View{At: point}, w, h) // once per frame
//	terminal.Draw(canvas, pic)
//
// The work has three stages. New measures the cards of the run (measure.go). The first Layout at a size
// gives every card its place for good (arrange.go), in columns, a triangle or rows (stack.go), and
// routes links on demand (lanes.go, triangle.go, trunks.go, route.go). Each frame then fills the cards
// (content.go, fit.go, decisions.go, cards.go, rowcard.go, logcolumns.go, table.go), adds the subject
// (service.go, rail.go, chain.go), and gives each message a label on a track of its link, or else a count or
// a dot (chips.go, labels.go, track.go, counts.go).
package network
