package dev.braid.internal.jdbc;

import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import org.jspecify.annotations.Nullable;

/** Identifies the code that is responsible for closing a connection: one attempt of a task, or a thread that is not running a task. */
record ConnectionBorrower(@Nullable Thread thread, @Nullable TaskWorker worker, long epoch) {

    static final ConnectionBorrower UNKNOWN = new ConnectionBorrower(null, null, 0);

    static ConnectionBorrower ofCaller() {
        TaskWorker worker = CurrentTask.worker();
        return new ConnectionBorrower(Thread.currentThread(), worker, worker == null ? 0 : worker.epoch());
    }

    boolean isRunningTask() {
        return worker != null && worker.epoch() == epoch;
    }
}
