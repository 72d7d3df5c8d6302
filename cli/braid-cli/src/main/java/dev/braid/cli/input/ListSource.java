package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lines that are known from the start, such as those on the command line. */
public final class ListSource implements LineSource {

    private final List<Line> lines;
    private int position;

    ListSource(List<Line> lines) {
        this.lines = lines;
    }

    /** Creates a source with one line per element, including empty ones. */
    public static ListSource of(List<Bytes> contents) {
        Instant readAt = Instant.now();
        List<Line> lines = new ArrayList<>(contents.size());
        contents.forEach(content -> lines.add(new Line(lines.size() + 1L, content, readAt)));
        return new ListSource(lines);
    }

    @Override
    public @Nullable Line next() {
        return position == lines.size() ? null : lines.get(position++);
    }

    @Override
    public long lineCount() {
        return lines.size();
    }

    @Override
    public boolean isCountFinal() {
        return true;
    }

    @Override
    public long emptyLineCount() {
        return 0;
    }

    @Override
    public void close() {}
}
