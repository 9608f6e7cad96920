// Package userdata writes files without losing the user's data, and manages the user's data directory:
// recordings with their sources, course progress and the current playlist.
//
// Recordings are in $XDG_DATA_HOME/synod/recordings. Their names start with their creation time, so
// they sort by age.
package userdata
