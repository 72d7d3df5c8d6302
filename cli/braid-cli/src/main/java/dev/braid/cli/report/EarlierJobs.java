package dev.braid.cli.report;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Arrays;

/**
 * The jobs of this run's input that do not run again, because an earlier run finished them. Most of them are skipped. The others are
 * replayed, which means that their saved output is printed and that they count toward this run's summary. Thread-safe.
 */
public final class EarlierJobs {

    /** What this run does with such a job. */
    public enum Treatment {
        SKIPPED,
        REPLAYED
    }

    @GuardedBy("this")
    private long succeeded;

    @GuardedBy("this")
    private int failed;

    @GuardedBy("this")
    private long skippedSuccesses;

    @GuardedBy("this")
    private long skippedFailures;

    @GuardedBy("this")
    private long[] failedNumbers = {};

    public synchronized void addSuccess(Treatment treatment) {
        succeeded++;
        skippedSuccesses += treatment == Treatment.SKIPPED ? 1 : 0;
    }

    public synchronized void addFailure(long number, Treatment treatment) {
        if (failed == failedNumbers.length) {
            failedNumbers = Arrays.copyOf(failedNumbers, 2 * failed + 1);
        }
        failedNumbers[failed++] = number;
        skippedFailures += treatment == Treatment.SKIPPED ? 1 : 0;
    }

    public synchronized long succeeded() {
        return succeeded;
    }

    public synchronized long failed() {
        return failed;
    }

    public synchronized long skippedSuccesses() {
        return skippedSuccesses;
    }

    public synchronized long skippedFailures() {
        return skippedFailures;
    }

    synchronized long[] failedNumbers() {
        return Arrays.copyOf(failedNumbers, failed);
    }
}
