package dev.braid.cli.input;

import dev.braid.cli.input.CsvRows.Row;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Splits rows into fields. Warns once if a table is read as a single column but appears to have several. Not thread-safe. */
final class CsvSplitter {

    private final Consumer<String> warn;
    private boolean mayWarn;

    CsvSplitter(Optional<CsvSyntax> given, Header header, Consumer<String> warn) {
        this.warn = warn;
        this.mayWarn = given.isEmpty() && !header.isPresent(); // a header leaves no doubt about the number of columns
    }

    /** @throws InputException if the job's content is not one valid row */
    Job split(Job job, CsvSyntax syntax) {
        String text = job.content().latin1() + "\n";
        var rows = new CsvRows(text, syntax);
        Row row = Objects.requireNonNull(rows.next());
        String problem = rows.next() == null ? row.problem() : "has a line break outside quotes; enclose the field in quotes";
        if (!problem.isEmpty()) {
            throw new InputException(job.toShortString() + " " + problem);
        }
        mayWarn &= row.fields().size() == 1;
        if (mayWarn) {
            CsvSyntax.USUAL.stream().filter(other -> splits(other, text)).findFirst().ifPresent(other -> {
                mayWarn = false;
                warn.accept(job + " is read as one column, because not every row contains a separator; to split it, use " + other.option());
            });
        }
        return job.withArguments(row.fields());
    }

    private static boolean splits(CsvSyntax syntax, String text) {
        return text.indexOf(syntax.separator()) >= 0 && Objects.requireNonNull(new CsvRows(text, syntax).next()).fields().size() > 1;
    }
}
