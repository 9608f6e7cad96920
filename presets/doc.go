// Package presets holds the built-in scenarios, course and playlists as embedded files, and the
// registry of protocols that scenario files can name.
package presets
