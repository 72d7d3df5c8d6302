package dev.braid.cli.input;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Transforms, skips or rejects each job of another source. It can look ahead, so that invalid input is usually detected before the first
 * job starts.
 */
public final class MappedSource extends DerivedSource {

    private final Function<Job, @Nullable Job> change;
    private final BooleanSupplier looksAhead;
    private final AtomicLong skippedCount = new AtomicLong(); // incremented by the consumer thread

    // Accessed only by the consumer thread.
    private final Queue<Job> ready = new ArrayDeque<>();

    public MappedSource(JobSource source, Function<Job, @Nullable Job> change) {
        this(source, change, () -> false);
    }

    /**
     * @param change transforms a job without changing its number; may return null to skip the job as an empty line, or throw an
     *     {@link InputException} to reject it and stop reading
     * @param looksAhead decides after each job whether to process the next job right away
     */
    public MappedSource(JobSource source, Function<Job, @Nullable Job> change, BooleanSupplier looksAhead) {
        super(source);
        this.change = change;
        this.looksAhead = looksAhead;
    }

    @Override
    public @Nullable Job next() {
        boolean needsJob = ready.isEmpty();
        for (Job job; needsJob && !hasRejected && (job = source.next()) != null; ) {
            hasRejected = true; // stays set if change.apply throws
            Job changed = change.apply(job);
            hasRejected = false;
            if (changed == null) {
                skippedCount.incrementAndGet();
            } else {
                ready.add(changed);
            }
            needsJob = ready.isEmpty() || looksAhead.getAsBoolean();
        }
        return ready.poll();
    }

    @Override
    public boolean isBeforeGap() {
        return ready.isEmpty() && source.isBeforeGap();
    }

    @Override
    public long jobCount() {
        return source.jobCount() - skippedCount.get();
    }

    @Override
    public long emptyLineCount() {
        return source.emptyLineCount() + skippedCount.get();
    }
}
