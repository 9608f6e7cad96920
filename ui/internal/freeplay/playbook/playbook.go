// Package playbook holds what free play offers for each protocol, as data: its place on the start
// screen, the named switches of its setup form, and the things to try. The playbook of a protocol
// is the YAML file with its name. A protocol needs none.
package playbook

import (
	"cmp"
	"embed"
	"fmt"
	"sync"

	"github.com/goccy/go-yaml"
)

//go:embed *.yaml
var files embed.FS

// Playbook is what free play offers for one protocol.
type Playbook struct {
	Switches     []Switch
	Majorities   Majorities // may be zero
	Slow         *Slowdown  // nil if there is none
	Opening      *Opening   // nil if there is none
	Rules        []string   // the IDs of the classic rules, which the setup form lists as switches
	Reported     []string   // the IDs of properties that free play does not promise, but that the JSON of a sample run lists
	Consequences []Consequence
	Challenges   []Challenge
	Sequel       Sequel // may be zero
}

// Sequel is the last thing to try: a cluster of another protocol, which answers the question that this one leaves open.
type Sequel struct{ Title, Protocol string }

// Listing is how the start screen lists a protocol.
type Listing struct {
	Protocol string
	Name     string   // its short name; a protocol without one is listed under "more"
	Aliases  []string // other words for it on the command line
	Title    string   // replaces a long title under "more"
	About    string   // what it is, in half a line
	Warning  string   // replaces About, and puts it last
	Unlisted bool     // it is left out under "more", but its command stays
}

// Purpose returns what the list under "more" says of the protocol, or "" if it is not in that list.
func (l Listing) Purpose() string {
	if l.Unlisted {
		return ""
	}
	return cmp.Or(l.Warning, l.About)
}

// books caches the playbooks by protocol, because every typed command consults one.
var books sync.Map

// Of returns the playbook of a protocol, which is empty if it has none. The caller must not modify it.
func Of(protocol string) *Playbook {
	if book, ok := books.Load(protocol); ok {
		return book.(*Playbook)
	}

	var book Playbook
	decode(protocol, &book)
	books.Store(protocol, &book)
	return &book
}

// FindListing returns the listing of a protocol, which is empty if the protocol has none.
func FindListing(protocol string) Listing { return listingsByProtocol()[protocol] }

// listingsByProtocol caches the listings, because every frame consults one.
var listingsByProtocol = sync.OnceValue(func() map[string]Listing {
	all := map[string]Listing{}
	for _, l := range Listings() {
		all[l.Protocol] = l
	}
	return all
})

// Listings returns how the start screen lists the built-in protocols, in its order.
func Listings() (listings []Listing) {
	decode("listings", &listings)
	return listings
}

// decode reads the named file, if there is one. The files are tested, so an error is a panic.
func decode(name string, into any) {
	text, err := files.ReadFile(name + ".yaml")
	if err != nil {
		return
	}
	err = yaml.UnmarshalWithOptions(text, into, yaml.Strict())
	if err != nil {
		panic(fmt.Sprintf("playbook %s: %v", name, err))
	}
}
