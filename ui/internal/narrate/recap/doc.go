// Package recap says what has come of a line of steps. It looks only at steps that were taken, so nothing in it is a forecast.
//
// [Summarize] returns a run's findings, each with the step that is its evidence. A result is what has not gone as
// intended for clients or data. A circumstance, such as a takeover or an outage that is over, is only a reason or a cost.
// Results come first, and among them safety comes before liveness. Suppose that the primary of GFS crashes during an append:
//
//	Duplicate  rice  step 61  rice is stored more than once
//	Retried          step 33  c1's append(rice) got no result, but succeeded when retried
//	Takeover         step 40  CS2 took over
//
// A request that only its own client's crash has ended is the last of the results.
//
// A headline leads with the first result. Without one, it leads with the success, if a request has shown that. It leaves the
// details to the text below it ([Summary.Shorten]).
//
// [Summary.DescribeFindings] has the only words for findings. The closing of a replay words one summary. A comparison words what one
// summary has beyond another ([Summary.Subtract]).
//
// A request is a client's call together with its retries, each of which is an operation of the history.
package recap
