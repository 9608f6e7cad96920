package userdata

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// Action is the user's latest action in any recorded run. The times of the files cannot tell that, because a cluster that
// runs by itself writes too, and so does copying. Two runs may be open at once, so it also has what resuming this one needs.
type Action struct {
	Recording string `json:"recording"`        // its path
	Source    string `json:"source,omitempty"` // as for KeepList
	Layout    string `json:"layout,omitempty"` // as for KeepLayout
	Time      string `json:"time"`             // as in the name of a recording
}

func actionFile() string { return filepath.Join(filepath.Dir(Folder()), "action") }

// Save notes that the user has acted now. It does not wait for the disk, because it is called for every key.
func (a Action) Save() {
	a.Time = time.Now().Format(timeLayout)
	text, _ := json.Marshal(a)                  // it has only strings
	_ = os.WriteFile(actionFile(), text, 0o600) // on failure, the last run is the one that began last
}

// readAction returns the action that was saved last, or the zero value.
func readAction() (a Action) {
	text, _ := os.ReadFile(actionFile()) // without the file there is none
	if json.Unmarshal(text, &a) != nil {
		return Action{}
	}
	return a
}

// isIn reports whether the action was taken in a recording.
func (a Action) isIn(recording string) bool {
	return filepath.Base(a.Recording) == filepath.Base(recording)
}

// ListByUse is List, but begins with the recording in which the user has acted last. Beginning a run is an action too.
func ListByUse() ([]Recording, error) {
	all, err := List()
	action := readAction()
	acted, timeErr := time.ParseInLocation(timeLayout, action.Time, time.Local)

	i := slices.IndexFunc(all, func(r Recording) bool { return action.isIn(r.Path) })
	if i < 0 || timeErr != nil || !acted.After(all[0].Begun) {
		return all, err
	}

	last := all[i]
	last.Used = acted
	return slices.Insert(slices.Delete(all, i, i+1), 0, last), err
}
