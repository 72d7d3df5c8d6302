package dev.braid.pipeline.internal.graph;

import dev.braid.Outcome;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.FailureNote;
import dev.braid.internal.context.SafeText;
import dev.braid.internal.run.TaskWorker;
import org.jspecify.annotations.Nullable;

/**
 * Takes what a stage's function throws for an element: makes a failed element of it, or throws it if no stage downstream handles these.
 * Either way, the exception then says which element it was. Costs nothing until a function throws.
 */
public final class ElementFailures {

    /** Stands for stages upstream if the elements are not counted between them and the function: notes then have no number. */
    public static final StageCounters UNCOUNTED = () -> 0;

    private final String stage;
    private final StageCounters upstream;
    private final boolean handled;

    /**
     * Creates an object for one opened stage.
     *
     * @param stage the name of the stage, for messages
     * @param upstream has returned the elements that the function receives, the current one last
     * @param handled whether a stage downstream handles failed elements
     */
    public ElementFailures(String stage, StageCounters upstream, boolean handled) {
        this.stage = stage;
        this.upstream = upstream;
        this.handled = handled;
    }

    /** Creates an object for a sink. */
    public static ElementFailures ofSink(String sink, Pull last) {
        return new ElementFailures(sink, last, false);
    }

    /**
     * Returns the failed element for one whose function has thrown.
     *
     * @param received what the function has received: the element that came last from upstream; a failed one, or the end, for a function
     *     that takes these
     * @throws Exception {@code thrown}, if no stage handles failed elements, or if the calling code is cancelled
     */
    public Signal toSignal(Throwable thrown, Object received) throws Exception {
        if (!handled || StageFailures.isCancelled()) {
            throw rethrow(thrown, received);
        }
        Throwable failure = thrown instanceof InterruptedException ? Exceptions.foreignInterrupt("a stage", thrown) : thrown;
        nameElement(failure, received);
        return Signal.failed(failure, received instanceof Signal signal ? signal.element() : received);
    }

    /** Throws {@code thrown}, which then says which element it was. Never returns. */
    public Exception rethrow(Throwable thrown, Object received) throws Exception {
        if (!StageFailures.isCancelled()) { // otherwise it is no failure of the element
            nameElement(thrown, received);
        }
        throw StageFailures.sneakyThrow(thrown);
    }

    /** Says in {@code thrown} which element it was, unless it is or wraps the failure of one that had failed before. */
    private void nameElement(Throwable thrown, Object received) {
        if (received instanceof Signal signal) {
            if (signal != Signal.END && !passesOn(thrown, signal.failure())) {
                FailureNote.addTo(thrown, CurrentContext.node(), () -> describe("", signal.element()));
            }
        } else if (!(received instanceof Outcome.Failure<?> failed && passesOn(thrown, failed.exception()))) {
            long index = upstream.emitted() - 1;
            FailureNote.addTo(thrown, CurrentContext.node(), () -> describe(index < 0 ? "" : " " + index, received));
        }
    }

    private static boolean passesOn(Throwable thrown, Throwable earlier) {
        return thrown == earlier || SafeText.cause(thrown) == earlier;
    }

    /** Returns {@code map: element 129 (https://shop.example/129) failed}; no note if nothing is known of the element. */
    private FailureNote.@Nullable Text describe(String index, @Nullable Object element) {
        String text = element == null ? "" : TaskWorker.requireCurrent().elementNames().brief(element);
        return index.isEmpty() && text.isEmpty() ? null : FailureNote.Text.failed(stage + ": element" + index, text);
    }
}
