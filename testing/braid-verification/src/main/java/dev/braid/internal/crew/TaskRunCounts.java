package dev.braid.internal.crew;

/** Counts how many times one thread has run each task. */
final class TaskRunCounts {

    private static final int MAX_TASKS = 16;

    private final int[] times = new int[MAX_TASKS];

    void run(Worker worker) {
        times[(int) worker.index() & (MAX_TASKS - 1)]++;
    }

    /** Runs the task that {@code worker} has already started, followed by the rest of the batch. */
    void runAll(Worker worker) {
        run(worker);
        while (worker.advance()) {
            run(worker);
        }
        worker.end();
        runRemaining(worker);
    }

    /** Runs the remaining tasks of an idle worker. */
    void runRemaining(Worker worker) {
        while (worker.beginNextOfBatch()) {
            run(worker);
            worker.end();
        }
    }

    /** Returns the number of tasks from {@code first} (inclusive) to {@code end} (exclusive) that no thread has run. */
    static int lost(int first, int end, TaskRunCounts... all) {
        int lost = 0;
        for (int index = first; index < end; index++) {
            lost += sum(index, all) == 0 ? 1 : 0;
        }
        return lost;
    }

    /** Returns the number of extra executions, counting both duplicates and executions of indices outside the range. */
    static int surplus(int first, int end, TaskRunCounts... all) {
        int surplus = 0;
        for (int index = 0; index < MAX_TASKS; index++) {
            int expected = index >= first && index < end ? 1 : 0;
            surplus += Math.max(0, sum(index, all) - expected);
        }
        return surplus;
    }

    int count() {
        int count = 0;
        for (int each : times) {
            count += each;
        }
        return count;
    }

    private static int sum(int index, TaskRunCounts... all) {
        int sum = 0;
        for (TaskRunCounts runs : all) {
            sum += runs.times[index];
        }
        return sum;
    }
}
