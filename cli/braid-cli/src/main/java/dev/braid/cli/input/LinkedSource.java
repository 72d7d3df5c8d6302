package dev.braid.cli.input;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Takes one line of each source at a time, as often as the longest one has lines. Shorter ones wrap around, so their lines are kept in
 * memory. A source whose empty lines at the end make it as long as the longest is not shorter: its last values are missing.
 */
public final class LinkedSource extends DerivedSource {

    // Used by the thread that takes lines. Positions also count empty lines.
    private final List<List<Job>> kept = new ArrayList<>(); // the lines of each source so far, except for the longest one
    private final Queue<Job> rows = new ArrayDeque<>();
    private int count;
    private long position;
    private long lastEmptyPosition; // in the sources that have ended; rows are held back until it has been passed

    public LinkedSource(List<JobSource> sources) {
        super(sources.toArray(JobSource[]::new));
        sources.forEach(_ -> kept.add(new ArrayList<>()));
    }

    /** @throws InputException also if a line is empty in only some sources, and skipping it would give other lines the wrong partner */
    @Override
    public @Nullable Job next() {
        long nextPosition = position + 1;
        Job row;
        while (!hasRejected && (rows.isEmpty() || position <= lastEmptyPosition) && (row = readRow()) != null) {
            rows.add(row);
        }
        if (!hasRejected && !rows.isEmpty() && position <= lastEmptyPosition) {
            throw mispaired(nextPosition, "to make that list wrap around");
        }
        return hasRejected ? null : rows.poll();
    }

    private @Nullable Job readRow() {
        List<Job> row = new ArrayList<>();
        long gap = -1; // stays negative if all sources have ended
        for (int i = 0; i < sources.size(); i++) {
            JobSource list = sources.get(i);
            List<Job> earlier = kept.get(i);
            Job line = list.next();
            if (line != null) {
                gap = Math.max(gap, list.lastGap());
                row.add(line);
                if (!isCountFinal() || list.jobCount() < jobCount()) {
                    earlier.add(line);
                }
            } else if (!earlier.isEmpty()) {
                lastEmptyPosition = Math.max(lastEmptyPosition, position + list.lastGap());
                row.add(earlier.get(count % earlier.size()));
            }
        }
        if (gap < 0 || row.size() < sources.size()) {
            return null;
        }
        for (JobSource list : sources) {
            long ownGap = list.lastGap();
            // A one-line list pairs with every row, so a gap cannot mispair it. If the list has a further line, the run stops anyway.
            if (ownGap < gap && !(list.next() == null && list.jobCount() == 1 && (count > 0 || list.emptyLineCount() == 0))) {
                throw mispaired(position + ownGap + 1, "from both");
            }
        }
        count++;
        position += gap + 1;
        return row.stream().reduce((all, line) -> all.with(line, count)).orElse(null);
    }

    @Override
    public long jobCount() {
        return sources.stream().mapToLong(JobSource::jobCount).max().orElse(0);
    }
}
