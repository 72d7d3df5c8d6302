package dev.braid.cli.input;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Changes, skips or rejects each line of another source. It can work ahead, so that an error usually precedes the first job. */
public final class MappedSource extends DerivedSource {

    private final Function<Line, @Nullable Line> change;
    private final BooleanSupplier looksAhead;
    private final AtomicLong skippedCount = new AtomicLong(); // incremented by the thread that takes lines

    // Used by the thread that takes lines.
    private final Queue<Line> ready = new ArrayDeque<>();

    public MappedSource(LineSource source, Function<Line, @Nullable Line> change) {
        this(source, change, () -> false);
    }

    /**
     * @param change must keep the line's number; returns null to skip it as empty, or throws an {@link InputException} to end the input
     * @param looksAhead decides after each line whether to process the next one too
     */
    public MappedSource(LineSource source, Function<Line, @Nullable Line> change, BooleanSupplier looksAhead) {
        super(source);
        this.change = change;
        this.looksAhead = looksAhead;
    }

    @Override
    public @Nullable Line next() {
        boolean needsLine = ready.isEmpty();
        for (Line line; needsLine && !hasRejected && (line = source.next()) != null; ) {
            hasRejected = true; // stays set if the change throws
            Line changed = change.apply(line);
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
    public long lineCount() {
        return source.lineCount() - skippedCount.get();
    }

    @Override
    public long emptyLineCount() {
        return source.emptyLineCount() + skippedCount.get();
    }
}
