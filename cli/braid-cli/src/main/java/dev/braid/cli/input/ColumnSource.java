package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Splits each line of another source at a pattern, and removes the whitespace around each column. */
final class ColumnSource extends DerivedSource {

    /** An ordinary pattern needs fewer steps than this, so it splits the lines that have been read even after the source is closed. */
    private static final int QUICK_STEPS_PER_BYTE = 64;

    private final Pattern separator;
    private final Consumer<String> warn;
    private boolean hasWarned;

    /** Set by the thread that closes the input; a slow match is abandoned after that. */
    private volatile boolean isClosed;

    ColumnSource(JobSource source, Pattern separator, Consumer<String> warn) {
        super(source);
        this.separator = separator;
        this.warn = warn;
    }

    @Override
    public @Nullable Job next() {
        Job row = hasRejected ? null : source.next();
        if (row == null) {
            return null;
        }
        hasRejected = true; // stays set if the line cannot be split
        List<Bytes> columns;
        try {
            columns = split(row);
        } catch (StackOverflowError e) {
            throw tooComplex(row, "overflows the stack");
        }
        hasRejected = false;
        if (!hasWarned && columns.size() > 1 && row.content().latin1().indexOf('"') >= 0) {
            warnOfQuotes(row, columns);
        }
        return row.withArguments(columns);
    }

    private List<Bytes> split(Job row) {
        String[] texts = separator.split(new MeteredLine(row), Limits.MAX_COLUMNS + 1);
        if (texts.length > Limits.MAX_COLUMNS) {
            throw new InputException(row.toShortString() + " " + Limits.tooManyColumns());
        }
        List<Bytes> columns = new ArrayList<>(texts.length);
        for (String text : texts) {
            columns.add(new Bytes(text.strip()));
        }
        return columns;
    }

    /** A quoted value that has been cut needs no warning, because a job that uses it fails. */
    private void warnOfQuotes(Job row, List<Bytes> columns) {
        if (columns.stream().anyMatch(column -> column.latin1().startsWith("\"")) && CutValue.in(columns).isEmpty()) {
            hasWarned = true;
            warn.accept(row + " has quoted columns, but --colsep keeps quotes as text; if the input is CSV, add --csv");
        }
    }

    private static InputException tooComplex(Job row, String cause) {
        return new InputException(row.toShortString() + " cannot be split, because the --colsep pattern " + cause
                + "; repeat a character class instead of a group, as in '[ ,]+', or use --csv for quoted fields");
    }

    @Override
    public boolean isBeforeGap() {
        return source.isBeforeGap();
    }

    @Override
    public void close() {
        isClosed = true;
        source.close();
    }

    /** A line that counts how often the matcher reads it, which is the only way to stop a match. */
    private final class MeteredLine implements CharSequence {

        private final Job row;
        private final String text;
        private long steps;
        private long nextCheck;

        MeteredLine(Job row) {
            this.row = row;
            this.text = row.content().latin1();
            this.nextCheck = QUICK_STEPS_PER_BYTE * (text.length() + 1L);
        }

        @Override
        public char charAt(int index) {
            if (++steps > nextCheck) {
                check();
            }
            return text.charAt(index);
        }

        private void check() {
            if (steps > Limits.MAX_MATCH_STEPS) {
                throw tooComplex(row, "backtracks too much");
            }
            if (isClosed || Thread.currentThread().isInterrupted()) {
                throw new InputException(row.toShortString() + " was still being split when the run stopped");
            }
            nextCheck += text.length();
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int from, int to) {
            return text.substring(from, to);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
