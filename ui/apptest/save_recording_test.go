package apptest

import (
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/userdata"
)

// openOnLimitedDisk opens the sample, recorded into dir on a disk with so many free bytes.
func openOnLimitedDisk(t *testing.T, dir string, free *int) *program {
	t.Helper()
	p := openSample(t, 120, 40)
	made := 0
	p.session().Journal.Create = func() (*os.File, error) {
		if *free == 0 {
			return nil, syscall.ENOSPC
		}
		made++
		return os.OpenFile(filepath.Join(dir, strings.Repeat("x", made)), os.O_WRONLY|os.O_CREATE|os.O_EXCL|os.O_APPEND, 0o600)
	}
	r := p.session().Journal
	r.Disk = userdata.NewJournal(r.Create)
	r.Disk.Put = func(f *os.File, text []byte) (int, error) {
		n, err := f.Write(text[:min(len(text), *free)])
		*free -= n
		if err == nil && n < len(text) {
			err = syscall.ENOSPC
		}
		return n, err
	}
	return p
}

func TestNoStepIsLostWhenDiskFillsAndRecovers(t *testing.T) {
	keys := []string{"right", "right", "enter", "enter", "left", "down", "x", "home", "s"}
	for seed := range testenv.Pick[uint64](3, 20) {
		rng := rand.New(rand.NewPCG(seed, 1))
		dir, space := t.TempDir(), 1<<20
		p := openOnLimitedDisk(t, dir, &space)
		full, free := rng.IntN(12), 12+rng.IntN(12)
		p.press("right")
		for i := range 24 {
			switch i {
			case full:
				space = rng.IntN(60)
			case free:
				if p.session().Journal.WriteErr != nil {
					p.expect("✗ not recorded")
				}
				space = 1 << 20
			}
			p.press(keys[rng.IntN(len(keys))])
		}
		if p.session().Journal.WriteErr != nil {
			t.Errorf("seed %d: the disk has space again, but the recording reports %v", seed, p.session().Journal.WriteErr)
		}
		path, log := p.session().Journal.Path(), p.session().Journal
		if lost := p.quit(); len(lost) > 0 {
			t.Fatalf("seed %d: %v", seed, lost[0])
		}
		got, err := os.ReadFile(path)
		if err != nil || string(got) != log.Text() {
			t.Fatalf("seed %d: the file is not the run: %v\n%s", seed, err, got)
		}
		if _, err := script.Parse(path, got); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
	}
}

func TestUnsavedRunIsRescuedToTempFolder(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	space := 0
	p := openOnLimitedDisk(t, t.TempDir(), &space)
	p.press("s", "enter").expect("This run is no longer being saved: no space left on device. synod keeps trying here. r saves a copy", "✗ not recorded")
	p.press("r").expect("this run is not being recorded: no space left on device; synod keeps trying").press("esc")
	log := p.session().Journal.Text()
	lost := p.quit()
	if len(lost) != 1 || !lost[0].IsComplete || !errors.Is(lost[0].Why, syscall.ENOSPC) {
		t.Fatalf("unsaved runs = %v, want one that was rescued whole after ENOSPC", lost)
	}
	if got, err := os.ReadFile(lost[0].Path); err != nil || !strings.HasPrefix(string(got), log) {
		t.Errorf("rescued file = %q, %v; want the whole recording", got, err)
	}
}

// The prompt suggests a free name and then the saved file, and expands ~.
func TestSavedCopyNeverOverwrites(t *testing.T) {
	p := openPresetWith(t, 120, 40, "basic-paxos", Options{}).press("s", "enter")
	t.Chdir(t.TempDir())
	t.Setenv("HOME", t.TempDir())
	p.press("r", "enter").expect("synod replay basic-paxos-phase-by-phase.synod")
	p.press("r", "enter").expect("Saved basic-paxos-phase-by-phase.synod.")
	p.press("r").submit("basic-paxos-phase-by-phase-2.synod").expect("synod replay basic-paxos-phase-by-phase-2.synod")
	p.press("r", "ctrl+u").submit("basic-paxos-phase-by-phase.synod").expect("basic-paxos-phase-by-phase.synod already exists; name a new file").press("esc")
	p.press("r", "ctrl+u").submit("~/mine.synod").expect("synod replay ~/mine.synod")
	for _, name := range []string{"basic-paxos-phase-by-phase-2.synod", os.Getenv("HOME") + "/mine.synod"} {
		_, steps, _ := strings.Cut(p.session().Journal.Text(), "\n---\n") // only a file's header promises the end mark
		if text, err := os.ReadFile(name); err != nil || steps == "" || !strings.Contains(string(text), "\n---\n"+steps) {
			t.Errorf("%s = %q, %v; want the recording, then the rest of the script", name, text, err)
		}
	}
}

func TestProgressIsSavedOnceDiskRecovers(t *testing.T) {
	p := openLessonInPanes(t, 120, 40, "L1", Options{NoRecord: true}).press(nextPage, "right", "right")
	p.session().Lesson.Progress.Lesson = "L1"
	folder := filepath.Dir(userdata.ProgressFile())
	if err := os.WriteFile(folder, nil, 0o600); err != nil { // a file in place of the folder makes writing fail
		t.Fatal(err)
	}
	p.press("1").expect("Not saved yet: ")
	if err := os.Remove(folder); err != nil {
		t.Fatal(err)
	}
	p.press("right")
	if missed := savedProgress(t).Missed; len(missed) != 1 {
		t.Errorf("missed questions = %v, want one", missed)
	}
}

func TestRecoveredRecordingIsReported(t *testing.T) {
	space := 100
	p := openOnLimitedDisk(t, t.TempDir(), &space)
	p.press("s", "enter").expect("This run is no longer being saved").press("r").expect("part of this run is missing in ").press("esc")
	space = 1 << 20
	p.press("enter").expect("The whole run is saved again, in ", "● rec")
}

func TestDiskFailureIsReportedOnceAndRunContinues(t *testing.T) {
	p := openSample(t, 120, 40)
	t.Chdir(t.TempDir())
	p.session().Journal.Create = func() (*os.File, error) {
		f, err := os.Create("gone.synod")
		if err == nil {
			err = f.Close() // so that nothing can be written
		}
		return f, err
	}
	p.press("s").press("enter").expect("This run is no longer being saved: ", "file already closed. synod keeps trying here. r saves a copy", "✗ not recorded")
	p.press("enter", "enter").expect("step 3 of").expectNot("already closed")
}

func TestSavedCopyReplays(t *testing.T) {
	name := filepath.Join(t.TempDir(), "mine.synod")
	p := openSample(t, 120, 40).press("right", "right", "right", "left", "left", "down", "enter")
	p.press("r").press("ctrl+u")
	p.submit(name).expect("Saved.")
	src, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	s, err := script.Parse(name, src)
	if err != nil {
		t.Fatal(err)
	}
	replayed := start(t, 120, 40, Options{Open: s, Name: "mine", NoRecord: true, At: session.AtEnd})
	if got, want := replayed.session().Timeline.Cursor().ID(), p.session().Timeline.Cursor().ID(); got != want {
		t.Errorf("the recording ends at %s, the run at %s:\n%s", got, want, src)
	}
	openSample(t, 120, 40).press("r", "ctrl+u").submit(name).expect("already exists")
}
