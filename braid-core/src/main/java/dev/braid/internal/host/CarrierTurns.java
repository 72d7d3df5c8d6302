package dev.braid.internal.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Makes CPU-bound virtual threads take turns, so that other virtual threads soon get a carrier. A thread that runs one short task after
 * another never blocks, and would otherwise keep its carrier indefinitely.
 *
 * <p>{@code Thread.yield} does not help on JDK 25: yielding threads pass the carriers among themselves, and the scheduler ignores its timer
 * queue for seconds. {@code LockSupport.parkNanos(1)} does release the carrier, but costs as much as many short tasks, so a thread parks
 * only when its {@link TimeSlice} is used up.
 *
 * <p>All parked threads resume through one scheduler queue, and a carrier looks for other threads only when that queue is empty. With more
 * CPU-bound threads than carriers, that queue would never be empty. Only the first waiting thread therefore parks with
 * {@code parkNanos(1)}, while the other threads wait in a line that this class maintains. Once the first thread has a carrier again, it
 * wakes the next thread in line. A new virtual thread therefore waits only a few time slices, however many threads are computing.
 */
final class CarrierTurns {

    /**
     * The number of carriers per line of waiting threads. It is low enough that no carrier sits idle waiting for a thread to resume, but
     * high enough that the scheduler's queue is often empty.
     */
    private static final int CARRIERS_PER_LINE = 4;

    private static final long PATIENCE_NANOS = 20_000_000;

    private static final CarrierTurns[] LINES = new CarrierTurns[Math.ceilDiv(ComputingThreads.CARRIERS, CARRIERS_PER_LINE)];

    static {
        for (int i = 0; i < LINES.length; i++) { // a stream would slow down the first call in a process
            LINES[i] = new CarrierTurns(PATIENCE_NANOS);
        }
    }

    /** A thread's place in line. */
    static final class Turn extends IntrusiveList.Node<Turn> {

        private final Thread thread = Thread.currentThread();
    }

    @GuardedBy("this")
    private final IntrusiveList<Turn> line = new IntrusiveList<>();

    /** If the line does not advance for this long, plus one time slice per queued thread, threads stop waiting for their turn. */
    private final long patienceNanos;

    CarrierTurns(long patienceNanos) {
        this.patienceNanos = patienceNanos;
    }

    /** Lets other threads run, and returns when it is the calling thread's turn, or when the thread is interrupted or unparked. */
    static void await() {
        Turn turn;
        try {
            turn = new Turn();
        } catch (OutOfMemoryError full) {
            return;
        }
        LINES[(int) (turn.thread.threadId() % LINES.length)].await(turn);
    }

    /** Like {@link #await()}, but waits in this particular line. */
    void await(Turn turn) {
        Turn first = join(turn);
        try {
            while (first != turn) {
                long patience = patience();
                long start = System.nanoTime();
                TimedPark.park(patience);
                Turn previous = first;
                first = first();
                boolean woken = System.nanoTime() - start < patience;
                if (first != turn && (woken || first == previous)) {
                    return; // stop waiting: if this thread is pinned, it may hold the carrier that the first thread in line needs
                }
            }
            TimedPark.park(1);
        } finally {
            leave(turn);
        }
    }

    /** Appends {@code turn} to the line, and returns the head of the line. */
    synchronized Turn join(Turn turn) {
        line.add(turn);
        return first();
    }

    private synchronized Turn first() {
        return Objects.requireNonNull(line.first()); // the line contains the calling thread
    }

    private synchronized long patience() {
        return patienceNanos + line.size() * TimeSlice.NANOS;
    }

    /** Removes a turn, and wakes the thread that becomes first in line as a result. */
    void leave(Turn turn) {
        @Nullable Turn next;
        synchronized (this) {
            boolean wasFirst = line.first() == turn;
            line.remove(turn);
            next = wasFirst ? line.first() : null;
        }
        if (next != null) {
            LockSupport.unpark(next.thread);
        }
    }
}
