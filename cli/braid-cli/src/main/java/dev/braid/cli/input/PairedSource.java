package dev.braid.cli.input;

import org.jspecify.annotations.Nullable;

/** Pairs the lines of two sources, up to the end of the shorter one. */
public final class PairedSource extends DerivedSource {

    /** In a table, an empty row must not have a partner even if it is at the end. In a plain list, it is just a stray newline there. */
    private final boolean isTable;

    // Used by the thread that takes lines. The position also counts empty lines.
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

    /** @throws InputException also if only one line of a pair is empty and was skipped: all following lines would get the wrong partner */
    @Override
    public @Nullable Job next() {
        lastGap = 0;
        if (hasRejected || (!(isTable && emptyLineCount() > 0) && isCountFinal() && pairCount == jobCount())) {
            return null; // do not wait for a line without a partner
        }
        JobSource first = sources.getFirst();
        JobSource second = sources.getLast();
        Job line = first.next();
        Job partner = line != null || (isTable && first.lastGap() > 0) ? second.next() : null;
        Job earlier = first.lastGap() < second.lastGap() ? line : partner;
        if (first.lastGap() != second.lastGap() && (isTable ? earlier : partner) != null) {
            throw mispaired(position + Math.min(first.lastGap(), second.lastGap()) + 1, "from both");
        }
        if (line == null || partner == null) {
            return null;
        }
        pairCount++;
        lastGap = first.lastGap();
        position += lastGap + 1;
        return line.with(partner, line.number());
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
        // Each count must be read after the flag that makes it final, or a source that finishes in between would look like the shorter.
        return sources.stream().anyMatch(list -> list.isCountFinal() && list.jobCount() == jobCount());
    }
}
