package staleness

// ParseFile is like ReadFile, but returns only the distributions.
//
// Deprecated: Use ReadFile.
func ParseFile(name, text string) (Legs, error) {
	r, err := ReadFile(name, text)
	return r.Legs, err
}
