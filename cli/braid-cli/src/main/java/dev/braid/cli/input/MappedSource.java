package dev.braid.cli.input;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Changes each line of another source, as to split it into columns.
 *
 * @param change must keep the number of the line
 */
public record MappedSource(LineSource lines, UnaryOperator<Line> change) implements LineSource {

    @Override
    public @Nullable Line next() {
        Line line = lines.next();
        return line == null ? null : change.apply(line);
    }

    @Override
    public long lineCount() {
        return lines.lineCount();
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
