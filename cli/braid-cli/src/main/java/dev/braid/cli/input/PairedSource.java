package dev.braid.cli.input;

import org.jspecify.annotations.Nullable;

/** Pairs the lines of two sources by number, up to the end of the shorter one. */
public final class PairedSource implements LineSource {

    private final LineSource first;
    private final LineSource second;

    /** The number of pairs taken. Used by the thread that takes lines. */
    private long pairCount;

    public PairedSource(LineSource first, LineSource second) {
        this.first = first;
        this.second = second;
    }

    /** @throws InputException also if only one line of a pair is empty and was skipped: all following lines would get the wrong partner */
    @Override
    public @Nullable Line next() {
        if (isCountFinal() && pairCount == lineCount()) {
            return null; // do not wait for a line without a partner
        }
        Line line = first.next();
        Line partner = line == null ? null : second.next();
        if (line == null || partner == null) {
            return null;
        }
        if (line.number() != partner.number()) {
            throw new InputException("line " + Math.min(line.number(), partner.number())
                    + " cannot be paired: it is empty in only one of the lists; fill it in, or delete it from both");
        }
        pairCount++;
        return line.with(partner, line.number());
    }

    @Override
    public long lineCount() {
        return Math.min(first.lineCount(), second.lineCount());
    }

    @Override
    public boolean isCountFinal() {
        boolean isFirstShorter = first.lineCount() <= second.lineCount();
        return isFirstShorter ? first.isCountFinal() : second.isCountFinal();
    }

    @Override
    public long emptyLineCount() {
        return first.emptyLineCount() + second.emptyLineCount();
    }

    @Override
    public void close() {
        first.close();
        second.close();
    }
}
