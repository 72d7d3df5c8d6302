package dev.braid.benchmarks.peer;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Hedges the calls of a non-blocking client with Reactor. A timer simulates the client's latency, so the body must not block. */
public record ReactorHedge(Duration latency, Duration hedgeDelay, Duration timeout) implements Peer {

    @Override
    public String name() {
        return "Reactor, non-blocking";
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) {
        Flux<Integer> results = Flux.fromIterable(tasks).flatMapSequential(task -> {
            Mono<Integer> attempt = Mono.delay(latency).map(_ -> body.applyUnchecked(task));
            return Mono.firstWithValue(List.of(attempt, attempt.delaySubscription(hedgeDelay)));
        });
        return Objects.requireNonNull(results.collectList().block(timeout));
    }
}
