// Fetches the pages given as arguments with Go's handwritten fan-out idiom, for comparison with ParallelFetch.java.
// To run it with Go 1.19 and Debian's golang-opentelemetry-otel-dev 1.1.0:
//
//	GO111MODULE=off GOPATH=/usr/share/gocode go run fetch.go introduction missing a
//
// The idiom has no concurrency limit, starts every task even after a failure, returns results in completion order, and loses all errors
// but the first. It hangs if the caller's context is cancelled, or if a task returns context.Canceled on its own. Looping until the results
// channel is closed would avoid the hang, but would silently return partial results.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
)

func main() {
	spans := tracetest.NewInMemoryExporter()
	otel.SetTracerProvider(trace.NewTracerProvider(trace.WithSyncer(spans)))

	texts, err := fetchAll(context.Background(), os.Args[1:])
	if err != nil {
		fmt.Println("failed:", err)
	} else {
		fmt.Println(texts)
	}
	for _, span := range spans.GetSpans() {
		fmt.Println(span.Name, span.Status.Code)
	}
}

func fetchAll(ctx context.Context, pages []string) ([]string, error) {
	results := make(chan string, len(pages))
	errs := make(chan error, len(pages))
	var wg sync.WaitGroup
	defer wg.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	for _, page := range pages {
		wg.Add(1)
		go func(page string) {
			defer wg.Done()
			ctx, span := otel.Tracer("pages").Start(ctx, "fetch")
			defer span.End()
			text, err := fetch(ctx, page)
			if errors.Is(err, context.Canceled) {
				return // no error: the span stays neutral
			}
			if err != nil {
				span.RecordError(err)
				span.SetStatus(codes.Error, err.Error())
				errs <- err
				return
			}
			results <- text
		}(page)
	}

	var texts []string
	for range pages {
		select {
		case text := <-results:
			texts = append(texts, text)
		case err := <-errs:
			return nil, err
		}
	}
	return texts, nil
}

func fetch(ctx context.Context, page string) (string, error) {
	select { // simulates a request: 10 ms per letter
	case <-time.After(time.Duration(len(page)) * 10 * time.Millisecond):
	case <-ctx.Done():
		return "", ctx.Err()
	}
	if page == "missing" {
		return "", errors.New("no such page")
	}
	return "text of " + page, nil
}
