package dev.braid.internal.fanin;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer that stores each result in the cell for its sequence number. Many threads put results, while one thread at a time takes
 * them, in order.
 *
 * <p><b>The mark.</b> A taker that finds a cell empty marks it by CAS. So either the taker sees the result, or the producer sees the mark,
 * and then delivers the result itself or wakes the taker. No other thread needs to check, and there is no lock.
 *
 * <p><b>Growing.</b> If a window bounds the sequence numbers in use, the ring is bounded too. Otherwise the ring grows: one thread moves
 * the content of each cell and leaves a {@code MOVING} sentinel behind, and threads that find the sentinel wait for the new ring. A cell's
 * sequence number need not be stored. That number is always the first undelivered number that maps to the cell, because no later result is
 * delivered during the move.
 *
 * <p><b>Why not a queue.</b> The cost of a trivial task is dominated by waiting for a cache line or, far worse, for a wakeup. A locked
 * queue that signals every result incurs both costs several times. This ring delivers results in batches instead. In {@code collect}, the
 * thread that produces the next result delivers all results that are ready. The reader of a stream or stage is not woken for each result as
 * long as results arrive quickly.
 */
public final class ResultRing {

    /** A placeholder for the result of a failed task, for which nothing is delivered. */
    public static final Object LEFT_OUT = new Object();

    private static final VarHandle CELL = MethodHandles.arrayElementVarHandle(Object[].class);

    /** Rings up to this size are created at full size. */
    private static final int MAX_PREALLOCATED_SIZE = 1 << 13;

    private static final int INITIAL_SIZE = 1 << 4;

    private static final Object MARK = new Object();
    private static final Object MOVING = new Object();

    private final Window window;
    private final boolean grows;

    /** The length is a power of two. Replaced under the lock once all cells have moved. */
    private volatile @Nullable Object[] cells;

    /** Creates an empty ring whose buffered results are bounded by {@code window}. */
    public ResultRing(Window window) {
        this.window = window;
        this.grows = !window.isLimited() || window.maxSize() > MAX_PREALLOCATED_SIZE;
        int size = grows ? INITIAL_SIZE : (int) window.maxSize();
        this.cells = new @Nullable Object[1 << (Integer.SIZE - Integer.numberOfLeadingZeros(size - 1))];
    }

    /** Stores the result with the given sequence number, and returns whether the taker had marked the result's cell. */
    public boolean put(long number, Object result) {
        for (Object expected = null; ; ) {
            @Nullable Object[] known = cells;
            if (grows && number - window.delivered() >= known.length) {
                grow(known);
                continue;
            }
            Object found = CELL.compareAndExchange(known, at(known, number), expected, result);
            if (found == expected) {
                return found == MARK;
            }
            if (found == MOVING) {
                grow(known);
            }
            expected = found == MARK ? MARK : null;
        }
    }

    /**
     * Stores the result with the given sequence number and returns true. If the taker has marked the cell, this method instead removes the
     * mark and returns false, and the caller must deliver the result.
     */
    boolean putUnlessMarked(long number, Object result) {
        if (!grows && isMarked(number)) {
            @Nullable Object[] known = cells;
            CELL.setRelease(known, at(known, number), null); // a CAS would cost as much as a trivial task
            return false;
        }
        if (put(number, result)) {
            take(number);
            return false;
        }
        return true;
    }

    /** Removes and returns the result with the given sequence number. If the result has not arrived, marks its cell and returns null. */
    @Nullable Object takeOrMark(long number) {
        Object next;
        do {
            next = take(number);
        } while (next == null && !mark(number));
        return next;
    }

    /**
     * Removes and returns the result with the given sequence number, which must be the next one due. Returns null if the result has not
     * arrived.
     */
    public @Nullable Object take(long number) {
        while (true) {
            @Nullable Object[] known = cells;
            int at = at(known, number);
            Object found = CELL.getAcquire(known, at);
            if (found == null || found == MARK) {
                return null;
            }
            if (!grows) {
                known[at] = null;
                return found;
            }
            if (found == MOVING) {
                grow(known);
            } else if (CELL.compareAndSet(known, at, found, null)) {
                return found;
            }
        }
    }

    /** Marks the cell to tell the producer that the taker is waiting for this result. Returns false if the result has already arrived. */
    public boolean mark(long number) {
        while (true) {
            @Nullable Object[] known = cells;
            boolean fits = !grows || number - window.delivered() < known.length;
            Object found = fits ? CELL.compareAndExchange(known, at(known, number), null, MARK) : MOVING;
            if (found != MOVING) {
                return found == null || found == MARK;
            }
            grow(known);
        }
    }

    /** Returns whether the result with the given sequence number has arrived. */
    public boolean has(long number) {
        Object found = peek(number);
        return found != null && found != MARK;
    }

    /** Returns whether the taker has marked the cell for the given sequence number. */
    boolean isMarked(long number) {
        return peek(number) == MARK;
    }

    private @Nullable Object peek(long number) {
        while (true) {
            @Nullable Object[] known = cells;
            Object found = CELL.getAcquire(known, at(known, number));
            if (found != MOVING) {
                return found;
            }
            grow(known);
        }
    }

    /** Returns the approximate number of buffered results. */
    public int count() {
        return (int) Arrays.stream(cells).filter(found -> found != null && found != MARK && found != MOVING).count();
    }

    /** Replaces the ring {@code known} with a larger ring, unless another thread has already done so. */
    private synchronized void grow(@Nullable Object[] known) {
        if (known != cells) {
            return;
        }
        @Nullable Object[] larger = new @Nullable Object[2 * known.length];
        for (int at = 0; at < known.length; at++) {
            Object held = CELL.getAndSet(known, at, MOVING);
            if (held != null) {
                long first = window.delivered();
                larger[at(larger, first + ((at - first) & (known.length - 1)))] = held;
            }
        }
        cells = larger;
    }

    private static int at(@Nullable Object[] cells, long number) {
        return (int) number & (cells.length - 1);
    }
}
