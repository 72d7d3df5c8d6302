package dev.braid.cli.input;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Zips several sources for {@code --link}, taking one input from each until the longest source is exhausted. Shorter sources wrap around,
 * so their inputs are kept in memory. A source that is shorter only because it ends with empty lines does not wrap around; its last values
 * are reported as missing. An empty line is skipped if every other source either has one too, or has just completed a rotation.
 */
public final class LinkedSource extends DerivedSource {

    // Accessed only by the consumer thread. Positions include empty lines.
    private final List<List<Job>> kept = new ArrayList<>(); // the inputs read from each source that may have to wrap around
    private final Queue<Job> rows = new ArrayDeque<>();
    private int count;
    private long position;
    // The position of the last trailing empty line in any exhausted source. Rows are held back until reading has passed it.
    private long lastEmptyPosition;

    public LinkedSource(List<JobSource> sources) {
        super(sources.toArray(JobSource[]::new));
        sources.forEach(_ -> kept.add(new ArrayList<>()));
    }

    /** @throws InputException if reading fails, or if a line is empty in only some sources and skipping it would misalign them */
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
        var wrapped = new BitSet();
        long gap = -1; // stays negative if all sources are exhausted
        for (int i = 0; i < sources.size(); i++) {
            JobSource list = sources.get(i);
            List<Job> earlier = kept.get(i);
            Job input = list.next();
            if (input != null) {
                gap = Math.max(gap, list.lastGap());
                row.add(input);
                if (!isCountFinal() || list.jobCount() < jobCount()) {
                    earlier.add(input);
                }
            } else if (!earlier.isEmpty()) {
                lastEmptyPosition = Math.max(lastEmptyPosition, position + list.lastGap());
                wrapped.set(i);
                row.add(earlier.get(count % earlier.size()));
            }
        }
        if (gap < 0 || row.size() < sources.size()) {
            return null;
        }
        for (int i = 0; i < sources.size(); i++) {
            JobSource list = sources.get(i);
            if (list.lastGap() >= gap) {
                continue;
            }
            long line = position + list.lastGap() + 1;
            if (wrapped.get(i)) {
                if (count % kept.get(i).size() != 0) {
                    throw mispaired(line, "to continue with the next value of the shorter list");
                }
            } else if (!hasOnlyOneLine(list)) {
                throw mispaired(line, "from both, or only from that list if no value is missing");
            }
        }
        count++;
        position += gap + 1;
        return row.stream().reduce((all, input) -> all.with(input, count)).orElse(null);
    }

    /** A one-line list pairs with every row, so a gap cannot misalign it. Any other list loses an input here, so the run must fail. */
    private static boolean hasOnlyOneLine(JobSource list) {
        return list.next() == null && list.jobCount() == 1 && list.emptyLineCount() == 0;
    }

    @Override
    public long jobCount() {
        return sources.stream().mapToLong(JobSource::jobCount).max().orElse(0);
    }
}
