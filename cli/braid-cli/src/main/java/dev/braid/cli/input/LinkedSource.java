package dev.braid.cli.input;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Takes one line of each source at a time, as often as the longest one has lines. Shorter ones wrap around, so their lines are kept in
 * memory. A source whose empty lines at the end make it as long as the longest is not shorter: its last values are missing.
 */
public final class LinkedSource extends DerivedSource {

    // Used by the thread that takes lines. Positions also count empty lines.
    private final List<List<Line>> kept = new ArrayList<>(); // the lines of each source so far, except for the longest one
    private final Queue<Line> rows = new ArrayDeque<>();
    private int count;
    private long position;
    private long lastEmptyPosition; // in the sources that have ended; rows are held back until it has been passed

    public LinkedSource(List<LineSource> sources) {
        super(sources.toArray(LineSource[]::new));
        sources.forEach(_ -> kept.add(new ArrayList<>()));
    }

    /** @throws InputException also if a line is empty in only some sources, and skipping it would give other lines the wrong partner */
    @Override
    public @Nullable Line next() {
        long nextPosition = position + 1;
        while (rows.isEmpty() || position <= lastEmptyPosition) {
            Line row = readRow();
            if (row == null && rows.isEmpty()) {
                return null;
            } else if (row == null) {
                throw PairedSource.unpaired(nextPosition, "to make that list wrap around");
            }
            rows.add(row);
        }
        return rows.poll();
    }

    private @Nullable Line readRow() {
        List<Line> row = new ArrayList<>();
        var gaps = new LongSummaryStatistics();
        boolean hasNew = false;
        for (int i = 0; i < sources.size(); i++) {
            Line line = sources.get(i).next();
            List<Line> earlier = kept.get(i);
            hasNew |= line != null;
            if (line != null && !(isCountFinal() && sources.get(i).lineCount() == lineCount())) {
                earlier.add(line);
            }
            if (line != null || earlier.size() > 1) { // a one-line list pairs with every row, so gaps cannot mispair it
                gaps.accept(line == null ? 0 : sources.get(i).lastGap());
            }
            if (line == null && !earlier.isEmpty()) {
                lastEmptyPosition = Math.max(lastEmptyPosition, position + sources.get(i).lastGap());
                line = earlier.get(count % earlier.size());
            }
            if (line != null) {
                row.add(line);
            }
        }
        if (!hasNew || row.size() < sources.size()) {
            return null;
        }
        if (gaps.getMin() != gaps.getMax()) {
            throw PairedSource.unpaired(position + gaps.getMin() + 1, "from both");
        }
        count++;
        position += gaps.getMax() + 1;
        return row.stream().reduce((all, line) -> all.with(line, count)).orElse(null);
    }

    @Override
    public long lineCount() {
        return sources.stream().mapToLong(LineSource::lineCount).max().orElse(0);
    }
}
