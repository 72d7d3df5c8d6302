package dev.braid.internal.jdbc;

import dev.braid.internal.run.TaskWorker;
import org.jspecify.annotations.Nullable;

/** The code that has to close a connection: one attempt of a task, or a thread outside tasks. */
record ConnectionBorrower(@Nullable Thread thread, @Nullable TaskWorker worker, long epoch) {

    static final ConnectionBorrower UNKNOWN = new ConnectionBorrower(null, null, 0);

    static ConnectionBorrower ofCaller() {
        TaskWorker worker = TaskWorker.current();
        return new ConnectionBorrower(Thread.currentThread(), worker, worker == null ? 0 : worker.epoch());
    }

    boolean isRunningTask() {
        return worker != null && worker.epoch() == epoch;
    }
}
