package dev.braid.pipeline.internal.result;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.run.Writes;

/** The writes of the parallel stages that have one {@linkplain StagePlace rank}, and the window for which they are remembered. */
final class StageWrites {

    final Writes writes = new Writes(0);

    /** The sum of the windows of the stages that are open. */
    @GuardedBy("this")
    private long windows;

    /** Keys are remembered for all windows together. Whole objects are not, because a thousand idle groups would fill the heap. */
    synchronized void addStage(long window) {
        windows += window;
        writes.widenTo(windows, window);
    }

    synchronized void removeStage(long window) {
        windows -= window;
    }
}
