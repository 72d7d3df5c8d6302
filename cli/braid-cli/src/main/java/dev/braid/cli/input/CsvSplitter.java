package dev.braid.cli.input;

import dev.braid.cli.input.CsvRows.Row;
import java.util.Objects;
import java.util.Optional;

/** Splits rows into fields. Not thread-safe. */
final class CsvSplitter {

    /** Whether nothing has confirmed the separator yet: neither {@code --colsep}, nor the file, nor a row that it splits. */
    private boolean isUnconfirmed;

    CsvSplitter(Optional<CsvSyntax> given, Header header) {
        this.isUnconfirmed = given.isEmpty() && !header.isPresent();
    }

    /** Splits a row that was read from {@code records}. */
    Job split(Job job, CsvStream records) {
        isUnconfirmed &= !records.isDeclared();
        return split(job, records.syntax());
    }

    /** @throws InputException if the job's content is not one valid row, or shows that the separator is ambiguous */
    Job split(Job job, CsvSyntax syntax) {
        String text = job.content().latin1() + "\n";
        var rows = new CsvRows(text, syntax);
        Row row = Objects.requireNonNull(rows.next());
        String problem = rows.next() == null ? row.problem() : "has a line break outside quotes; enclose the field in quotes";
        if (!problem.isEmpty()) {
            throw new InputException(job.toShortString() + " " + problem);
        }
        isUnconfirmed &= row.fields().size() == 1;
        if (isUnconfirmed) {
            CsvSyntax.USUAL.stream().filter(other -> splits(other, text)).findFirst().ifPresent(other -> {
                throw new InputException(job.toShortString() + " may have several columns, unlike the rows before it; use "
                        + other.option() + " to split it, or " + syntax.option() + " to keep it whole");
            });
        }
        return job.withArguments(row.fields());
    }

    private static boolean splits(CsvSyntax syntax, String text) {
        return text.indexOf(syntax.separator()) >= 0 && Objects.requireNonNull(new CsvRows(text, syntax).next()).fields().size() > 1;
    }
}
