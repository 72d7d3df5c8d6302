package dev.braid.pipeline.internal.graph;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The only source of a run, if read-ahead has exhausted it but has kept its resource open for later stages. */
public final class KeptSource {

    /** The first stage that was closed without its source; set by the closing thread. */
    private final AtomicReference<@Nullable Pull> stage = new AtomicReference<>();

    /** Set by the one thread that closes the resource. */
    private final AtomicBoolean closing = new AtomicBoolean();

    /** Completes with the failure to close, if any. */
    private final CompletableFuture<Optional<Throwable>> closed = new CompletableFuture<>();

    void onKept(Pull early) {
        stage.compareAndSet(null, early);
    }

    /** Closes the resource if it was kept, or waits for the thread that is closing it. Every call throws a failure to close. */
    public void close(Segment segment) throws Exception {
        Pull kept = stage.get();
        if (kept == null) {
            return;
        }
        if (closing.compareAndSet(false, true)) {
            closed.complete(tryClose(kept));
        }
        var gate = new Gate();
        var _ = closed.thenRun(gate::wake);
        gate.awaitOrCancel(() -> segment.feedUntil(closed::isDone)); // the closing thread may need the caller of forEachOnCaller
        Optional<Throwable> failure = closed.join();
        if (failure.isPresent()) {
            throw StageFailures.sneakyThrow(failure.get());
        }
    }

    private static Optional<Throwable> tryClose(Pull kept) {
        try {
            PipelineCloser.closeConsumed(kept).throwFailure();
            return Optional.empty();
        } catch (Throwable thrown) {
            return Optional.of(thrown);
        }
    }
}
