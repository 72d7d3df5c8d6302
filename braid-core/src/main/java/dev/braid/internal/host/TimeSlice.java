package dev.braid.internal.host;

/**
 * The time slice of a thread that loops over tasks, pipeline elements or cancellation checks. This object tells the thread when to yield
 * its carrier (see {@link CarrierTurns}), and how many steps of the loop make a short batch. Used by one thread.
 *
 * <p>Reading the clock costs more than a trivial step, so the thread reads the clock only once per <em>stride</em> of steps. Strides grow
 * while steps are short, but only up to {@link #MAX_STRIDE}, so that a few long steps are noticed soon.
 */
public final class TimeSlice {

    /** The length of a slice. It is much longer than a yield, which costs about 50 µs, but short compared with timer jitter. */
    public static final long NANOS = 2_000_000;

    /** The target duration of a batch. It is much longer than the time needed to claim a batch, but much shorter than a slice. */
    public static final long BATCH_NANOS = 100_000;

    private static final long SHORT_STRIDE_NANOS = 25_000;
    private static final long LONG_STRIDE_NANOS = 50_000;
    private static final int MAX_STRIDE = 64;
    private static final int MAX_BATCH = 1024;

    /** The value of {@link #start} when the slice starts at the next clock reading. */
    private static final long NOT_STARTED = 0;

    private int stride = 1;
    private int stepsUntilReading = 1;
    private int batchSize = 1;
    private long start = NOT_STARTED;
    private long lastReading;
    private long stepNanos = NANOS;

    /** Counts a step, and returns whether it is time to read the clock. Keeps returning true until {@link #recordReading} is called. */
    public boolean countStep() {
        return --stepsUntilReading <= 0;
    }

    /** Records a reading of {@link Host#workNanos}, and returns whether the slice is used up. */
    public boolean recordReading(long now) {
        if (start == NOT_STARTED) {
            start = now;
        } else {
            adapt(now - lastReading);
        }
        lastReading = now;
        stepsUntilReading = stride;
        return now - start >= NANOS;
    }

    /** Returns whether a whole slice has passed since the last clock reading. If the steps are short, that means the thread was blocked. */
    public boolean hasGapUntil(long now) {
        return now - lastReading > NANOS;
    }

    /** Records the duration of a step that ran before this object existed. Ignores 0, which means that the clock has not advanced. */
    public void recordFirstStep(long nanos) {
        if (nanos > 0) {
            adapt(nanos);
        }
    }

    /** Starts a new slice at {@code now}. Called when the thread has resumed after yielding. */
    public void restartAt(long now) {
        start = now;
        lastReading = now;
    }

    /** Starts a new slice at the next clock reading. Called after the thread has been blocked. */
    public void restart() {
        start = NOT_STARTED;
    }

    /** Returns how many steps fit into a small part of a slice, based on the duration of recent steps. */
    public int batchSize() {
        return batchSize;
    }

    /** Returns the average duration of recent steps, or the length of a slice if no step has been measured. */
    public long stepNanos() {
        return stepNanos;
    }

    private void adapt(long strideNanos) {
        stepNanos = Math.max(1, strideNanos / stride);
        batchSize = (int) Math.clamp(BATCH_NANOS / stepNanos, 1, Math.min(MAX_BATCH, 2L * batchSize));
        if (strideNanos > LONG_STRIDE_NANOS) {
            stride = Math.max(1, stride / 2);
        } else if (strideNanos < SHORT_STRIDE_NANOS) {
            stride = Math.min(MAX_STRIDE, stride * 2);
        }
    }
}
