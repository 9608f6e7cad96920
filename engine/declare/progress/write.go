package progress

// Write is the fate of the value of one request.
type Write struct {
	Status    WriteStatus
	Value     string // or "the delete"
	Label     string // for a table, such as "★ committed"
	Predicate string // completes "fig …", such as "is committed"
	Why       string // a sentence on the takeover that has saved or displaced the value; may be empty
	Siblings  string // it and the concurrent values that one replica keeps beside it, such as "fig and tea"; "" once it is replaced
	WasMissed bool   // a read that began after the write had succeeded has not found it
	Split     string // a clause, if a partition keeps it apart from another value: "fig is on A, and tea on B"
	AfterHeal string // a sentence on what will become of those two values; set with Split
	Position  int    // its index in the log, or 0

	Copies     int  // how many nodes have the value; may be 0 if that is unknown
	Wanted     int  // how many should; 0 if that is unknown, or if further copies are on their way
	Deliveries int  // how often a queue has handed the value out, if that is more often than it was written; else 0
	IsRepeated bool // a log has the value more than once

	Overwriter Overwriter // the write that has displaced it on every replica that it has reached
}

// Overwriter classifies a write that has displaced another by its timestamp.
type Overwriter uint8

// The overwriters. If the replicas hold different ones, the greatest stands for all.
const (
	NotOverwritten  Overwriter = iota
	TiedWrite                  // it had ended before the other began, and has won a tie of their timestamps
	EarlierWrite               // it had ended before the other began, but has the higher timestamp
	ConcurrentWrite            // it had not ended when the other began
)

// WriteStatus classifies a Write.
type WriteStatus uint8

// The statuses. Kept and Lost are final.
const (
	Untraced  WriteStatus = iota
	Kept                  // it is chosen or committed; in a store, it has reached a replica
	Undecided             // it may yet be kept
	Lost                  // it cannot be kept, even if all faults are repaired
)

// NewWrite returns the fate of a value, with a label that also completes "fig is …".
func NewWrite(status WriteStatus, value, label string) Write {
	return Write{Status: status, Value: value, Label: label, Predicate: "is " + label}
}

// NewDecidedWrite returns the fate of a value that consensus has decided. word is "chosen" or "committed".
func NewDecidedWrite(value, word string) Write {
	return Write{Status: Kept, Value: value, Label: "★ " + word, Predicate: "is " + word}
}
