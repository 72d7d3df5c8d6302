package dev.braid.memory;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.pipeline.Pipeline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** An application that bundles Braid, and uses most of Braid's features in one request. */
public final class DeployedApplication implements Callable<Integer> {

    private static final FanOut POLICY = FanOut.limit(2)
            .withTimeout(Duration.ofHours(1))
            .withTaskTimeout(Duration.ofHours(1))
            .withPermits(Permits.of(2))
            .withRate(Rate.of(1_000_000, Duration.ofSeconds(1)).burst(100))
            .withRetry(Retry.times(2))
            .withHedge(Duration.ofHours(1))
            .withObserver(new Observer() {});

    /** Called by reflection. */
    public DeployedApplication() {}

    @Override
    public Integer call() throws Exception {
        int sum = 0;
        try (Stream<Integer> results = POLICY.stream(List.of(1, 2, 3), task -> task)) {
            sum += results.mapToInt(Integer::intValue).sum();
        }
        sum += POLICY.map(List.of(1, 2, 3), task -> task).size();
        sum += Pipeline.from(List.of(1, 2, 3)).parallel(POLICY, task -> task).toList().size();
        CancellableContext context = Context.current().withTimeout(Duration.ofHours(1)).withCancel();
        try (Context.Registration _ = context.onCancel(_ -> {})) {
            sum += context.call(() -> FanOut.unlimited().map(List.of(1, 2, 3), task -> task)).size();
        }
        context.cancel();
        return sum;
    }
}
