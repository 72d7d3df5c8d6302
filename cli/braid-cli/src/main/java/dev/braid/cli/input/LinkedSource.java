package dev.braid.cli.input;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes one line of each source at a time, as often as the longest one has lines. Shorter ones begin again, so their lines are kept in
 * memory.
 */
public final class LinkedSource implements LineSource {

    private final List<LineSource> sources;

    /** The lines of each source so far, but for those of the longest one. Used by the thread that takes lines. */
    private final List<List<Line>> kept = new ArrayList<>();

    private int count;

    public LinkedSource(List<LineSource> sources) {
        this.sources = sources;
        sources.forEach(_ -> kept.add(new ArrayList<>()));
    }

    @Override
    public @Nullable Line next() {
        List<Line> row = new ArrayList<>();
        boolean hasNew = false;
        for (int i = 0; i < sources.size(); i++) {
            Line line = sources.get(i).next();
            hasNew |= line != null;
            if (line != null && !isLongest(sources.get(i))) {
                kept.get(i).add(line);
            }
            List<Line> earlier = kept.get(i);
            if (line == null && !earlier.isEmpty()) {
                line = earlier.get(count % earlier.size());
            }
            if (line != null) {
                row.add(line);
            }
        }
        if (!hasNew || row.size() < sources.size()) {
            return null;
        }
        count++;
        return row.stream().reduce((all, line) -> all.with(line, count)).orElse(null);
    }

    private boolean isLongest(LineSource source) {
        return isCountFinal() && source.lineCount() == lineCount();
    }

    @Override
    public long lineCount() {
        return sources.stream().mapToLong(LineSource::lineCount).max().orElse(0);
    }

    @Override
    public boolean isCountFinal() {
        return sources.stream().allMatch(LineSource::isCountFinal);
    }

    @Override
    public long emptyLineCount() {
        return sources.stream().mapToLong(LineSource::emptyLineCount).sum();
    }

    @Override
    public void close() {
        sources.forEach(LineSource::close);
    }
}
