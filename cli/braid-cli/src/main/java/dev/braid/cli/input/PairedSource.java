package dev.braid.cli.input;

import org.jspecify.annotations.Nullable;

/** Pairs the inputs of two sources by position. The sources must be equally long, apart from trailing empty lines. */
public final class PairedSource extends DerivedSource {

    private final JobSource second;

    // Accessed only by the consumer thread. The position includes empty lines.
    private long position;
    private long lastGap;

    public PairedSource(JobSource first, JobSource second) {
        super(first, second);
        this.second = second;
    }

    /**
     * @throws InputException if reading fails, if the lengths differ, or if only one line of a pair is empty, which would misalign all
     *     later pairs
     */
    @Override
    public @Nullable Job next() {
        if (isKnownShorter(source, second) || isKnownShorter(second, source)) {
            // Any pair may be misaligned, so skip to the line that has no partner, which has already been read.
            check();
            throw unpaired("a line");
        }
        return nextPair();
    }

    private static boolean isKnownShorter(JobSource list, JobSource other) {
        return list.isCountFinal() && list.jobCount() < other.jobCount();
    }

    /** Discards the remaining pairs, and throws like {@link #next} if a line has no partner. */
    public void check() {
        while (nextPair() != null) {
            // only checks whether the lines can be paired
        }
    }

    private @Nullable Job nextPair() {
        lastGap = 0;
        if (hasRejected) {
            return null;
        }
        Job input = source.next();
        Job partner = second.next();
        if ((input == null && !source.isCountFinal()) || (partner == null && !second.isCountFinal())) {
            return null; // a list that was closed early has not reached its end
        }
        long line = position + Math.min(source.lastGap(), second.lastGap()) + 1;
        Job earlier = source.lastGap() < second.lastGap() ? input : partner;
        if (source.lastGap() != second.lastGap() && earlier != null) {
            throw mispaired(line, "from both");
        }
        if (input == null || partner == null) {
            Job extra = input == null ? partner : input;
            if (extra != null) {
                throw unpaired(extra.toShortString());
            }
            return null;
        }
        lastGap = source.lastGap();
        position += lastGap + 1;
        return input.with(partner, input.number());
    }

    private InputException unpaired(String line) {
        hasRejected = true;
        return new InputException(line + " cannot be paired: the other list is shorter; make the lists equally long, or add --link and"
                + " drop the + from :::+ or ::::+ to repeat the shorter one");
    }

    @Override
    public long lastGap() {
        return lastGap;
    }

    @Override
    public long jobCount() {
        return Math.min(source.jobCount(), second.jobCount());
    }
}
