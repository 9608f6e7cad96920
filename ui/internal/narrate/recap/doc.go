// Package recap says what has come of a line of steps. It looks only at steps that were taken, so nothing in it is a forecast.
//
// [Summarize] returns a run's findings, the most severe first, each with the step that is its evidence. Suppose that the
// primary of GFS crashes during an append:
//
//	Duplicate  rice  step 61  rice is stored more than once
//	Takeover         step 40  CS2 took over
//	Retried          step 33  c1's append(rice) got no result, but succeeded when retried
//
// [Summary.DescribeFindings] has the only words for them. The closing of a replay words one summary. A comparison words what one summary
// has beyond another ([SubtractFindings]).
//
// A request is a client's call together with its retries, each of which is an operation of the history.
package recap
