package dev.braid.cli.input;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Zips several sources for {@code --link}, taking one input from each until the longest source is exhausted. Shorter sources wrap around,
 * so their inputs are recorded. A source that is shorter only because it ends with empty lines does not wrap around; its last values
 * are reported as missing. An empty line is skipped if every other source either has one too, or has just completed a rotation.
 */
public final class LinkedSource extends DerivedSource {

    // Accessed only by the consumer thread. Positions include empty lines.
    private final SpillStore store;
    private final List<ReplayList> kept = new ArrayList<>(); // the inputs read from each source that may have to wrap around
    private ReplayList heldRows;
    private long heldRowsLeft;
    private boolean isFinished;
    private long count;
    private long position;
    // The position of the last trailing empty line in any exhausted source. Rows are held back until reading has passed it.
    private long lastEmptyPosition;

    /** Creates a source that closes {@code store} once its last job has been taken. */
    public LinkedSource(List<JobSource> sources, SpillStore store) {
        super(sources.toArray(JobSource[]::new));
        this.store = store;
        this.heldRows = new ReplayList(store);
        sources.forEach(_ -> kept.add(new ReplayList(store)));
    }

    /**
     * @throws InputException if reading fails, if a line is empty in only some sources and skipping it would misalign them, or if a source
     *     must wrap around but could not be stored
     */
    @Override
    public @Nullable Job next() {
        try {
            Job row = hasRejected || isFinished ? null : nextRow();
            if (row == null) {
                isFinished = true;
                store.close();
            }
            return row;
        } catch (IOException e) {
            hasRejected = true;
            throw new InputException("--link cannot repeat the shorter list: " + e.getMessage()
                    + "; set TMPDIR or --tmpdir to a directory on a disk with free space");
        }
    }

    private @Nullable Job nextRow() throws IOException {
        if (heldRowsLeft > 0) {
            heldRowsLeft--;
            return heldRows.next();
        }
        long nextPosition = position + 1;
        Job row = readRow();
        if (row != null && position <= lastEmptyPosition) {
            heldRows = new ReplayList(store);
            while (position <= lastEmptyPosition) {
                Job later = readRow();
                if (later == null) {
                    throw mispaired(nextPosition, "to make that list wrap around");
                }
                heldRows.add(later);
            }
            heldRowsLeft = heldRows.size();
        }
        return row;
    }

    private @Nullable Job readRow() throws IOException {
        List<Job> row = new ArrayList<>();
        var wrapped = new BitSet();
        long gap = -1; // stays negative if all sources are exhausted
        for (int i = 0; i < sources.size(); i++) {
            JobSource list = sources.get(i);
            Job input = list.next();
            if (input != null) {
                gap = Math.max(gap, list.lastGap());
                row.add(input);
                if (mayWrap(list)) {
                    kept.get(i).add(input);
                }
            } else if (kept.get(i).size() > 0 && list.isCountFinal()) { // a list that was closed early has not reached its end
                lastEmptyPosition = Math.max(lastEmptyPosition, position + list.lastGap());
                wrapped.set(i);
            }
        }
        if (gap < 0 || row.size() + wrapped.cardinality() < sources.size()) {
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
        for (int i = wrapped.nextSetBit(0); i >= 0; i = wrapped.nextSetBit(i + 1)) {
            row.add(i, kept.get(i).next());
        }
        count++;
        position += gap + 1;
        return row.stream().reduce((all, input) -> all.with(input, count)).orElse(null);
    }

    /** Returns whether another source may turn out to be longer than {@code list}. */
    private boolean mayWrap(JobSource list) {
        for (JobSource other : sources) {
            if (!other.equals(list) && (!other.isCountFinal() || other.jobCount() > list.jobCount())) {
                return true;
            }
        }
        return false;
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
