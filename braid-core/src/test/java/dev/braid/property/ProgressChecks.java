package dev.braid.property;

import dev.braid.property.Tree.Policy;

/** Checks that a call makes progress: by the time all threads are blocked, every task that is allowed to start has started. */
final class ProgressChecks {

    private ProgressChecks() {}

    /**
     * Checks that a call is running as many tasks as its limits allow, and at least one task if its caller is waiting. Called when all
     * threads are blocked.
     */
    static void checkIdle(Call call) {
        boolean isScope = call.run().form() == Tree.Form.SCOPE; // a scope's forks run even while its block is not waiting
        boolean isInUserCode = call.sourceChecks().isBusy() || call.keyChecks().isBusy();
        if ((!call.isWaiting() && !isScope) || call.hasReturned() || isInUserCode) {
            return;
        }
        call.require(call.runningTasks() > 0 || !call.isWaiting(), "P4 a call without running tasks has returned");
        int limit = call.run().policy().limit();
        String promise = limit == 0 ? "P10 all tasks that can run do run" : "P8 as many tasks run as the limit allows";
        boolean mayStart = (limit == 0 || call.runningTasks() < limit) && canAnyTaskStart(call);
        call.require(!mayStart || call.mayBeCancelled(), promise, call.runningTasks(), call.startedTasks());
        boolean inOrder = call.run().policy().bounds().keys() == 0 ? isStartOrderKept(call) : call.keyChecks().isInOrder();
        call.require(call.mayBeCancelled() || inOrder, "P8 tasks that could wait for one another start in order", call.startedTasks());
    }

    /** Returns whether the next task could start. With a per-key limit, any task within the run's lookahead counts. */
    private static boolean canAnyTaskStart(Call call) {
        if (call.run().policy().bounds().keys() == 0) {
            return call.startedTasks() < call.size() && isWindowOpen(call, 0);
        }
        int skipped = 0;
        for (int task = 0; task < call.size(); task++) {
            if (!call.hasStarted(task) && call.keyChecks().hasFreeSlot(task)) {
                return task < call.keyChecks().requestedKeys()
                        || (skipped < call.run().maxDeferred() && isWindowOpen(call, skipped));
            }
            skipped += call.hasStarted(task) ? 0 : 1;
        }
        return false;
    }

    private static boolean isStartOrderKept(Call call) {
        for (int task = 0; task < call.startedTasks(); task++) {
            if (!call.hasStarted(task)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isWindowOpen(Call call, int skipped) {
        Policy policy = call.run().policy();
        // A tolerated failure may occupy the window until all earlier results have been delivered.
        long held = policy.limit() == 0 ? call.results() : call.startedTasks() + skipped;
        return !call.run().form().hasWindow() || held - call.deliveredResults() < policy.effectiveWindow();
    }
}
