package dev.braid.pipeline.internal.stage;

import dev.braid.internal.context.Failures;
import dev.braid.pipeline.internal.graph.Coroutine;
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
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Passes elements through a stream {@link Gatherer}. Failed elements bypass the gatherer.
 *
 * <p>A single call of the gatherer may push until it is rejected, so it must learn during that call that the reader has stopped. If the
 * reader uses {@link #pushTo}, each element goes straight to it, as in a Java stream. If the reader pulls, the call's elements are queued.
 * Such a call would never end, so if the pipeline may stop early, it runs in a {@link Coroutine} that is suspended while elements are
 * queued. The JDK's own gatherers always return, and need none. Nor does the thread of {@code forEachOnCaller} get one, because the
 * gatherer may need that thread's transaction.
 */
public final class GatherPull<A extends @Nullable Object> extends FusedPull implements Gatherer.Downstream<Object> {

    /** Pushes nest on the stack, so a long chain of gatherers is pulled at this interval. */
    private static final int MAX_NESTED_PUSHES = 100;

    private final Gatherer<Object, A, Object> gatherer;
    private final OpeningContext opening;
    private final Truncation truncation;
    private final ElementFailures failures;
    private final boolean isBuiltIn;
    private final int chainLength;

    /** The elements that the gatherer has emitted but this stage has not yet passed on. */
    private final Queue<Object> results = new ArrayDeque<>();

    private final DeferredSignal deferred = new DeferredSignal();
    private final ExpansionTracker expanded = new ExpansionTracker();
    private @Nullable State<A> state;

    /** The reader, if it uses {@link #pushTo}. */
    private @Nullable Downstream reader;

    /** Null unless the reader pulls, and a call may have to be suspended. */
    private @Nullable Coroutine coroutine;

    /** The thread that calls the gatherer. Any other thread that the gatherer pushes from can only queue its elements. */
    private @Nullable Thread thread;

    /** What stopped the reader. It is rethrown after the gatherer has returned, so that the gatherer cannot swallow it. */
    private @Nullable Throwable readerFailure;

    private boolean hasBeenPulled;
    private boolean wantsMore = true;
    private boolean isFinished;
    private boolean isRejecting;

    /** The gatherer's state, which may itself be null. */
    private record State<A extends @Nullable Object>(A value) {}

    private GatherPull(
            Pull upstream, OpeningContext opening, Truncation truncation, Gatherer<Object, A, Object> gatherer, boolean isBuiltIn) {
        super(upstream);
        this.gatherer = gatherer;
        this.opening = opening;
        this.truncation = truncation;
        this.failures = new ElementFailures("gather", upstream, opening.failureHandling());
        this.isBuiltIn = isBuiltIn;
        this.chainLength = upstream instanceof GatherPull<?> previous ? previous.chainLength + 1 : 1;
    }

    @SuppressWarnings("unchecked") // the compiler has checked the types where the gatherer was passed to the public API
    public static <A extends @Nullable Object> Stage of(Stage input, Gatherer<?, A, ?> gatherer) {
        boolean isGreedy = gatherer.integrator() instanceof Gatherer.Integrator.Greedy;
        boolean isBuiltIn = isGreedy && gatherer.integrator().getClass().getNestHost() == Gatherers.class;
        return StageDescription.of("gather", input, (opening, _) -> {
            Truncation truncation = opening.newTruncation();
            Pull upstream = (isGreedy ? opening : opening.stoppingEarly()).withTruncation(truncation).open(input);
            return new GatherPull<>(upstream, opening, truncation, (Gatherer<Object, A, Object>) gatherer, isBuiltIn);
        });
    }

    @Override
    public Object next() throws Exception {
        if (!hasBeenPulled && !isBuiltIn && opening.mayStopEarly() && !opening.segment().isRunByCaller()) {
            coroutine = new Coroutine(opening, "gather");
        }
        hasBeenPulled = true;
        while (!resumeUntilResult() && !deferred.isPending() && !isFinished) {
            Object next = wantsMore ? upstream.next() : Signal.END;
            if (Signal.isFailed(next)) {
                return next;
            }
            if (next == Signal.END) {
                endInput();
            }
            if (coroutine == null) {
                deferred.next(() -> pass(next));
            } else {
                coroutine.call(next == Signal.END ? gatherer.finisher() : gatherer.integrator(), () -> deferred.next(() -> pass(next)));
            }
        }
        Object result = results.poll();
        if (result != null) {
            return emit(result);
        }
        return deferred.isPending() ? deferred.release() : Signal.END;
    }

    /** Returns whether a result is queued. If none is, no call is in progress either. */
    private boolean resumeUntilResult() throws Exception {
        while (coroutine != null && coroutine.isSuspended() && results.isEmpty()) {
            coroutine.resume();
        }
        return !results.isEmpty();
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        if (hasBeenPulled || chainLength % MAX_NESTED_PUSHES == 0) {
            super.pushTo(to);
            return;
        }
        reader = to;
        upstream.pushTo(next -> pushRest(Signal.isFailed(next) ? next : pass(next)) && wantsMore);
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
                wantsMore = gatherer.integrator().integrate(state(), expanded.begin(next), this);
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
            if (coroutine != null) {
                coroutine.onQueued(results.size());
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
        if (coroutine != null) {
            coroutine.close(closing);
        }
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
