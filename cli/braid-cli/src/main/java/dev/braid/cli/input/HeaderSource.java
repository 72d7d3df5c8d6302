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
        Job line = source.next();
        while (names == null && line != null) {
            names = line.isEmptyRow() ? null : line.arguments().stream().map(name -> new Bytes(name.latin1().trim())).toList();
            line = source.next();
        }
        return line == null || names == null ? null : line.withNames(names, line.number() - 1);
    }

    @Override
    public long jobCount() {
        return Math.max(0, source.jobCount() - 1);
    }
}
