package dev.braid.cli.run;

import dev.braid.cli.input.HeaderSource;
import dev.braid.cli.input.Job;
import dev.braid.cli.template.UsedColumns;
import java.util.function.Function;

/**
 * Checks the rows of a table that are followed by other values in their job. A row with too few or too many columns would shift those
 * values to other placeholders. The header gives the expected number of columns, or else the first row does. Not thread-safe.
 */
final class WidthCheck {

    private final Function<Job, UsedColumns> usedColumns;

    /** The number of columns in the first row, or 0 before that row. */
    private int expected;

    WidthCheck(Function<Job, UsedColumns> usedColumns) {
        this.usedColumns = usedColumns;
    }

    /** Returns the row, with a {@linkplain Job#problem problem} if it would shift a value that the command uses. */
    Job check(Job row) {
        if (!row.columnNames().isEmpty() || row.isEmptyRow() || !row.problem().isEmpty()) {
            return HeaderSource.aligned(row);
        }
        int width = row.arguments().size();
        expected = expected == 0 ? width : expected;
        int common = Math.min(width, expected);
        return width == expected || usedColumns.apply(row).single().stream().noneMatch(column -> column.position() > common)
                ? row
                : row.withProblem("the row has " + width + (width == 1 ? " column" : " columns") + ", but the first row has " + expected
                        + ", which would shift the values after it; give all rows the same number, even if some are empty");
    }
}
