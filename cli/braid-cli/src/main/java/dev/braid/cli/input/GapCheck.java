package dev.braid.cli.input;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Rejects empty lines that would shift an input to another position in its group.
 *
 * <p>An empty line before a group is either a record separator or the group's first value. So that group is held back until another empty
 * line or the end of the input shows that it is a whole record.
 */
public final class GapCheck extends DerivedSource {

    /** The groups in which an empty line matters. */
    public enum Scope {
        ALL_GROUPS,
        GROUPS_WITH_POSITIONS
    }

    private final int size;
    private final Scope scope;
    private final long logged;
    private final Predicate<Job> usesPositions;

    // Accessed only by the consumer thread.
    private final Queue<Job> accepted = new ArrayDeque<>();
    private final List<Job> held = new ArrayList<>();

    // The number of group positions filled so far, and the number of consecutive empty rows just seen. An empty row (only tabs or spaces)
    // fills a position, whereas a skipped empty line does not.
    private long places;
    private long emptyRows;

    /** @param logged the number of inputs covered by an earlier run; the groups that it accepted are accepted again, so that it resumes */
    public GapCheck(JobSource source, int size, Scope scope, long logged, Predicate<Job> usesPositions) {
        super(source);
        this.size = size;
        this.scope = scope;
        this.logged = logged;
        this.usesPositions = usesPositions;
    }

    @Override
    public @Nullable Job next() {
        boolean hasMore = !hasRejected;
        while (accepted.isEmpty() && hasMore) {
            hasMore = advance();
        }
        return accepted.poll();
    }

    @Override
    public boolean isReady() {
        boolean hasMore = !hasRejected;
        while (accepted.isEmpty() && hasMore && source.isReady()) {
            hasMore = advance();
        }
        return !accepted.isEmpty();
    }

    /** Looks at the next line. Returns false at the end of the input. */
    private boolean advance() {
        if (held.size() == size && source.isBeforeGap()) {
            acceptHeld();
            return true;
        }
        Job input = source.next();
        if (input == null) {
            if (!held.isEmpty() && held.size() < size && usesPositions.test(held.getFirst())) {
                throw ambiguousGap();
            }
            acceptHeld();
            return false;
        }
        check(input, source.lastGap());
        return true;
    }

    private void check(Job input, long gap) {
        if (held.size() == size) {
            if (gap == 0 && !input.isEmptyRow()) {
                throw ambiguousGap();
            }
            acceptHeld();
        }
        boolean isNew = places >= logged;
        boolean followsGap = gap > 0 || (emptyRows > 0 && isNew);
        boolean mayBeShifted = followsGap && !input.isEmptyRow() && ((scope == Scope.ALL_GROUPS && isNew) || usesPositions.test(input));
        if (mayBeShifted && (places % size != 0 || (emptyRows % size != 0 && places > logged))) {
            throw reject(input, "inside a group of " + size + " inputs, so it would take the wrong position; fill in the empty line, "
                    + "delete it, or delete the whole group");
        }
        (!held.isEmpty() || (mayBeShifted && gap > 0 && isNew) ? held : accepted).add(input);
        emptyRows = input.isEmptyRow() ? emptyRows + 1 : 0;
        places++;
    }

    private void acceptHeld() {
        accepted.addAll(held);
        held.clear();
    }

    private InputException ambiguousGap() {
        return reject(held.getFirst(), "that may be the first value of a group of " + size + " inputs; fill in the empty line, delete it, "
                + "or put one after every group");
    }

    private InputException reject(Job input, String explanation) {
        hasRejected = true;
        String alternative = usesPositions.test(input) ? "" : ". To skip empty lines, use -L instead of -N";
        return new InputException(input.toShortString() + " follows an empty line " + explanation + alternative);
    }
}
