package dev.braid.pipeline.internal.stage;

import dev.braid.internal.context.Failures;
import dev.braid.pipeline.internal.graph.DeferredSignal;
import dev.braid.pipeline.internal.graph.Downstream;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.StageFailures;
import dev.braid.pipeline.internal.graph.Truncation;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Gatherer;
import org.jspecify.annotations.Nullable;

/**
 * Passes elements through a stream {@link Gatherer}. Failed elements bypass the gatherer.
 *
 * <p>A single call of the gatherer may push until it is rejected, so it must learn during that call that the reader has stopped. If the
 * reader uses {@link #pushTo}, each element goes straight to it, as in a Java stream. If the reader pulls, the call's elements are queued.
 * Such a call would never end, so its pushes are rejected once {@link #MAX_QUEUED} elements are queued. The stage fails only if its reader
 * asks for more than those. Suspending the call instead would take another thread, which has neither the reader's thread-locals nor access
 * to its confined state.
 */
public final class GatherPull<A extends @Nullable Object> extends FusedPull implements Gatherer.Downstream<Object> {

    /** Pushes nest on the stack, so a long chain of gatherers is pulled at this interval. */
    private static final int MAX_NESTED_PUSHES = 100;

    /** How many elements one call of the integrator may push to a reader that pulls. A finisher, such as a sort's, has no limit. */
    private static final int MAX_QUEUED = 1_000_000;

    private final Gatherer<Object, A, Object> gatherer;
    private final Gatherer.Integrator<A, Object, Object> integrator;
    private final OpeningContext opening;
    private final Truncation truncation;
    private final ElementFailures failures;
    private final int chainLength;

    /** The elements that the gatherer has emitted but this stage has not yet passed on. */
    private final Queue<Object> results = new ArrayDeque<>();

    private final DeferredSignal deferred = new DeferredSignal();
    private final ExpansionTracker expanded = new ExpansionTracker();
    private @Nullable State<A> state;

    /** The reader, if it uses {@link #pushTo}. */
    private @Nullable Downstream reader;

    /** The thread that calls the gatherer. Any other thread that the gatherer pushes from can only queue its elements. */
    private @Nullable Thread thread;

    /** What stopped the reader. It is rethrown after the gatherer has returned, so that the gatherer cannot swallow it. */
    private @Nullable Throwable readerFailure;

    private boolean hasBeenPulled;
    private boolean wantsMore = true;
    private boolean isFinished;
    private boolean isRejecting;
    private boolean hasOverflowed;

    /** The gatherer's state, which may itself be null. */
    private record State<A extends @Nullable Object>(A value) {}

    private GatherPull(Pull upstream, OpeningContext opening, Truncation truncation, Gatherer<Object, A, Object> gatherer) {
        super(upstream);
        this.gatherer = gatherer;
        this.integrator = gatherer.integrator();
        this.opening = opening;
        this.truncation = truncation;
        this.failures = new ElementFailures("gather", upstream, opening.failureHandling());
        this.chainLength = upstream instanceof GatherPull<?> previous ? previous.chainLength + 1 : 1;
    }

    @SuppressWarnings("unchecked") // the compiler has checked the types where the gatherer was passed to the public API
    public static <A extends @Nullable Object> Stage of(Stage input, Gatherer<?, A, ?> gatherer) {
        boolean isGreedy = gatherer.integrator() instanceof Gatherer.Integrator.Greedy;
        return StageDescription.of("gather", input, (opening, _) -> {
            Truncation truncation = opening.newTruncation();
            Pull upstream = (isGreedy ? opening : opening.stoppingEarly()).withTruncation(truncation).open(input);
            return new GatherPull<>(upstream, opening, truncation, (Gatherer<Object, A, Object>) gatherer);
        });
    }

    @Override
    public Object next() throws Exception {
        hasBeenPulled = true;
        while (results.isEmpty() && !hasOverflowed && !deferred.isPending() && !isFinished) {
            Object next = wantsMore ? upstream.next() : Signal.END;
            if (Signal.isFailed(next)) {
                return next;
            }
            if (next == Signal.END) {
                endInput();
            }
            deferred.next(() -> pass(next));
        }
        Object result = results.poll();
        if (result != null) {
            return emit(result);
        }
        // This precedes the call's own failure, which a later stage could skip or replace as if no element were missing.
        if (hasOverflowed) {
            opening.abortRun();
            throw new IllegalStateException("gather: the gatherer pushed more than " + MAX_QUEUED + " elements for one input, and a later"
                    + " stage requests them one at a time; add buffer(n) directly after gather to lift this limit");
        }
        return deferred.isPending() ? deferred.release() : Signal.END;
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        if (hasBeenPulled) {
            super.pushTo(to);
            return;
        }
        reader = to;
        Downstream input = next -> pushRest(Signal.isFailed(next) ? next : pass(next)) && wantsMore;
        if (chainLength % MAX_NESTED_PUSHES == 0) {
            for (Object next = upstream.next(); next != Signal.END && input.push(next); next = upstream.next()) {}
        } else {
            upstream.pushTo(input);
        }
        if (!isRejecting) {
            endInput();
            pushRest(pass(Signal.END));
        }
    }

    /** Pushes what a call of the gatherer has left, followed by its failed element, if any. Returns whether the reader wants more. */
    private boolean pushRest(@Nullable Object failed) throws Exception {
        if (failed != null) {
            results.add(failed);
        }
        handOver();
        throwReaderFailure();
        return !isRejecting;
    }

    /** Rejects the finisher's output, unless the gatherer has seen all the input that it wants. */
    private void endInput() throws Exception {
        if (wantsMore) {
            wantsMore = false;
            isRejecting |= truncation.hasOccurred();
            StageFailures.throwIfStopped(); // the source may have ended only because it was cancelled
        }
    }

    /** Passes an element or the end signal to the gatherer. Returns a failed element if the gatherer throws, and otherwise null. */
    private @Nullable Object pass(Object next) throws Exception {
        thread = Thread.currentThread();
        try {
            if (next == Signal.END) {
                finish();
            } else {
                // A greedy integrator cannot end its input. If it only relays a rejection, this stage already knows.
                wantsMore = integrator.integrate(state(), expanded.begin(next), this) || integrator instanceof Gatherer.Integrator.Greedy;
                expanded.end();
            }
        } catch (Throwable t) {
            expanded.fail();
            if (readerFailure == null) {
                return failures.toSignal(t, next);
            }
            Failures.suppress(readerFailure, List.of(t));
        }
        throwReaderFailure();
        if (isRejecting) {
            opening.run().context().throwIfCancelledWithoutYield(); // the gatherer's output is incomplete
        }
        return null;
    }

    private void throwReaderFailure() throws Exception {
        if (readerFailure != null) {
            throw StageFailures.sneakyThrow(readerFailure);
        }
    }

    private A state() {
        State<A> current = state;
        if (current == null) {
            state = current = new State<>(gatherer.initializer().get());
        }
        return current.value;
    }

    private void finish() {
        isFinished = true;
        gatherer.finisher().accept(state(), this);
    }

    @Override
    public boolean push(Object result) {
        if (hasBeenPulled && !isFinished && results.size() >= MAX_QUEUED) {
            hasOverflowed = true;
            isRejecting = true;
        }
        if (isRejecting()) {
            Ownership.release(expanded.toElement(result));
            return false;
        }
        results.add(expanded.toElement(
                UserFunctions.requireResult(result, "gather: the gatherer emitted null; null elements are not allowed")));
        if (thread == Thread.currentThread()) {
            handOver();
        }
        return !isRejecting;
    }

    /** Lets the reader process the queued elements. */
    private void handOver() {
        try {
            while (reader != null && !isRejecting && !results.isEmpty()) {
                isRejecting = !reader.push(forward(results.remove()));
            }
        } catch (Throwable thrown) {
            isRejecting = true;
            readerFailure = thrown;
        }
    }

    /** Checks the run's context rather than the caller's, because one cancelled branch must not stop an input that others share. */
    @Override
    public boolean isRejecting() {
        if (!isRejecting && opening.run().context().isCancelled()) {
            isRejecting = true;
        }
        return isRejecting;
    }

    /** Runs the gatherer's finisher, because the gatherer may have tasks of its own. Any elements that the finisher pushes are rejected. */
    @Override
    public void close(PipelineCloser closing) {
        isRejecting = true;
        results.forEach(closing::release);
        deferred.close(closing);
        if (state != null && !isFinished) {
            closing.run(() -> {
                finish();
                return true;
            });
        }
        super.close(closing);
    }

    @Override
    public int waiting() {
        return results.size();
    }
}
