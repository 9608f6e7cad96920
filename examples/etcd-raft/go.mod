module etcdraft

go 1.27.0

require (
	go.etcd.io/etcd/raft/v3 v3.5.0
	go.etcd.io/raft/v3 v3.7.0
	google.golang.org/protobuf v1.36.12
	synod v0.0.0
)

require (
	charm.land/bubbles/v2 v2.2.3 // indirect
	charm.land/bubbletea/v2 v2.4.2 // indirect; the release of github.com/charmbracelet/bubbletea
	charm.land/lipgloss/v2 v2.1.2 // indirect
	github.com/adrg/xdg v0.5.3 // indirect
	github.com/anishathalye/porcupine v1.3.1 // indirect
	github.com/aymanbagabas/go-udiff v0.4.2 // indirect; unified diffs, for synod diff
	github.com/bits-and-blooms/bitset v1.30.3 // indirect
	github.com/cespare/xxhash/v2 v2.3.0 // indirect
	github.com/charmbracelet/colorprofile v0.4.3 // indirect
	github.com/charmbracelet/harmonica v0.2.0 // indirect
	github.com/charmbracelet/ultraviolet v0.0.0-20261229025949-248a43a2084f // indirect; what keys a terminal sends, for tests
	github.com/charmbracelet/x/ansi v0.12.4 // indirect
	github.com/charmbracelet/x/term v0.2.3 // indirect
	github.com/charmbracelet/x/termios v0.1.1 // indirect
	github.com/charmbracelet/x/windows v0.2.2 // indirect
	github.com/clipperhouse/displaywidth v0.12.0 // indirect
	github.com/clipperhouse/uax29/v2 v2.7.1 // indirect
	github.com/clipperhouse/uax29/v3 v3.0.0 // indirect
	github.com/cockroachdb/datadriven v1.0.3 // indirect
	github.com/expr-lang/expr v1.18.2 // indirect
	github.com/go-fonts/dejavu v0.3.2 // indirect; DejaVu Sans Mono, for pictures that need no font of a machine; it has the marks that protocols use
	github.com/goccy/go-yaml v1.19.2 // indirect
	github.com/gogo/protobuf v1.3.2 // indirect
	github.com/golang/protobuf v1.5.4 // indirect
	github.com/inconshreveable/mousetrap v1.1.0 // indirect
	github.com/kljensen/snowball v0.10.0 // indirect
	github.com/lucasb-eyer/go-colorful v1.5.0 // indirect
	github.com/mattn/go-runewidth v0.0.35 // indirect
	github.com/muesli/cancelreader v0.2.2 // indirect
	github.com/pmezard/go-difflib v1.0.0 // indirect
	github.com/rivo/uniseg v0.4.8-0.20261110175422-3a370411ca06 // indirect
	github.com/spf13/cobra v1.10.2 // indirect
	github.com/spf13/pflag v1.1.0 // indirect
	github.com/xo/terminfo v1.7.1 // indirect
	github.com/yuin/goldmark/v2 v2.2.1 // indirect
	golang.org/x/image v0.49.0 // indirect; how to draw letters, for pictures
	golang.org/x/mod v0.44.0 // indirect
	golang.org/x/net v0.65.0 // indirect
	golang.org/x/sync v0.25.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
	golang.org/x/term v0.49.0 // indirect
	golang.org/x/text v0.45.0 // indirect
	gonum.org/v1/gonum v0.18.0 // indirect; linear programs, the beta distribution, quantiles
	rsc.io/qr v0.2.0 // indirect
)

replace synod => ../..

// Version 3.5.0 of the library registers its messages under the same names as 3.7.0 does. With this
// version they have a register of their own.
replace github.com/golang/protobuf => github.com/golang/protobuf v1.3.5
