package kube

import "golang.org/x/sync/errgroup"

// maxConcurrent bounds the calls of Concurrently that run at a time. Their requests share one connection, and each takes
// a round trip to the cluster.
const maxConcurrent = 8

// Result is the outcome of one call of Concurrently.
type Result[T any] struct {
	Value T
	Err   error
}

// Concurrently calls read for each input, for several at a time, and returns the results in the order of the inputs. An
// error cancels no other call. The function may send only reads and dry runs.
func Concurrently[In, Out any](inputs []In, read func(In) (Out, error)) []Result[Out] {
	results := make([]Result[Out], len(inputs))
	var group errgroup.Group
	group.SetLimit(maxConcurrent)
	for i, input := range inputs {
		group.Go(func() error {
			results[i].Value, results[i].Err = read(input)
			return nil
		})
	}
	_ = group.Wait() // the results have the errors
	return results
}
