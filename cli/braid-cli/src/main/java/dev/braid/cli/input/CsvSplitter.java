package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.util.List;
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

    Job split(Job row, CsvSyntax syntax) {
        String text = row.content().latin1();
        List<Bytes> fields = syntax.fields(text);
        mayWarn &= fields.size() == 1;
        if (mayWarn) {
            CsvSyntax.USUAL.stream().filter(other -> other.fields(text).size() > 1).findFirst().ifPresent(other -> {
                mayWarn = false;
                String shown = other.separator() == '\t' ? "'\\t'" : "'" + other.separator() + "'";
                warn.accept(row + " is read as one column, because not every row contains " + shown
                        + "; to split it, use --colsep " + shown);
            });
        }
        return row.withArguments(fields);
    }
}
