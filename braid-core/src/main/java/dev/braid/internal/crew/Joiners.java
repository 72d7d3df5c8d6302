package dev.braid.internal.crew;

import dev.braid.internal.host.Interrupts;
import dev.braid.internal.host.TimedPark;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The threads that are waiting for a crew to close. They are kept on a stack rather than in an {@code IntrusiveList}, so that waking them
 * needs no lock.
 */
final class Joiners {

    /** The top of the stack. A waiting thread pushes itself before it reads the crew's state. Read by the thread that closes the crew. */
    private final AtomicReference<@Nullable Joiner> newest = new AtomicReference<>();

    private record Joiner(Thread thread, @Nullable Joiner next) {}

    /** Parks the calling thread until the crew has closed. */
    void await(Crew crew, CancellationEnforcer enforcer) throws InterruptedException {
        boolean known = add();
        for (crew.work().beforeJoinerParks(); !crew.isClosed(); crew.work().beforeJoinerParks()) {
            if (Interrupts.interrupted()) {
                throw new InterruptedException();
            }
            if (known && !enforcer.lacksTimer()) {
                crew.host().parkForTasks(crew);
            } else {
                enforcer.checkInPlaceOfTimer();
                TimedPark.park(CancelledTask.FIRST_PAUSE_NANOS);
            }
        }
    }

    /** Registers the calling thread to be woken; returns false if memory is exhausted. */
    private boolean add() {
        try {
            Joiner head;
            do {
                head = newest.get();
            } while (!newest.compareAndSet(head, new Joiner(Thread.currentThread(), head)));
            return true;
        } catch (OutOfMemoryError full) {
            return false;
        }
    }

    void wake() {
        for (Joiner joiner = newest.get(); joiner != null; joiner = joiner.next) {
            LockSupport.unpark(joiner.thread);
        }
    }

    List<Thread> threads() {
        List<Thread> threads = new ArrayList<>();
        for (Joiner joiner = newest.get(); joiner != null; joiner = joiner.next) {
            threads.add(joiner.thread);
        }
        return threads;
    }
}
