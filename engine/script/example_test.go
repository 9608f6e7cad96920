package script_test

import (
	"errors"
	"fmt"
	"log"

	"synod/engine/enginetest"
	"synod/engine/script"
)

// A file is parsed, validated against its protocol, and then played entry by entry.
func ExampleParse() {
	const src = `synod: 1
title: One client takes the lock
protocol: lock
---
call c1 lock
> The server grants the first request.
deliver c1>K
deliver K>c1
expect outcome("c1.1") == "ok"
`
	s, err := script.Parse("lock.synod", []byte(src))
	if err != nil {
		log.Fatal(err)
	}
	start, err := s.World(script.Registry{enginetest.Lock()})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(s.Head.Title)
	player := script.NewPlayer(s, start)
	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if event.Err != nil {
			log.Fatal(event.Err)
		}
		fmt.Println(event.Point.Step, event.Entry)
	}
	// Output:
	// One client takes the lock
	// 1 call c1 lock
	// 1 > The server grants the first request.
	// 2 deliver c1>K
	// 3 deliver K>c1
	// 3 expect outcome("c1.1") == "ok"
}

// Parse reports all syntax errors of a file at once, chained by Next.
func ExampleParse_errors() {
	const src = `synod: 1
protocol: lock
---
delivr c1>K
unlock crashes
`
	_, err := script.Parse("lock.synod", []byte(src))
	var e *script.Error
	for errors.As(err, &e); e != nil; e = e.Next {
		fmt.Println(e)
	}
	// Output:
	// lock.synod:4:1: unknown keyword 'delivr'; expected 'deliver'?
	// lock.synod:5:8: unknown fault 'crashes'; expected 'crash'?
}
