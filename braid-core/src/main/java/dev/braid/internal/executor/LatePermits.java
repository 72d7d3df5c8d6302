package dev.braid.internal.executor;

import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.HoldingContext;
import dev.braid.internal.limit.JointAcquisition;
import dev.braid.internal.limit.LimitSet;
import dev.braid.internal.limit.PermitRequest;
import dev.braid.internal.limit.Requester;
import dev.braid.internal.run.TaskWorker;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The permits of a command that was cancelled before it started. Without them, a whole backlog would run at once when its deadline passes.
 * Such a command takes no token, because tokens are not returned, and would be missing for the commands that still have time.
 * For the same reason, it waits behind those commands for its permits, unless they need its slot. If it then gave way to a pool's other
 * users, the commands behind it would become late too, and the executor would never catch up.
 */
final class LatePermits implements AutoCloseable {
    private final CancellableContextNode context;
    private final JointAcquisition acquisition;
    private boolean isCountedAsLate;

    private record LateCommand(boolean isLate) implements Requester {

        @Override
        public Object policy() {
            return LatePermits.class;
        }
    }

    private LatePermits(List<PermitRequest> permits, SubmittedTask command) {
        // The command was accepted, so no bound may reject it now.
        List<PermitRequest> unbounded = permits.stream().map(request -> request.withMaxWaiting(Integer.MAX_VALUE)).toList();
        context = new CancellableContextNode(command.executorContext());
        acquisition = new JointAcquisition(new LimitSet(unbounded, List.of()), command.argument(), context, command);
    }

    /**
     * Waits for the permits. Returns null if none are needed, if a cost function throws, or if the whole executor is cancelled. Also
     * returns null if the submitter still holds permits of the same pool, because it may be waiting for the command.
     */
    static @Nullable LatePermits acquire(
            List<PermitRequest> permits, SubmittedTask command, @Nullable HoldingContext submitter, TaskWorker worker) {
        if (permits.isEmpty() || command.executorContext().isCancelled()) {
            return null;
        }
        worker.forceEndAttempt(); // otherwise the wait would count as cleanup, and the command could be reported as stuck
        boolean shielded = worker.shield();
        LatePermits late = null;
        try {
            if (submitter != null) {
                permits.forEach(request -> request.requireNoneHeld(submitter));
            }
            late = new LatePermits(permits, command);
            var requester = new LateCommand(!command.blocksOtherTasks());
            late.acquisition.acquire(requester);
            if (requester.isLate()) {
                late.acquisition.countAsLate(1);
                late.isCountedAsLate = true;
            }
            return late;
        } catch (Throwable unavailable) {
            if (late != null) {
                late.close();
            }
            return null;
        } finally {
            if (shielded) {
                worker.unshield();
            }
            worker.cancelTask();
        }
    }

    @Override
    public void close() {
        try {
            if (isCountedAsLate) {
                acquisition.countAsLate(-1);
            }
            context.cancel(); // an adaptive pool must not learn from a command that only had to give up
            acquisition.onThrew();
        } finally {
            acquisition.holder().release();
        }
    }
}
