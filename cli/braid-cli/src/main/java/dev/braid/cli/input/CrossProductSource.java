package dev.braid.cli.input;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Combines each job of one source with each job of another, like two nested loops. The inner source is kept in memory, whereas the outer
 * source is streamed and can be of any length.
 */
public final class CrossProductSource extends DerivedSource {

    private final JobSource inner;

    // Accessed only by the consumer thread.
    private @Nullable List<Job> innerLines;
    private @Nullable Job outerLine;
    private int innerIndex;

    public CrossProductSource(JobSource outer, JobSource inner) {
        super(outer, inner);
        this.inner = inner;
    }

    @Override
    public @Nullable Job next() {
        List<Job> lines = innerLines == null ? readInner() : innerLines;
        innerLines = lines;
        if (lines.isEmpty()) {
            return null;
        }
        if (outerLine == null || innerIndex == lines.size()) {
            outerLine = source.next();
            innerIndex = 0;
        }
        return outerLine == null ? null : outerLine.with(lines.get(innerIndex++), (outerLine.number() - 1) * lines.size() + innerIndex);
    }

    @Override
    public long lastGap() {
        return innerLines == null || innerIndex < 2
                ? source.lastGap()
                : innerLines.get(innerIndex - 1).number() - innerLines.get(innerIndex - 2).number() - 1;
    }

    private List<Job> readInner() {
        List<Job> lines = new ArrayList<>();
        try {
            for (Job line = inner.next(); line != null; line = inner.next()) {
                lines.add(line);
            }
            return lines;
        } catch (OutOfMemoryError e) {
            lines.clear();
            throw new InputException(
                    "out of memory: when inputs are combined, all but the first must fit in memory; put the longest input first");
        }
    }

    @Override
    public long jobCount() {
        return source.jobCount() * inner.jobCount();
    }
}
