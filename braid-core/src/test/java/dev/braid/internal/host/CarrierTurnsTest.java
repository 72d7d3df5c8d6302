package dev.braid.internal.host;

import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests threads that queue for their next time slice. Each test hangs if a thread is never woken. */
class CarrierTurnsTest {

    private static final long HOUR_NANOS = 3_600_000_000_000L;

    private final CarrierTurns turns = new CarrierTurns(HOUR_NANOS);

    /** The turn at the head of the line. This turn stays at the head until the test removes it. */
    private final CarrierTurns.Turn first = new CarrierTurns.Turn();

    /** Starts threads that wait for their turn. */
    private List<Thread> startWaiting(int count) {
        turns.join(first);
        return Stream.generate(this::startWaiting).limit(count).toList();
    }

    private Thread startWaiting() {
        Thread thread = Thread.ofVirtual().start(() -> turns.await(new CarrierTurns.Turn()));
        while (thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        return thread;
    }

    private static void join(List<Thread> threads) throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @Test
    void P4_each_thread_that_resumes_wakes_the_next_in_line() throws InterruptedException {
        List<Thread> threads = startWaiting(4);

        turns.leave(first);

        join(threads);
    }

    @Test
    void P4_a_thread_that_is_interrupted_or_unparked_does_not_wait_for_its_turn() throws InterruptedException {
        List<Thread> threads = startWaiting(4);

        threads.get(0).interrupt();
        LockSupport.unpark(threads.get(2));
        join(List.of(threads.get(0), threads.get(2)));

        turns.leave(first);
        join(threads);
    }

    /** The first thread in line may need a carrier that is held by a pinned thread further back in the line. */
    @Test
    void P4_a_thread_stops_waiting_if_the_first_in_line_is_stuck() throws InterruptedException {
        var impatient = new CarrierTurns(1);
        impatient.join(first);

        impatient.await(new CarrierTurns.Turn());
    }
}
