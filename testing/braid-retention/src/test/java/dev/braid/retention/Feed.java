package dev.braid.retention;

import dev.braid.TaskConsumer;
import dev.braid.pipeline.Pipeline;
import dev.braid.retention.Census.Growth;
import java.time.Duration;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Supplies a program with distinct numbers until it is clear whether the program retains them. Thread-safe.
 *
 * <p>The feed counts the reachable objects after N and 10 N elements, while the program is running. A leak grows with the input, whereas
 * buffer usage varies with scheduling but is bounded. If the count has grown, the feed therefore pauses to let buffers drain. If the growth
 * persists, the feed continues to 200 N elements. At that point, the tolerated growth exceeds what any program here can buffer.
 */
final class Feed {

    private static final long N = 1_000;

    /**
     * The heap may grow by one object per this many elements. Every fourth element fails, so retaining one object per failure exceeds this
     * tolerance.
     */
    private static final int ELEMENTS_PER_OBJECT = 5;

    /** The tolerated array growth per element. This value is less than the size of a reference, so a growing list is detected. */
    private static final int ARRAY_BYTES_PER_ELEMENT = 3;

    private static final long POLL_NANOS = 50_000_000;

    private final boolean growsByDesign;
    private long count;
    private @Nullable Census baseline;
    private @Nullable Growth growth;
    private boolean isExhausted;

    /**
     * Creates a feed.
     *
     * @param growsByDesign whether growth is expected, in which case the feed stops after the first measurement
     */
    Feed(boolean growsByDesign) {
        this.growsByDesign = growsByDesign;
    }

    /** Returns the next element, or null at the end. */
    synchronized @Nullable Long poll() {
        if (isExhausted) {
            return null;
        }
        if (count == N) {
            baseline = new Census();
        } else if (count == 10 * N) {
            measure(growsByDesign ? Duration.ZERO : Duration.ofMillis(300));
            isExhausted = growsByDesign || isFlat();
        } else if (count == 200 * N) {
            measure(Duration.ofMinutes(2)); // each census stops all threads, so a backlog drains slowly on a busy machine
            isExhausted = true;
        }
        return isExhausted ? null : count++;
    }

    private void measure(Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        growth = Objects.requireNonNull(baseline).growthSince();
        while (!isFlat() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL_NANOS);
            growth = baseline.growthSince();
        }
    }

    /** Returns whether the growth found by the latest census is within the tolerance. */
    synchronized boolean isFlat() {
        long elements = count - N;
        return growth != null
                && growth.objects() < elements / ELEMENTS_PER_OBJECT
                && growth.arrayBytes() < elements * ARRAY_BYTES_PER_ELEMENT;
    }

    synchronized boolean isExhausted() {
        return isExhausted;
    }

    Stream<Long> stream() {
        return Stream.generate(this::poll).takeWhile(Objects::nonNull);
    }

    Iterator<Long> iterator() {
        return stream().iterator();
    }

    Pipeline<Long> pipeline() {
        return Pipeline.from(iterator());
    }

    /** Runs an endless pipeline until this feed is exhausted, consuming one feed element per pipeline element. */
    void drain(Pipeline<?> endless) throws InterruptedException {
        endless.takeWhile(_ -> poll() != null).count();
    }

    <X extends Exception> void forEach(TaskConsumer<Long, X> action) throws X, InterruptedException {
        for (Long next = poll(); next != null; next = poll()) {
            action.accept(next);
        }
    }

    @Override
    public synchronized String toString() {
        return "from " + N + " to " + count + " elements: " + growth;
    }
}
