package script

import (
	"fmt"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

// Verbs returns the keywords with which a step begins.
func Verbs() (words []string) {
	for v := engine.DeliverMsg; v <= engine.Assume; v++ {
		words = append(words, v.String())
	}
	return words
}

// Networks returns the keywords of all networks.
func Networks() []string {
	return []string{engine.Bag.String(), engine.SentSet.String(), engine.Fifo.String()}
}

// ParseNetwork returns the network with the given keyword.
func ParseNetwork(word string) (engine.Network, error) {
	for i, w := range Networks() {
		if strings.EqualFold(w, word) {
			return engine.Network(i), nil
		}
	}
	return 0, fmt.Errorf("unknown network '%s'; expected %s", word, usertext.Nearest(word, Networks()))
}
