// Package pane draws the parts of the screen. A pane is a function of a canvas, which is its
// rectangle, and a View. It changes nothing except the View's Cache, ScrollState and Travel. Content that
// does not fit is replaced by a count and the key that shows it.
//
// The caller draws the frames and their titles (a Box, or a Rule on a small screen) and passes each
// pane the inside. The package is meant for synod's own front ends.
package pane
