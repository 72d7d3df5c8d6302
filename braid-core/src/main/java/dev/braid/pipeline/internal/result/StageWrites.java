package dev.braid.pipeline.internal.result;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.run.Writes;

/**
 * The writes of the parallel stages whose results can meet, such as the inputs of a {@code merge} or the inner pipelines of a
 * {@code flatMap}. A stage that feeds another one has writes of its own. Otherwise, a function that receives order 7 and returns it as paid
 * would have delivered that write, and its result could never be undone.
 */
final class StageWrites {

    final Writes writes = new Writes(0);

    /** The sum of the windows of the stages that are running. */
    @GuardedBy("this")
    private long windows;

    /** Called with a stage's window when it starts, and with the negative window when it is closed. */
    synchronized void addWindow(long window) {
        windows += window;
        writes.widenTo(windows);
    }
}
