package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.DeferredSignal;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FailureHandling;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.stream.Gatherer;
import org.jspecify.annotations.Nullable;

/** Passes elements through a stream {@link Gatherer}. Failed elements bypass the gatherer. */
public final class GatherPull<A extends @Nullable Object> extends FusedPull implements Gatherer.Downstream<Object> {

    private final Gatherer<Object, A, Object> gatherer;
    private final ElementFailures failures;

    /** The elements that the gatherer has emitted but this stage has not yet returned. */
    private final Queue<Object> results = new ArrayDeque<>();

    private final DeferredSignal deferred = new DeferredSignal();
    private final ExpansionTracker expanded = new ExpansionTracker();

    private @Nullable State<A> state;
    private boolean wantsMore = true;
    private boolean isFinished;
    private boolean isClosed;

    /** The gatherer's state, which may itself be null. */
    private record State<A extends @Nullable Object>(A value) {}

    private GatherPull(Pull upstream, FailureHandling handling, Gatherer<Object, A, Object> gatherer) {
        super(upstream);
        this.failures = new ElementFailures("gather", upstream, handling);
        this.gatherer = gatherer;
    }

    @SuppressWarnings("unchecked") // the compiler has checked the types where the gatherer was passed to the public API
    public static <A extends @Nullable Object> Stage of(Stage input, Gatherer<?, A, ?> gatherer) {
        return new FusedStage(
                "gather", input, (upstream, handling) -> new GatherPull<>(upstream, handling, (Gatherer<Object, A, Object>) gatherer));
    }

    @Override
    public Object next() throws Exception {
        while (results.isEmpty() && !deferred.isPending() && !isFinished) {
            Object next = wantsMore ? upstream.next() : Signal.END;
            if (Signal.isFailed(next)) {
                return next;
            }
            deferred.next(() -> pass(next));
        }
        Object result = results.poll();
        if (result != null) {
            return emit(result);
        }
        return deferred.isPending() ? deferred.release() : Signal.END;
    }

    /** Passes an element or the end signal to the gatherer. Returns a failed element if the gatherer throws, and otherwise null. */
    private @Nullable Object pass(Object next) throws Exception {
        try {
            if (next == Signal.END) {
                finish();
            } else {
                wantsMore = gatherer.integrator().integrate(state(), expanded.begin(next), this);
                expanded.end();
            }
            return null;
        } catch (Throwable t) {
            expanded.fail();
            return failures.toSignal(t, next);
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
        return !isClosed
                && results.add(expanded.toElement(
                        UserFunctions.requireResult(result, "gather: the gatherer emitted null; null elements are not allowed")));
    }

    @Override
    public boolean isRejecting() {
        return isClosed;
    }

    /** Runs the gatherer's finisher, because the gatherer may have tasks of its own. Any elements that the finisher pushes are rejected. */
    @Override
    public void close(PipelineCloser closing) {
        isClosed = true;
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
