package history

// MaxOps was the largest number of operations that was checked.
//
// Deprecated: Histories of any length are checked.
const MaxOps = 40
