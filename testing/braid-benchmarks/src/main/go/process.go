package main

import (
	"context"
	"sync"
)

// processInParallel is the idiomatic Go fan-out: a goroutine per task, a result channel, an error channel, a WaitGroup, and a select
// that stops at the first error. The result channel is buffered for speed, and results are unordered. A channel of tokens enforces the
// concurrency limit, if any. Like Braid, the function returns only after all goroutines have finished.
func processInParallel(ctx context.Context, tasks []int, limit int, work work) ([]int, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	results := make(chan int, len(tasks))
	errs := make(chan error, 1)
	var tokens chan struct{}
	if limit > 0 {
		tokens = make(chan struct{}, limit)
	}

	var group sync.WaitGroup
	group.Add(len(tasks))
	go func() {
		for _, task := range tasks {
			if tokens != nil {
				tokens <- struct{}{}
			}
			go func(task int) {
				defer group.Done()
				if tokens != nil {
					defer func() { <-tokens }()
				}
				result, err := work(ctx, task)
				if err != nil {
					select {
					case errs <- err:
					default:
					}
					return
				}
				results <- result
			}(task)
		}
		group.Wait()
		close(results)
	}()

	collected := make([]int, 0, len(tasks))
	for {
		select {
		case result, open := <-results:
			if !open {
				select {
				case err := <-errs: // the outer select may pick results even if an error is pending
					return nil, err
				default:
					return collected, nil
				}
			}
			collected = append(collected, result)
		case err := <-errs:
			cancel()
			group.Wait()
			return nil, err
		}
	}
}
