package dev.braid.internal.crew;

import static dev.braid.support.Blocking.awaitOrFail;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.TimeSlice;
import dev.braid.internal.host.TimedPark;
import dev.braid.support.ManualHost;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests when workers pause to yield their carrier to other virtual threads, and when they resume. */
class CarrierYieldTest {

    /** A host on which yielding parks the worker for an hour, so that a test hangs unless something wakes the worker. */
    private static final Host BUSY_HOST = new ManualHost() {
        @Override
        public void yieldCarrier() {
            TimedPark.park(3_600_000_000_000L);
        }
    };

    /** If the worker paused, a call could return long after its last task had finished. */
    @Test
    void P4_a_worker_without_further_work_does_not_pause() {
        var crew = Crews.of(new NoWork(), Crews.settings(BUSY_HOST, Thread.ofVirtual().factory(), 1));

        crew.pausedWorkers().yieldCarrier(new TimeSlice());

        assertThat(crew.isClosed()).isFalse();
    }

    /** More tasks may still arrive, as in a scope. A pause would delay the scope's join, which waits for the worker. */
    @Test
    void P4_a_worker_does_not_pause_while_the_source_is_temporarily_empty() {
        var crew = Crews.of(new NoWorkYet(), Crews.settings(BUSY_HOST, Thread.ofVirtual().factory(), 1));

        crew.pausedWorkers().yieldCarrier(new TimeSlice());

        assertThat(crew.isClosed()).isFalse();
    }

    @Test
    void P4_cancellation_wakes_a_paused_worker() throws InterruptedException {
        var work = new YieldingWork(1_000, 1);
        var crew = Crews.of(work, Crews.settings(BUSY_HOST, Thread.ofVirtual().factory(), 1));
        crew.start();
        work.awaitYielded();

        crew.cancel();
        crew.join();

        assertThat(work.ended).hasValue(2);
    }

    @Test
    void P4_finishing_the_last_task_wakes_a_paused_worker() throws InterruptedException {
        var work = new YieldingWork(4, 2);
        var crew = Crews.of(work, Crews.settings(BUSY_HOST, Thread.ofVirtual().factory(), 2));
        crew.start();
        work.awaitYielded();

        work.otherMayProceed.countDown();
        crew.join();

        assertThat(work.ended).hasValue(4);
    }

    @Test
    void P4_finishing_the_last_available_task_wakes_a_paused_worker_even_if_more_may_arrive() throws InterruptedException {
        var idle = new CountDownLatch(1);
        var work = new YieldingWork(4, 2) {
            @Override
            public boolean exhausted() {
                return false;
            }

            @Override
            public void onIdle() {
                idle.countDown();
            }
        };
        var crew = Crews.of(work, Crews.settings(BUSY_HOST, Thread.ofVirtual().factory(), 2));
        crew.start();
        work.awaitYielded();

        work.otherMayProceed.countDown();
        idle.await();

        assertThat(work.ended).hasValue(4);
    }

    @Test
    void P4_new_threads_start_after_paused_workers_have_resumed() throws InterruptedException {
        var work = new YieldingWork(1, 1);
        var crew = Crews.of(work, Crews.settings(Thread.ofVirtual().factory(), 1));
        crew.pausedWorkers().yieldCarrier(new TimeSlice());

        crew.start();
        crew.join();

        assertThat(work.ended).hasValue(1);
    }

    /** A source that is temporarily empty but not exhausted. */
    private static final class NoWorkYet extends NoWork {

        @Override
        public Claim claim(Worker worker, int maxTasks) {
            return Claim.NOT_NOW;
        }

        @Override
        public long available() {
            return 0;
        }

        @Override
        public boolean exhausted() {
            return false;
        }
    }

    /** The first worker runs two tasks and then pauses for an hour. A second worker, if the limit allows one, runs the remaining tasks. */
    private static class YieldingWork extends NoWork {

        private final int tasks;
        private final AtomicInteger claimed = new AtomicInteger();
        final AtomicInteger ended = new AtomicInteger();
        private final CountDownLatch otherStarted;
        final CountDownLatch otherMayProceed = new CountDownLatch(1);
        private final CompletableFuture<Thread> yielded = new CompletableFuture<>();
        private final Map<Worker, WorkerLoop> loops = new ConcurrentHashMap<>();

        YieldingWork(int tasks, int threads) {
            this.tasks = tasks;
            this.otherStarted = new CountDownLatch(threads - 1);
        }

        @Override
        public ScopedValue.Carrier attach(WorkerLoop loop) {
            loops.put(loop.worker(), loop);
            return super.attach(loop);
        }

        @Override
        public Claim claim(Worker worker, int maxTasks) {
            int index = claimed.getAndIncrement();
            if (index >= tasks) {
                return exhausted() ? Claim.NONE : Claim.NOT_NOW;
            }
            worker.assign(index, "task");
            return Claim.TASK;
        }

        @Override
        public void perform(Worker worker) {
            if (worker.index() == 0) {
                awaitOrFail(otherStarted);
            } else if (otherStarted.getCount() > 0) {
                otherStarted.countDown();
                awaitOrFail(otherMayProceed);
            } else if (!yielded.isDone()) {
                Crews.yieldAfterTask(Objects.requireNonNull(loops.get(worker)));
                yielded.complete(Thread.currentThread());
            }
            ended.incrementAndGet();
            worker.end();
        }

        @Override
        public long available() {
            return Math.max(0, tasks - claimed.get());
        }

        @Override
        public boolean exhausted() {
            return claimed.get() >= tasks;
        }

        @Override
        public void close() {
            claimed.set(tasks);
        }

        void awaitYielded() {
            while (yielded.join().getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
        }
    }
}
