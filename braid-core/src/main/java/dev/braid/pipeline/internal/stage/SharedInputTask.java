package dev.braid.pipeline.internal.stage;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.stream.CallerRun;
import dev.braid.pipeline.internal.graph.Gate;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Segment;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.StageFailures;
import dev.braid.pipeline.internal.graph.StageTask;
import dev.braid.pipeline.internal.graph.Wait;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A task that reads the input of {@link SharedBranches} for them, one element per request. If a branch is cancelled while it waits, the
 * read continues, and the next branch receives its element. A buffer would save thread switches, but it would take elements from the
 * source that no branch has asked for.
 */
final class SharedInputTask {

    private final Callable<Object> input;
    private final StageTask task;
    private final Gate branchGate = new Gate();
    private final Gate taskGate = new Gate();
    private final BooleanSupplier isAnswered = () -> !isReading();
    private final Wait answer;

    /** Whether the task has to read an element; set by a branch, and cleared by the task once it has stored the element. */
    private volatile boolean isRequested;

    /** The element that no branch has taken yet. Used by the task while {@link #isRequested} is set, and otherwise by the branches. */
    private @Nullable Object element;

    /** The failure of the input; written by the task, read after the task has finished. */
    private @Nullable Throwable failure;

    /** Creates a task that calls {@code input}, which was opened in {@code opening}. */
    SharedInputTask(OpeningContext opening, Callable<Object> input) {
        this.input = input;
        this.task = new StageTask(opening, opening.segment(), "balance", this::serve, branchGate::wake);
        this.answer = Wait.forElement(isAnswered, List.of(opening.segment()));
    }

    /** Starts the task, which only {@code context} and {@link #close} can cancel. */
    void start(ContextNode context) throws InterruptedException {
        context.run(task::startOnce);
    }

    /** Returns whether a read is in progress. Called by any thread. */
    boolean isReading() {
        return isRequested && !task.isEnded();
    }

    /** Returns the next element or the end signal. Called by one branch at a time, which runs in {@code segment}. */
    Object next(Segment segment) throws Exception {
        if (!isRequested && element == null) {
            isRequested = true;
            taskGate.wake();
        }
        segment.await(branchGate, isAnswered, answer);
        Object next = element;
        element = null;
        if (next != null) {
            return next;
        }
        task.finish();
        return failure == null ? Signal.END : StageFailures.rethrow(failure);
    }

    /** Cancels and joins the task. */
    void close(PipelineCloser closing) {
        task.close(closing);
        closing.addSecondary(failure);
        closing.release(element);
        element = null;
    }

    private boolean serve() throws Exception {
        BooleanSupplier hasRequest = () -> isRequested;
        try {
            while (true) {
                if (!taskGate.spin(hasRequest)) {
                    taskGate.awaitOrCancel(hasRequest);
                }
                Object next = input.call();
                if (next == Signal.END) {
                    return true;
                }
                element = next;
                isRequested = false;
                branchGate.wake();
            }
        } catch (Throwable t) {
            if (CallerRun.isCancelledAfter(t)) {
                throw t;
            }
            failure = t;
            return false;
        }
    }
}
