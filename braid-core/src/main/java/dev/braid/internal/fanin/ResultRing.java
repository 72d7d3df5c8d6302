package dev.braid.internal.fanin;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Holds results back, each in the cell of its number. Many threads put results; one at a time takes them, in order.
 *
 * <p><b>The mark.</b> A taker that finds no result leaves a mark in the cell, by CAS. So either the taker sees the result, or the thread
 * that puts it sees the mark, and delivers the result itself or wakes the taker. No other thread needs to check, and there is no lock.
 *
 * <p><b>Growing.</b> If a window bounds the numbers in use, it bounds the ring too. Otherwise the ring grows: one thread moves the content
 * of each cell, and leaves a note there; threads that find the note wait for the new ring. The content of a cell has only one possible
 * number, the first after the delivered ones that belongs there, because no later result is delivered meanwhile.
 *
 * <p><b>Why not a queue.</b> The cost of a trivial task is mostly the wait for a cache line or, far longer, for a wakeup. A locked queue
 * that signals every result pays both several times. Here results are delivered in batches. In {@code collect}, the thread with the next
 * result delivers all that are ready. The reader of a stream or stage is not woken for each result while they arrive quickly.
 */
public final class ResultRing {

    /** Takes the turn of a failed task, for which nothing is delivered. */
    public static final Object LEFT_OUT = new Object();

    private static final VarHandle CELL = MethodHandles.arrayElementVarHandle(Object[].class);

    /** Rings up to this size are created at full size. */
    private static final int FIXED = 1 << 13;

    private static final int FIRST = 1 << 4;

    private static final Object MARK = new Object();
    private static final Object MOVING = new Object();

    private final Window window;
    private final boolean grows;

    /** The length is a power of two. Replaced under the lock once all cells have moved. */
    private volatile @Nullable Object[] cells;

    /** Creates an empty ring for the results that {@code window} holds back. */
    public ResultRing(Window window) {
        this.window = window;
        this.grows = !window.isLimited() || window.maxSize() > FIXED;
        int size = grows ? FIRST : (int) window.maxSize();
        this.cells = new @Nullable Object[1 << (Integer.SIZE - Integer.numberOfLeadingZeros(size - 1))];
    }

    /** Puts the result with this number; returns whether the taker's mark was there. */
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

    /** Puts the result with this number and returns true, unless the taker's mark is there: then removes the mark and returns false. */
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

    /** Takes the result with this number; if it is not there, leaves the mark and returns null. */
    @Nullable Object takeOrMark(long number) {
        Object next;
        do {
            next = take(number);
        } while (next == null && !mark(number));
        return next;
    }

    /** Takes the result with this number, the first that is held back; returns null if it is not there. */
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

    /** Leaves the mark for the thread that puts the result with this number; returns false if the result is there. */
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

    /** Returns whether the result with this number is there. */
    public boolean has(long number) {
        Object found = peek(number);
        return found != null && found != MARK;
    }

    /** Returns whether the cell of this number holds the mark. */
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

    /** Returns about how many results are there. */
    public int count() {
        return (int) Arrays.stream(cells).filter(found -> found != null && found != MARK && found != MOVING).count();
    }

    /** Replaces the ring {@code known} by a larger one, unless another thread has. */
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
