package dev.braid.cli.run;

import dev.braid.cli.input.Batch;
import dev.braid.cli.input.CutValue;
import dev.braid.cli.input.Grouping;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.LineFormat;
import dev.braid.cli.plan.RunOptions;
import dev.braid.cli.plan.Sources;
import dev.braid.cli.template.UsedColumns;
import dev.braid.cli.template.UsedColumns.Column;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives a job a {@linkplain Job#problem problem} if a column that its command uses is missing, cut inside quotes, or not UTF-8. */
final class RowCheck {

    /** Appears in decoded text in place of invalid bytes. Looking for it is much faster than validating every row. */
    private static final char REPLACEMENT = '\ufffd';

    private final Function<Job, UsedColumns> usedColumns;
    private final Grouping grouping;
    private final boolean requiresUtf8;

    /** Present if the rows are split regardless of quotes, and the user has not confirmed that. */
    private final Optional<LineFormat.Columns> cuttingFormat;

    private final WidthCheck groupWidths;

    /** The number of rows that have been checked for a group. */
    private long groupedRows;

    RowCheck(RunOptions options) {
        Sources sources = options.sources();
        this.usedColumns = UsedColumns.finder(options.command(), options.output().tagString());
        this.groupWidths = new WidthCheck(usedColumns);
        this.grouping = sources.grouping();
        this.requiresUtf8 = sources.isTextTable();
        this.cuttingFormat = sources.format() instanceof LineFormat.Columns columns
                && !columns.handlesQuotes() && !options.command().settings().isLiteral() ? Optional.of(columns) : Optional.empty();
    }

    /** Checks a row before it is grouped. Unless positions depend on the group, a bad row then does not fail a large job of good ones. */
    Job checkInput(Job row) {
        UsedColumns used = usedColumns.apply(row);
        if (!grouping.formsBatches() || used.single().isEmpty()) {
            return check(row, used);
        }
        boolean isLastOfGroup = ++groupedRows % grouping.size() == 0;
        return isLastOfGroup || grouping.size() == Grouping.AS_MANY_AS_FIT ? row : groupWidths.check(row);
    }

    /** Returns a check for the rows of a list that is combined with a later list. */
    Function<Job, @Nullable Job> forLeadingList() {
        return new WidthCheck(usedColumns)::check;
    }

    /** Checks the positions of a group. */
    Job checkGroup(Job job) {
        UsedColumns used = usedColumns.apply(job);
        return used.single().isEmpty() ? job : check(job, used);
    }

    private Job check(Job job, UsedColumns used) {
        return job.isEmptyRow() || !job.problem().isEmpty()
                ? job
                : job.withProblem(missingColumn(job, used)).withProblem(cutValue(job, used)).withProblem(invalidText(job, used));
    }

    private String missingColumn(Job job, UsedColumns used) {
        for (Column column : used.single()) {
            if (!exists(column, job) && job.batch().filter(this::isPartial).isEmpty()) {
                return "there is no column " + new Bytes(column.symbol()) + "; add it to the row, even if it is empty, or check --colsep";
            }
        }
        return "";
    }

    /** The last group may have fewer inputs than the command has positions. */
    private boolean isPartial(Batch batch) {
        return batch.inputs().size() < grouping.size() || batch.inputs().stream().anyMatch(input -> input.latin1().isBlank());
    }

    private String cutValue(Job job, UsedColumns used) {
        if (cuttingFormat.isEmpty() || !(isCut(job.arguments(), job, used) || isCut(job.columnNames(), job, used))) {
            return "";
        }
        return "a quoted " + (isCut(job.arguments(), job, used) ? "value" : "column name") + " contains the column separator; use "
                + cuttingFormat.get().quotingOptions(job) + ", or add -q if quotes are ordinary text, "
                + "and then run any script with sh -c";
    }

    private static boolean isCut(List<Bytes> columns, Job job, UsedColumns used) {
        return CutValue.in(columns).filter(cut -> used.includesAll() || used.single().stream().anyMatch(it -> isShifted(it, cut, job)))
                .isPresent();
    }

    /** Returns whether a column is a part of the value, or is counted across it. */
    private static boolean isShifted(Column column, CutValue cut, Job job) {
        return column.position() > 0 ? column.index(job) >= cut.first() : column.index(job) <= cut.last();
    }

    private String invalidText(Job job, UsedColumns used) {
        if (!requiresUtf8 || job.content().text().indexOf(REPLACEMENT) < 0) {
            return "";
        }
        List<Bytes> columns = job.arguments();
        Stream<Bytes> values = used.includesAll()
                ? columns.stream()
                : used.single().stream().filter(column -> exists(column, job)).map(column -> columns.get(column.index(job)));
        return values.allMatch(Bytes::isText)
                ? ""
                : "a value is not valid UTF-8; save the table as \"CSV UTF-8\", or convert it from its encoding, "
                        + "as in iconv -f WINDOWS-1252 -t UTF-8";
    }

    private static boolean exists(Column column, Job job) {
        return column.index(job) >= 0 && column.index(job) < job.arguments().size();
    }
}
