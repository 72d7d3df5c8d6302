package dev.braid.internal.context;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Implements {@link dev.braid.Context#await}. */
public final class StageWait {

    private StageWait() {}

    public static <T extends @Nullable Object> T await(CompletionStage<T> stage) throws ExecutionException, InterruptedException {
        CompletableFuture<T> future = stage.toCompletableFuture();
        var waiter = new Waiter();
        var _ = future.whenComplete((_, _) -> waiter.signal());
        try {
            waiter.await();
        } catch (InterruptedException | RuntimeException cancelled) {
            future.cancel(true); // the JDK's HTTP client aborts its exchange only if mayInterruptIfRunning is true
            if (future.state() == Future.State.FAILED) {
                Failures.suppress(cancelled, List.of(future.exceptionNow()));
            }
            if (future.state() != Future.State.SUCCESS) {
                throw cancelled;
            }
            // The future completed before it could be cancelled. The result may hold a resource, so the result must reach the caller.
            if (cancelled instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
        }
        return future.get();
    }
}
