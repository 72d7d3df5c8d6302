package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads column names from the first row of another source. The remaining rows get those names, and are renumbered from 1. A row with a
 * value beyond the header gets a {@linkplain Job#problem problem}.
 */
public final class HeaderSource extends DerivedSource {

    /** Null until the header has been read. Accessed only by the consumer thread. */
    private @Nullable List<Bytes> names;

    public HeaderSource(JobSource source) {
        super(source);
    }

    /**
     * Returns a row with exactly the header's columns, so that the values that are appended to it get the right positions. If the row is
     * too short, returns it with a problem.
     */
    public static Job aligned(Job row) {
        int width = row.columnNames().size();
        if (row.arguments().size() == width || width == 0 || row.isEmptyRow() || !row.problem().isEmpty()) {
            return row;
        }
        return row.arguments().size() > width && !hasValueBeyondHeader(row)
                ? row.withArguments(row.arguments().subList(0, width))
                : row.withProblem(describeWidth(row) + ", which would shift the values after it; give it the same number, even if empty");
    }

    @Override
    public @Nullable Job next() {
        Job row = source.next();
        while (names == null && row != null) {
            names = row.isEmptyRow() ? null : row.arguments().stream().map(name -> new Bytes(name.latin1().trim())).toList();
            row = source.next();
        }
        return row == null || names == null ? null : checked(row.withNames(names, row.number() - 1));
    }

    /** A header without any name, such as a row of spaces, says nothing about the number of columns. */
    private static Job checked(Job row) {
        return hasValueBeyondHeader(row) && row.columnNames().stream().anyMatch(name -> !name.latin1().isEmpty())
                ? row.withProblem(describeWidth(row) + "; name every column in the header, quote values that contain the separator and "
                        + "use --csv, or use --skip-first-line and positions instead of --header")
                : row;
    }

    private static boolean hasValueBeyondHeader(Job row) {
        for (int i = row.columnNames().size(); i < row.arguments().size(); i++) {
            if (!row.arguments().get(i).latin1().isBlank()) {
                return true;
            }
        }
        return false;
    }

    private static String describeWidth(Job row) {
        int width = row.arguments().size();
        return "the row has " + width + (width == 1 ? " column" : " columns") + ", but its header has " + row.columnNames().size();
    }

    @Override
    public boolean isBeforeGap() {
        return source.isBeforeGap();
    }

    @Override
    public long jobCount() {
        return Math.max(0, source.jobCount() - 1);
    }
}
