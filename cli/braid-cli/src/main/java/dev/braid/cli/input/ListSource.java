package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A source for a fixed list of values, such as the arguments after {@code :::}. */
public final class ListSource implements JobSource {

    private final List<Bytes> lines;
    private final Instant readAt = Instant.now();
    private int position;

    private ListSource(List<Bytes> lines) {
        this.lines = lines;
    }

    /** Creates a source with one job per element, including empty elements. */
    public static ListSource of(List<Bytes> contents) {
        return new ListSource(contents);
    }

    @Override
    public @Nullable Job next() {
        return isReady() ? new Job(position + 1L, lines.get(position++), readAt) : null;
    }

    @Override
    public boolean isReady() {
        return position < lines.size();
    }

    @Override
    public long jobCount() {
        return lines.size();
    }

    @Override
    public boolean isCountFinal() {
        return true;
    }

    @Override
    public void close() {}
}
