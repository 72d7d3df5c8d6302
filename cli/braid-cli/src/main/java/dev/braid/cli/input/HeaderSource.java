package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads column names from the first row of another source. The remaining rows get those names, and are renumbered from 1. */
public final class HeaderSource extends DerivedSource {

    /** Null until the header has been read. Accessed only by the consumer thread. */
    private @Nullable List<Bytes> names;

    public HeaderSource(JobSource source) {
        super(source);
    }

    @Override
    public @Nullable Job next() {
        Job row = source.next();
        while (names == null && row != null) {
            names = row.isEmptyRow() ? null : row.arguments().stream().map(name -> new Bytes(name.latin1().trim())).toList();
            row = source.next();
        }
        return row == null || names == null ? null : row.withNames(names, row.number() - 1);
    }

    @Override
    public long jobCount() {
        return Math.max(0, source.jobCount() - 1);
    }
}
