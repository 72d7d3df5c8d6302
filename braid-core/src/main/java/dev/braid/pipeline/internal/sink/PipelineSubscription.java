package dev.braid.pipeline.internal.sink;

import dev.braid.Context;
import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.internal.context.SwitchableBinding;
import dev.braid.internal.context.ThreadContext;
import dev.braid.internal.host.ContextClassLoader;
import dev.braid.internal.host.Host;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.stream.PipelineRuns;
import dev.braid.pipeline.internal.graph.Gate;
import dev.braid.pipeline.internal.graph.OpenedPipeline;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.StageFailures;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A subscription to a pipeline, together with the run that serves it. The run's single task sends all signals serially.
 *
 * <p>The task alternates between two phases. In {@code SIGNALING}, it runs the subscriber's code. In {@code PULLING}, it runs the pipeline
 * or waits for demand. It finally enters {@code OVER} to send the terminal signal. Until then, a cancelling thread can change the phase to
 * {@code CANCELLED}, or to a phase that records a protocol violation. After either change, no more elements are sent.
 *
 * <p>The cancelling thread then cancels the pipeline's context, a child of the run's context, so that upstream work stops at once.
 * Cancelling the run itself interrupts the task, but the subscriber's code must not be interrupted. The run is therefore cancelled only if
 * the task was {@code PULLING}. The subscriber's code runs in the run's context rather than the pipeline's, because operators such as
 * {@code take} cancel the subscription and then keep working.
 */
public final class PipelineSubscription implements Flow.Subscription {

    private static final Phase SIGNALING = new Phase(false, null);

    private static final Phase PULLING = new Phase(false, null);

    /** The task is sending the terminal signal, or has sent it. */
    private static final Phase OVER = new Phase(true, null);

    /** The subscriber wants no more signals. */
    private static final Phase CANCELLED = new Phase(true, null);

    private final OpenedPipeline opened;
    private final Start start;
    private final Flow.Subscriber<Object> subscriber;
    private final TerminalSignalSender lastSignal;
    private final LocalRun<?> run;
    private final Host host = CurrentContext.host();
    private final @Nullable ClassLoader loader = ContextClassLoader.current();

    /** The outstanding demand; incremented by requesting threads and decremented by the task. */
    private final AtomicLong demand = new AtomicLong();

    /** The gate at which the task waits for demand. */
    private final Gate gate = new Gate();

    private final AtomicReference<Phase> phase = new AtomicReference<>(SIGNALING);

    /**
     * The pipeline's context, written by the task when it starts. Once this field is set, the task is responsible for the terminal signal.
     */
    private volatile @Nullable ContextNode pipelineContext;

    /** When the pipeline is asked for the first element. */
    public enum Start {

        /** At the first request. */
        WHEN_REQUESTED,

        /** On subscription, so that a pending completion or failure is signaled immediately. */
        WHEN_SUBSCRIBED
    }

    /**
     * The state of the task.
     *
     * @param ended whether no more elements will be sent
     * @param violation the failure to signal if the subscriber broke the protocol; null if it did not
     */
    private record Phase(boolean ended, @Nullable Throwable violation) {

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    private PipelineSubscription(OpenedPipeline opened, Start start, Flow.Subscriber<Object> subscriber) {
        this.opened = opened;
        this.start = start;
        this.subscriber = subscriber;
        this.lastSignal = new TerminalSignalSender(subscriber);
        this.run = PipelineRuns.background(opened.monitor(), opened.contextSnapshot(), "publisher", this::serve, this::onRunClosed);
    }

    @SuppressWarnings("unchecked") // the pipeline's elements have the subscriber's element type
    static PipelineSubscription of(OpenedPipeline opened, Start start, Flow.Subscriber<?> subscriber) {
        return new PipelineSubscription(opened, start, (Flow.Subscriber<Object>) subscriber);
    }

    /** Starts the run. Does not block. */
    void start() {
        run.start();
    }

    // The subscriber's side

    @Override
    public void request(long n) {
        if (n < 1) {
            stop(new Phase(true, new IllegalArgumentException(
                    "Flow.Subscription.request(" + n + "): at least 1 element must be requested (Reactive Streams 3.9)")));
            return;
        }
        demand.getAndAccumulate(n, (now, more) -> now + more < 0 ? Long.MAX_VALUE : now + more);
        gate.wake();
    }

    @Override
    public void cancel() {
        stop(CANCELLED);
    }

    private void stop(Phase stopped) {
        Phase before = phase.get();
        while (!before.ended && !phase.compareAndSet(before, stopped)) {
            before = phase.get();
        }
        if (before.ended) {
            return;
        }
        Throwable cause = Exceptions.cancelled(opened.plan().label(), ": its subscription was cancelled");
        Objects.requireNonNull(pipelineContext).applyOverdueCancellation();
        pipelineContext.stopEarly(cause);
        if (before == PULLING) {
            run.context().stopEarly(cause);
        }
        gate.wake();
    }

    // The task's side

    private @Nullable Object serve() throws Exception {
        ThreadContext ofRun = Objects.requireNonNull(CurrentContext.binding());
        var context = new CancellableContextNode(CurrentContext.node());
        context.run(() -> {
            pipelineContext = context;
            Throwable thrown = null;
            try {
                var binding = new SwitchableBinding(ofRun);
                binding.call(() -> opened.run((pull, _) -> deliver(pull, binding)));
            } catch (Throwable t) {
                thrown = t;
            }
            end(thrown);
        });
        return null;
    }

    private @Nullable Object deliver(Pull pull, SwitchableBinding binding) throws Exception {
        signal(binding, () -> {
            lastSignal.markSubscribed();
            subscriber.onSubscribe(this);
        });
        if (start == Start.WHEN_REQUESTED) {
            awaitDemand();
        }
        while (!phase.get().ended) {
            Object next = next(pull);
            if (next == Signal.END) {
                Context.current().throwIfCancelled(); // the source may have ended only because it was cancelled
                break;
            }
            awaitDemand();
            if (!phase.compareAndSet(PULLING, SIGNALING)) {
                break;
            }
            demand.getAndUpdate(now -> now == Long.MAX_VALUE ? now : now - 1);
            signal(binding, () -> subscriber.onNext(Ownership.receive(next)));
        }
        return null;
    }

    private static Object next(Pull pull) throws Exception {
        try {
            return pull.next();
        } catch (Throwable thrown) {
            Context.current().throwIfCancelled(); // report the cancellation instead, because a cancelled function may throw any exception
            throw thrown;
        }
    }

    /**
     * Calls the subscriber in the {@code SIGNALING} phase. A subscriber that throws violates the protocol, and is treated as if it had
     * cancelled.
     */
    private void signal(SwitchableBinding binding, Runnable call) {
        binding.setSwitched(true);
        try {
            call.run();
        } catch (Throwable thrown) {
            stop(CANCELLED);
            throw thrown;
        } finally {
            binding.setSwitched(false);
        }
        phase.compareAndSet(SIGNALING, PULLING);
    }

    private void awaitDemand() throws InterruptedException {
        if (demand.get() == 0 && !phase.get().ended) {
            opened.segment().beforeWaiting();
            gate.awaitOrCancel(() -> demand.get() > 0 || phase.get().ended);
        }
    }

    /** Sends the terminal signal after the pipeline has finished and been closed. */
    private void end(@Nullable Throwable failure) throws Exception {
        IllegalStateException refusal = opened.discardRest();
        if (failure != null && refusal != null) {
            Failures.suppress(failure, List.of(refusal));
        }
        Throwable thrown = failure == null ? refusal : failure;
        Phase before = phase.getAndUpdate(now -> now.ended ? now : OVER);
        if (before.violation != null) {
            lastSignal.send(before.violation);
        } else if (before.ended) {
            logUndelivered(thrown);
        } else {
            lastSignal.send(run.termination().attachUnstarted(toSignaledFailure(thrown)));
        }
        if (thrown != null) {
            throw StageFailures.sneakyThrow(thrown); // rethrow, so that observers see that the run failed
        }
    }

    private static @Nullable Throwable toSignaledFailure(@Nullable Throwable thrown) {
        if (!(thrown instanceof InterruptedException)) {
            return thrown;
        }
        try {
            Context.current().throwIfCancelled();
            return Exceptions.foreignInterrupt("a stage", thrown);
        } catch (RuntimeException | OutOfMemoryError cancellation) {
            return cancellation;
        }
    }

    /** Logs a failure that occurred after the subscriber had cancelled, unless the exception merely reports that cancellation. */
    private static void logUndelivered(@Nullable Throwable thrown) {
        if (thrown != null && (!StageFailures.isCausedByCancellation(thrown) || thrown.getSuppressed().length > 0)) {
            TerminalSignalSender.logUndelivered(thrown);
        }
    }

    // After the run

    private void onRunClosed() {
        if (pipelineContext != null) {
            return;
        }
        try {
            host.execute(() -> ContextClassLoader.run(loader, this::endUnstarted));
        } catch (OutOfMemoryError full) {
            endUnstarted();
        }
    }

    /** Terminates a run whose task never started, because the run was already cancelled or memory ran out. */
    private void endUnstarted() {
        Throwable cause;
        try {
            run.context().throwIfCancelled();
            throw new AssertionError("a run that was not cancelled has not run its task");
        } catch (Throwable thrown) {
            cause = thrown;
        }
        try {
            opened.close().attachTo(cause);
        } finally {
            lastSignal.send(cause);
        }
    }
}
