package explore

import (
	"context"
	"fmt"
)

// Stop is what ended a search before it had a verdict. The zero value means that nothing did.
type Stop uint8

// The causes of a stop.
const (
	StopDepth    Stop = iota + 1 // Options.Depth, or the depth limit of a liveness check
	StopStates                   // Options.MaxStates, or the state limit of a stage
	StopMemory                   // Options.MaxMemory
	StopContext                  // the context ended
	StopUnjudged                 // every state was visited, but the result cannot be relied on
)

// notStopped is the zero Stop.
const notStopped Stop = 0

// stopReason is a Stop with its description for Report.Stopped.
type stopReason struct {
	cause Stop
	text  string
}

// noLimit ends a search whose menu leaves a limit of the protocol open.
var noLimit = stopReason{StopStates, "the lack of a limit"}

func depthLimit(depth int) stopReason { return stopReason{StopDepth, fmt.Sprintf("depth %d", depth)} }

func stateLimit(states int) stopReason {
	return stopReason{StopStates, fmt.Sprintf("%d states", states)}
}

func contextEnded(ctx context.Context) stopReason {
	return stopReason{StopContext, context.Cause(ctx).Error()}
}

func (r *Report) stopFor(reason stopReason) { r.Stop, r.Stopped = reason.cause, reason.text }
