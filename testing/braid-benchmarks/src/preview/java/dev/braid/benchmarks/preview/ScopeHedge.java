package dev.braid.benchmarks.preview;

import dev.braid.benchmarks.peer.Body;
import dev.braid.benchmarks.peer.DecoratedPeer;
import java.time.Duration;
import java.util.concurrent.StructuredTaskScope;
import java.util.concurrent.StructuredTaskScope.Joiner;
import org.jspecify.annotations.NullMarked;

/** Hedges a task with a {@code StructuredTaskScope}, whose second fork sleeps before it starts another attempt. */
@NullMarked
public record ScopeHedge(Duration delay) implements DecoratedPeer.Decorator {

    @Override
    public Integer apply(Body body, Integer task) throws InterruptedException {
        try (var scope = StructuredTaskScope.open(Joiner.<Integer>anySuccessfulResultOrThrow())) {
            scope.fork(() -> body.apply(task));
            scope.fork(() -> {
                Thread.sleep(delay);
                return body.apply(task);
            });
            return scope.join();
        }
    }
}
