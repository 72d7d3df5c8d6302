package dev.braid.cli.input;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Changes, skips or rejects each line of another source. It can work ahead, so that an error usually precedes the first job. */
public final class MappedSource extends DerivedSource {

    private final Function<Job, @Nullable Job> change;
    private final BooleanSupplier looksAhead;
    private final AtomicLong skippedCount = new AtomicLong(); // incremented by the thread that takes lines

    // Used by the thread that takes lines.
    private final Queue<Job> ready = new ArrayDeque<>();

    public MappedSource(JobSource source, Function<Job, @Nullable Job> change) {
        this(source, change, () -> false);
    }

    /**
     * @param change must keep the line's number; returns null to skip it as empty, or throws an {@link InputException} to end the input
     * @param looksAhead decides after each line whether to process the next one too
     */
    public MappedSource(JobSource source, Function<Job, @Nullable Job> change, BooleanSupplier looksAhead) {
        super(source);
        this.change = change;
        this.looksAhead = looksAhead;
    }

    @Override
    public @Nullable Job next() {
        boolean needsLine = ready.isEmpty();
        for (Job line; needsLine && !hasRejected && (line = source.next()) != null; ) {
            hasRejected = true; // stays set if the change throws
            Job changed = change.apply(line);
            hasRejected = false;
            if (changed == null) {
                skippedCount.incrementAndGet();
            } else {
                ready.add(changed);
            }
            needsLine = ready.isEmpty() || looksAhead.getAsBoolean();
        }
        return ready.poll();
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
