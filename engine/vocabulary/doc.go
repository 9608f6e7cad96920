// Package vocabulary has the words in which a protocol is shown, apart from its own IDs: the label sets of papers and real
// systems ([MustLabels]), the glossary ([MustTerms]) and the display names of nodes ([Name]). None of them affects a state.
package vocabulary
