package dev.braid.cli.input;

import org.jspecify.annotations.Nullable;

/** Pairs the inputs of two sources by position, until the shorter source is exhausted. */
public final class PairedSource extends DerivedSource {

    /**
     * Whether the sources are CSV tables. In a table, even a trailing empty row is an error if the other source has a value for it. In a
     * plain list, a trailing empty line is just a stray newline.
     */
    private final boolean isTable;

    // Accessed only by the consumer thread. The position includes empty lines.
    private long pairCount;
    private long position;
    private long lastGap;

    public PairedSource(JobSource first, JobSource second) {
        this(first, second, new LineFormat.Whole(Separator.NEWLINE));
    }

    public PairedSource(JobSource first, JobSource second, LineFormat format) {
        super(first, second);
        this.isTable = format instanceof LineFormat.Table;
    }

    /** @throws InputException if reading fails, or if only one line of a pair is empty, which would misalign all later pairs */
    @Override
    public @Nullable Job next() {
        lastGap = 0;
        if (hasRejected || (!(isTable && emptyLineCount() > 0) && isCountFinal() && pairCount == jobCount())) {
            return null; // the shorter source is exhausted, so do not wait for the longer source
        }
        JobSource first = sources.getFirst();
        JobSource second = sources.getLast();
        Job input = first.next();
        Job partner = input != null || (isTable && first.lastGap() > 0) ? second.next() : null;
        Job earlier = first.lastGap() < second.lastGap() ? input : partner;
        if (first.lastGap() != second.lastGap() && (isTable ? earlier : partner) != null) {
            throw mispaired(position + Math.min(first.lastGap(), second.lastGap()) + 1, "from both");
        }
        if (input == null || partner == null) {
            return null;
        }
        pairCount++;
        lastGap = first.lastGap();
        position += lastGap + 1;
        return input.with(partner, input.number());
    }

    @Override
    public long lastGap() {
        return lastGap;
    }

    @Override
    public long jobCount() {
        return Math.min(sources.getFirst().jobCount(), sources.getLast().jobCount());
    }

    @Override
    public boolean isCountFinal() {
        // Call isCountFinal before jobCount. Otherwise, a source that finishes between the calls could be mistaken for the shorter one.
        return sources.stream().anyMatch(list -> list.isCountFinal() && list.jobCount() == jobCount());
    }
}
