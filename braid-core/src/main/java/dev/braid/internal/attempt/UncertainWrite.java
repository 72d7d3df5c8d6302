package dev.braid.internal.attempt;

import dev.braid.DeadlineExceededException;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.ExceptionNote;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import java.util.List;

/**
 * A note on a timeout that has failed to stop a database write, which may therefore be stored. No retry follows, at any level of nesting.
 *
 * <p>Marking every enclosing task instead would also keep a long task from being retried after an unrelated failure. Other causes of a
 * cancellation get no note: they may be shared exception instances, and the write could just as well have finished before them.
 */
public final class UncertainWrite extends ExceptionNote {

    private static final long serialVersionUID = 1;

    static final String REFUSAL = "a retry could repeat its write; if the write is idempotent, catch the timeout and call again";

    private UncertainWrite() {
        super("a cancelled database write may be stored, or may still be running on the server");
    }

    /** Reports that the cancellation of the calling code has left such a write behind. */
    public static void report() {
        TaskWorker task = CurrentTask.worker();
        if (task != null) {
            task.taskWorker().attempt().forbidRetry(REFUSAL);
        }
        Throwable cause = CurrentContext.node().cause().orElse(null);
        if (cause instanceof DeadlineExceededException exceeded) {
            Exceptions.addToCopies(exceeded, new UncertainWrite());
        } else if (cause instanceof TaskTimeoutException && !isNotedIn(cause)) {
            Failures.suppress(cause, List.of(new UncertainWrite()));
        }
    }

    static boolean isNotedIn(Throwable failure) {
        return Failures.reachable(failure, null).stream().anyMatch(UncertainWrite.class::isInstance);
    }
}
