package dev.braid.pipeline.internal.stage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.Host;
import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.Gate;
import dev.braid.pipeline.internal.graph.Lane;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Segment;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.StageTask;
import dev.braid.pipeline.internal.graph.Wait;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Emits the latest element of each fixed interval. The final element of the input is always emitted. */
public final class SamplePull extends Pull {

    private final Pull input;
    private final Segment inputSegment;
    private final Segment segment;
    private final long period;
    private final Gate gate = new Gate();
    private final Gate writerGate = new Gate();
    private final StageTask task;
    private boolean started;

    @GuardedBy("this")
    private final LatestElement latest = new LatestElement();

    /** The end of the current interval, in nanoseconds on the host's clock. */
    private long intervalEnd;

    /**
     * Whether a sampled element is queued behind failed elements. Sampling pauses in the meantime, because a slow reader would otherwise
     * never catch up.
     */
    private boolean isElementReady;

    private SamplePull(OpeningContext opening, Stage upstream, long periodNanos) {
        this.inputSegment = opening.newSegment();
        this.input = opening.withSegment(inputSegment).open(upstream);
        this.segment = opening.segment();
        this.period = periodNanos;
        this.task = new StageTask(opening, inputSegment, "sample", this::feed, gate::wake);
    }

    public static Stage of(Stage input, Duration period) {
        long nanos = ArgumentChecks.nanos(period, "sample", "period");
        return StageDescription.of("sample " + period, input, (opening, _) -> new SamplePull(opening, input, nanos));
    }

    private boolean feed() throws Exception {
        for (Object next = input.next(); next != Signal.END; next = input.next()) {
            Object replaced = add(next);
            gate.wake();
            Ownership.skip(replaced);
            if (!hasRoom()) { // the downstream stages cannot keep up with the failed elements
                inputSegment.await(writerGate, this::hasRoom, Wait.forElement(this::hasRoom, List.of(segment)));
            }
        }
        return true;
    }

    private synchronized @Nullable Object add(Object next) {
        return latest.add(next);
    }

    private synchronized boolean hasRoom() {
        return latest.readyCount() < Lane.CAPACITY;
    }

    @Override
    public Object next() throws Exception {
        Host host = CurrentContext.host();
        if (!started) {
            started = true;
            intervalEnd = host.nanoTime() + period;
            task.startOnce();
        }
        while (true) {
            boolean inputEnded = task.isEnded();
            Object next = poll(host.nanoTime(), inputEnded);
            if (next != null) {
                writerGate.wake();
                return forward(next);
            }
            if (inputEnded) {
                task.finish();
                return Signal.END;
            }
            awaitChange(host);
        }
    }

    /** Takes the next element that is due, whether regular or failed. Returns null if none is due. */
    private synchronized @Nullable Object poll(long now, boolean inputEnded) {
        if (!isElementReady && (inputEnded || now - intervalEnd >= 0)) {
            isElementReady = latest.flush();
            intervalEnd += period * (1 + Math.max(0, now - intervalEnd) / period);
        }
        Object next = latest.poll();
        isElementReady &= next instanceof Signal;
        return next;
    }

    private void awaitChange(Host host) throws InterruptedException {
        if (isHolding()) {
            segment.beforeWaiting();
            gate.await(() -> segment.feedUntil(this::isReady), intervalEnd - host.nanoTime());
        } else { // an element may never arrive, so use a wait that the deadlock detector can see
            BooleanSupplier hasInput = () -> isHolding() || isReady();
            segment.await(gate, hasInput, Wait.forElement(hasInput, List.of(inputSegment)));
            intervalEnd += period * Math.ceilDiv(Math.max(0, host.nanoTime() - intervalEnd), period);
        }
    }

    private synchronized boolean isHolding() {
        return latest.isHolding();
    }

    private synchronized boolean isReady() {
        return latest.readyCount() > 0 || task.isEnded();
    }

    @Override
    public void close(PipelineCloser closing) {
        task.close(closing);
        synchronized (this) {
            latest.close(closing);
        }
        input.close(closing);
    }
}
