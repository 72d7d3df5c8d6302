package dev.braid.internal.crew;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.Timer;
import dev.braid.support.Simulation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Races of a crew that only tests with their own {@link Work} can provoke. */
class CrewTest {

    /**
     * A worker finds no task because another one is in the source. Before it has left, the other one has come out and started no further
     * worker, because the limit was reached. So the leaving worker has to start one.
     */
    @Test
    void P4_a_leaving_worker_starts_another_if_new_work_has_arrived() throws InterruptedException {
        var work = new DeferredClaimWork();
        var crew = Crews.of(
                work,
                new CrewSettings(
                        SystemHost.INSTANCE, Thread.ofVirtual().factory(), 2, false, false, false, true, 1_000_000_000));

        crew.start();
        crew.join();

        assertThat(work.ended).hasValue(3);
        assertThat(crew.isClosed()).isTrue();
    }

    /** The worker that closes the crew stops the enforcer a moment later. The caller must not return before its timer is gone. */
    @Test
    void P1_no_timer_remains_after_the_join_even_if_the_worker_that_closes_the_crew_is_slow() throws InterruptedException {
        var timers = new AtomicInteger();
        var host = new Host() {
            @Override
            public long nanoTime() {
                return 0;
            }

            @Override
            public Instant now() {
                return Instant.EPOCH;
            }

            @Override
            public ThreadFactory threads(String name) {
                return Thread.ofPlatform().factory();
            }

            @Override
            public void execute(Runnable action) {
                throw new AssertionError("nobody is stuck");
            }

            @Override
            public Timer schedule(long delayNanos, Runnable action) {
                timers.incrementAndGet();
                return timers::decrementAndGet;
            }
        };
        var running = new CountDownLatch(1);
        var closed = new CountDownLatch(1);
        var joined = new CountDownLatch(1);
        var work = new NoWork() {
            private final AtomicBoolean claimed = new AtomicBoolean();

            @Override
            public Claim claim(Worker worker, int maxTasks) {
                if (claimed.getAndSet(true)) {
                    return Claim.NONE;
                }
                worker.assign(0, "task");
                return Claim.TASK;
            }

            @Override
            public boolean exhausted() {
                return claimed.get();
            }

            @Override
            public void perform(Worker worker) {
                running.countDown();
                while (!worker.isCancelled()) {
                    Thread.onSpinWait();
                }
                Crews.await(closed); // until the timer is set
                worker.end();
            }

            @Override
            public void onIdle() {
                Crews.await(joined); // the crew is closed, and the caller not yet woken
            }
        };
        var crew = Crews.of(
                work, new CrewSettings(host, host.threads(""), 1, false, false, false, false, 1_000_000_000));
        crew.start();
        running.await();
        crew.cancel();
        assertThat(timers).hasValue(1);

        closed.countDown();
        while (!crew.isClosed()) {
            Thread.onSpinWait();
        }
        crew.join();

        assertThat(timers).hasValue(0);
        joined.countDown();
    }

    /** To start a thread takes longer than to run a short task. */
    @Test
    void the_first_task_begins_before_its_thread_starts_another() {
        var events = new ArrayList<String>();
        var work = new NoWork() {
            long claimed;

            @Override
            public Claim claim(Worker worker, int maxTasks) {
                if (exhausted()) {
                    return Claim.NONE;
                }
                worker.assign(claimed++, "task");
                return Claim.TASK;
            }

            @Override
            public void perform(Worker worker) {
                events.add("task " + worker.index());
                worker.end();
            }

            @Override
            public long available() {
                return 2 - claimed;
            }

            @Override
            public boolean exhausted() {
                return claimed == 2;
            }
        };
        var crew = Crews.of(work, Crews.settings(task -> {
            events.add("thread");
            return events.size() == 1 ? runningOnStart(task) : new Thread();
        }, 8));

        crew.start();

        assertThat(events).startsWith("thread", "task 0");
        assertThat(crew.isClosed()).isTrue();
    }

    @Test
    void P8_a_claim_takes_all_free_slots_and_no_more() {
        var work = new SingleClaimWork();
        var first = new AtomicBoolean(true);
        var crew = Crews.of(work, Crews.settings(task -> first.getAndSet(false) ? runningOnStart(task) : new Thread(), 8));
        crew.claimer().reserve(3);

        crew.start();

        assertThat(work.granted).as("the limit of 8 less 3 reserved by others").isEqualTo(5);
        assertThat(work.reserved).as("3 of others, and all claimed tasks but the running one").isEqualTo(7);
        assertThat(crew.claimer().reserved()).as("reserved after the last task").isZero();
    }

    @Test
    void P8_a_worker_object_is_reused() {
        var work = new NoWork() {
            int claims;
            int workers;

            @Override
            public Claim claim(Worker worker, int maxTasks) {
                return ++claims < 5 ? Claim.NOT_NOW : Claim.NONE;
            }

            @Override
            public Worker newWorker() {
                workers++;
                return super.newWorker();
            }

            @Override
            public boolean exhausted() {
                return claims >= 5;
            }
        };
        var crew = Crews.of(work, Crews.settings(CrewTest::runningOnStart, 1));

        crew.start();

        assertThat(crew.isClosed()).isTrue();
        assertThat(work.claims).as("claims, each by a new thread").isEqualTo(5);
        assertThat(work.workers).isEqualTo(1);
        assertThat(crew.roster().newest()).isNotNull().extracting(Worker::thread).as("the thread of the worker").isNull();
    }

    /** An error outside of the tasks, such as a lack of memory, must fail the run, or a task would be lost silently. */
    @Test
    void P4_an_error_outside_of_the_tasks_fails_the_run() {
        var thrown = new ArrayList<Throwable>();
        var error = new OutOfMemoryError();
        var work = new NoWork() {
            private boolean finished;

            @Override
            public ScopedValue.Carrier attach(WorkerLoop loop) {
                finished = true;
                throw error;
            }

            @Override
            public void onThreadFailed(Throwable why) {
                thrown.add(why);
            }

            @Override
            public boolean exhausted() {
                return finished;
            }
        };
        var crew = Crews.of(work, Crews.settings(CrewTest::runningOnStart, 1));

        crew.start();

        assertThat(thrown).containsExactly(error);
        assertThat(crew.isClosed()).isTrue();
    }

    /**
     * The limit allows four workers. One has claimed tasks 0 and 1 and not yet assigned them, so the fourth may only take task 1. If it
     * took task 4, a task 0 that waits for task 1 would wait forever.
     */
    @Test
    void P8_at_the_limit_a_worker_waits_for_tasks_that_another_has_claimed_and_not_begun() throws InterruptedException {
        var work = new SlowClaimWork();
        var crew = Crews.of(work, Crews.settings(Thread.ofVirtual().factory(), 4));

        crew.start();
        crew.join();

        assertThat(work.begunTasks.subList(0, 4)).containsExactlyInAnyOrder(0L, 1L, 2L, 3L);
    }

    /**
     * As many workers as there are carriers wait for a batch that another one has reserved and not yet assigned. If they waited by
     * yielding, that one, parked in its source, would never get a carrier.
     */
    @Test
    void P4_a_worker_that_waits_for_tasks_of_another_releases_its_carrier() throws InterruptedException {
        int carriers = Runtime.getRuntime().availableProcessors();
        var workers = new CopyOnWriteArrayList<Thread>();
        var allWait = new CountDownLatch(1);
        var work = new NoWork() {
            volatile boolean finished;

            @Override
            public ScopedValue.Carrier attach(WorkerLoop loop) {
                workers.add(Thread.currentThread());
                return super.attach(loop);
            }

            @Override
            public boolean exhausted() {
                return finished;
            }
        };
        var crew = Crews.of(work, Crews.settings(Thread.ofVirtual().factory(), carriers));
        crew.claimer().reserve(1);
        var owner = Thread.ofVirtual().start(() -> {
            Crews.await(allWait);
            work.finished = true;
            crew.claimer().release(1);
        });

        while (workers.size() < carriers) {
            crew.ensureWorkers();
        }
        workers.forEach(CrewTest::awaitParked);
        allWait.countDown();
        owner.join();
        crew.join();

        assertThat(crew.isClosed()).isTrue();
    }

    /** The caller need not wait until there is a carrier for the first worker. */
    @Test
    void P4_a_cancel_ends_a_run_that_has_not_begun() {
        var crew = Crews.of(new DeferredClaimWork(), Crews.settings(task -> new Thread(), 1));
        assertThat(crew.isClosed()).isFalse();
        crew.start();

        crew.cancel();

        assertThat(crew.isClosed()).isTrue();
    }

    /** Returns a thread that runs {@code task} in the thread that starts it. */
    private static Thread runningOnStart(Runnable task) {
        return new Thread() {
            @Override
            public void start() {
                task.run();
            }
        };
    }

    /** Five tasks, of which the first four wait until four have begun. The first worker claims two and assigns them late. */
    private static final class SlowClaimWork extends NoWork {

        private final AtomicInteger next = new AtomicInteger();
        private final List<Thread> threads = new CopyOnWriteArrayList<>();
        private final CountDownLatch fourThreads = new CountDownLatch(4);
        private final CountDownLatch fourTasks = new CountDownLatch(4);
        private final List<Long> begunTasks = new CopyOnWriteArrayList<>();

        @Override
        public ScopedValue.Carrier attach(WorkerLoop loop) {
            Crews.settlePace(loop, 2);
            threads.add(Thread.currentThread());
            fourThreads.countDown();
            return super.attach(loop);
        }

        @Override
        public Claim claim(Worker worker, int maxTasks) {
            if (next.compareAndSet(0, maxTasks)) {
                worker.claimer().crew.ensureWorkers();
                Crews.await(fourThreads);
                // The others claim what they can, then wait: in their tasks, or for this claim.
                threads.stream().filter(thread -> thread != Thread.currentThread()).forEach(CrewTest::awaitParked);
                worker.assign(0, maxTasks);
                return Claim.TASK;
            }
            int index = next.getAndIncrement();
            if (index >= 5) {
                return Claim.NONE;
            }
            worker.assign(index, 1);
            return Claim.TASK;
        }

        @Override
        public void perform(Worker worker) {
            begunTasks.add(worker.index());
            fourTasks.countDown();
            Crews.await(fourTasks);
            worker.end();
        }

        @Override
        public boolean exhausted() {
            return next.get() >= 5;
        }
    }

    /** Tasks that one worker claims all at once. It then releases the slots that others have reserved. */
    private static final class SingleClaimWork extends NoWork {

        private int granted;
        private int reserved;

        @Override
        public ScopedValue.Carrier attach(WorkerLoop loop) {
            Crews.settlePace(loop, 100);
            return super.attach(loop);
        }

        @Override
        public Claim claim(Worker worker, int maxTasks) {
            if (exhausted()) {
                return Claim.NONE;
            }
            granted = maxTasks;
            worker.assign(0, maxTasks);
            return Claim.TASK;
        }

        @Override
        public void perform(Worker worker) {
            if (reserved == 0) {
                Crew crew = worker.claimer().crew;
                reserved = crew.claimer().reserved();
                crew.claimer().release(reserved - granted + 1);
            }
            worker.end();
        }

        @Override
        public boolean exhausted() {
            return granted > 0;
        }
    }

    /** Three tasks. The second worker to ask gets none for the moment, and leaves only when the second task runs. */
    private static final class DeferredClaimWork extends NoWork {

        private final AtomicInteger claims = new AtomicInteger();
        private final AtomicInteger ended = new AtomicInteger();
        private final CountDownLatch secondLeaves = new CountDownLatch(1);
        private final CountDownLatch secondRuns = new CountDownLatch(1);
        private final CountDownLatch thirdRuns = new CountDownLatch(1);

        @Override
        public Claim claim(Worker worker, int maxTasks) {
            return switch (claims.getAndIncrement()) {
                case 0 -> give(worker, 0);
                case 1 -> Claim.NOT_NOW;
                case 2 -> give(worker, 1);
                case 3 -> give(worker, 2);
                default -> Claim.NONE;
            };
        }

        private static Claim give(Worker worker, int index) {
            worker.assign(index, "task");
            return Claim.TASK;
        }

        @Override
        public void perform(Worker worker) {
            switch ((int) worker.index()) {
                case 0 -> Crews.await(secondLeaves);
                case 1 -> {
                    secondRuns.countDown();
                    Crews.await(thirdRuns);
                }
                default -> thirdRuns.countDown();
            }
            ended.incrementAndGet();
            worker.end();
        }

        @Override
        public Worker newWorker() {
            return new Worker() {
                @Override
                void detach() {
                    if (claims.get() == 2) {
                        secondLeaves.countDown();
                        Crews.await(secondRuns);
                    }
                    super.detach();
                }
            };
        }

        @Override
        public boolean exhausted() {
            return claims.get() >= 4;
        }

        @Override
        public void close() {
            claims.set(4);
        }
    }

    /** Waits until {@code thread} is parked, with or without a time limit. Parks too, which leaves the carrier to that thread. */
    private static void awaitParked(Thread thread) {
        while (thread.getState() != Thread.State.WAITING && thread.getState() != Thread.State.TIMED_WAITING) {
            assertThat(thread.isAlive()).as("the worker waits and does not leave").isTrue();
            LockSupport.parkNanos(10_000);
        }
    }

    @Test
    void P4_a_kept_thread_whose_claims_fail_lets_other_threads_run() {
        Simulation.inManySchedules(simulation -> {
            var otherRan = new AtomicBoolean();
            var claims = new AtomicInteger();
            var work = new NoWork() {
                @Override
                public Claim claim(Worker worker, int maxTasks) {
                    if (claims.incrementAndGet() == 1) {
                        simulation.runConcurrently(() -> otherRan.set(true));
                    }
                    return Claim.NOT_NOW;
                }

                @Override
                public boolean exhausted() {
                    return otherRan.get() || claims.get() == 1_000;
                }
            };
            Crew crew = Crews.of(work, Crews.settings(Host.ofCaller().threads(""), 1)); // one carrier, and a host that never yields
            crew.keepThreads();

            crew.start();
            crew.join();

            assertThat(claims).hasValueLessThan(1_000);
        });
    }
}
