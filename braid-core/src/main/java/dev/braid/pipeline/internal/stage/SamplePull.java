package dev.braid.pipeline.internal.stage;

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

/** Returns the latest element of each fixed interval, and always the final element. */
public final class SamplePull extends Pull {

    private final Pull input;
    private final Segment inputSegment;
    private final Segment segment;
    private final long period;
    private final Gate gate = new Gate();
    private final Gate writerGate = new Gate();
    private final LatestElement latest = new LatestElement();
    private final StageTask task;
    private boolean started;

    /** The end of the current interval, in nanoseconds on the host's clock. */
    private long intervalEnd;

    /** Whether a sampled element waits behind failed ones. Sampling pauses meanwhile, or a slow reader would never catch up. */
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
        BooleanSupplier hasRoom = () -> latest.readyCount() < Lane.CAPACITY;
        for (Object next = input.next(); next != Signal.END; next = input.next()) {
            Object replaced = latest.add(next);
            gate.wake();
            Ownership.release(replaced);
            if (!hasRoom.getAsBoolean()) { // the stages downstream do not keep up with the failed elements
                inputSegment.await(writerGate, hasRoom, Wait.forElement(hasRoom, List.of(segment)));
            }
        }
        return true;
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
            long overdue = host.nanoTime() - intervalEnd;
            if (!isElementReady && (inputEnded || overdue >= 0)) {
                isElementReady = latest.flush();
                intervalEnd += period * (1 + Math.max(0, overdue) / period);
            }
            Object next = latest.poll();
            if (next != null) {
                isElementReady &= next instanceof Signal;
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

    private void awaitChange(Host host) throws InterruptedException {
        BooleanSupplier isReady = () -> latest.readyCount() > 0 || task.isEnded();
        if (latest.isHolding()) {
            segment.beforeWaiting();
            gate.await(isReady, intervalEnd - host.nanoTime());
        } else { // perhaps no element will ever arrive, so wait where the deadlock detector sees it
            BooleanSupplier hasInput = () -> latest.isHolding() || isReady.getAsBoolean();
            segment.await(gate, hasInput, Wait.forElement(hasInput, List.of(inputSegment)));
            intervalEnd += period * Math.ceilDiv(Math.max(0, host.nanoTime() - intervalEnd), period);
        }
    }

    @Override
    public void close(PipelineCloser closing) {
        task.close(closing);
        latest.close(closing);
        input.close(closing);
    }
}
