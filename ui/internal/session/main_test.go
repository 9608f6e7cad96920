package session

import (
	"testing"

	"synod/internal/testenv/userdirs"
)

func TestMain(m *testing.M) { userdirs.Isolate(m).Run() }
