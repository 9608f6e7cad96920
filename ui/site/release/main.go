// Command release writes the web app and the source that a release embeds. It runs in the root of a checkout.
package main

import (
	"context"
	"log"

	"synod/ui/site"
)

func main() {
	if err := site.WriteReleased(context.Background(), "ui/site/_released"); err != nil {
		log.Fatal(err)
	}
}
