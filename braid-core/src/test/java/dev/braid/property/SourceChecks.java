package dev.braid.property;

import dev.braid.FanOut;
import java.util.List;

/** Checks how a call pulls tasks from an iterator or stream. */
final class SourceChecks {

    private final Call call;

    /** Whether a thread is in the source. */
    private boolean busy;

    /** The number of tasks that the source has produced. */
    private int pulled;

    /** The number of tasks that had succeeded when the last pull finished. */
    private int succeededAtLastPull;

    SourceChecks(Call call) {
        this.call = call;
    }

    /** Records that a thread has entered the source. */
    void pullStarted() {
        call.require(!busy, "one thread at a time is in a source");
        call.require(!call.hasReturned(), "P1 nothing is pulled after the return");
        call.requireOpen(pulled);
        // Under threadPerTask(), a worker checks the window at some time after the last pull, and then asks another thread to read.
        int succeeded = call.run().policy().threadPerTask() ? succeededAtLastPull : call.completions().succeeded();
        boolean full = call.run().form().hasWindow()
                && call.run().policy().limit() == 0
                && succeeded - call.deliveredResults() > call.run().policy().effectiveWindow();
        call.require(!full, "P7 nothing is pulled while the window is full", succeeded, call.deliveredResults());
        busy = true;
    }

    /** Records that the thread has left the source. */
    void pullEnded(boolean hasTask) {
        busy = false;
        succeededAtLastPull = call.completions().succeeded();
        if (hasTask) {
            pulled++;
            int limit = call.run().policy().limit();
            int unfinished = pulled - call.completions().tasks();
            int setAside = call.run().policy().bounds().keys() == 0 ? 0 : call.run().policy().effectiveWindow();
            boolean isWithinLimit = limit == 0 || unfinished <= limit + setAside;
            call.require(isWithinLimit || call.mayBeCancelled(), "P8 nothing is pulled beyond the limit", unfinished);
        }
    }

    /**
     * Checks that {@code task} is allowed to start. A task that was already pulled from the source may start at any time until the call
     * returns, unless a per-key limit withholds it. Any other task may start only if the run has not been stopped.
     */
    void requireMayBegin(int task) {
        if (task < pulled && !call.keyChecks().withholdsElements()) {
            call.require(!call.hasReturned(), "P1 nothing starts after the return", task);
        } else {
            call.requireOpen(task);
        }
    }

    /** Records that the source has thrown. */
    void pullFailed(Throwable thrown) {
        busy = false;
        call.sourceThrows(thrown);
    }

    /** Checks that each element that was pulled has either reached the function, or can be found in the call's exception. */
    void requireNothingLost(Throwable thrown) {
        List<Object> unstarted = FanOut.unstarted(thrown);
        for (int task = 0; task < pulled; task++) {
            boolean wasCalled = call.isSkipped(task)
                    ? call.hasFailedBySkip(task)
                    : call.hasStarted(task) && (!call.hasAttemptPolicy() || call.attempts(task).hasBegun());
            // The elements of nested calls are in the exception too, and have the same values.
            call.require(wasCalled ? call.hasChildren() || !unstarted.contains(task) : unstarted.contains(task),
                    "P3 an element that was pulled either reaches the function or is returned as unstarted", task, unstarted);
        }
    }

    boolean isBusy() {
        return busy;
    }
}
