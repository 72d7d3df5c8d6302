package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the first line of another source for the names of the columns in the others, which it numbers from 1. */
public final class HeaderSource implements LineSource {

    private final LineSource lines;

    /** Null before the first line. Used by the thread that takes lines. */
    private @Nullable List<Bytes> names;

    public HeaderSource(LineSource lines) {
        this.lines = lines;
    }

    @Override
    public @Nullable Line next() {
        Line line = lines.next();
        if (names == null && line != null) {
            names = line.arguments().stream().map(name -> new Bytes(name.latin1().trim())).toList();
            line = lines.next();
        }
        return line == null || names == null ? null : line.withNames(names, line.number() - 1);
    }

    @Override
    public long lineCount() {
        return Math.max(0, lines.lineCount() - 1);
    }

    @Override
    public boolean isCountFinal() {
        return lines.isCountFinal();
    }

    @Override
    public long emptyLineCount() {
        return lines.emptyLineCount();
    }

    @Override
    public void close() {
        lines.close();
    }
}
