// This program is synod with an additional protocol. Start it with go run .
package main

import (
	"embed"
	"os"

	"synod/engine"
	"synod/ui/cli"
)

//go:embed *.synod
var files embed.FS

func main() {
	p := cli.Program{Protocols: []*engine.Protocol{Commit()}, Presets: files}
	os.Exit(p.Main(os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}
