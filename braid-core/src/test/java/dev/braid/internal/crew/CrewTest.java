package dev.braid.internal.crew;

import static dev.braid.support.Blocking.awaitOrFail;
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

/** Tests races in a crew that can be provoked only with a custom {@link Work}. */
class CrewTest {

    /**
     * Worker A finds no task because worker B is using the source. Before A has left the crew, B finishes its claim, but starts no new
     * worker because A still counts toward the limit. A must therefore start a worker when it leaves.
     */
    @Test
    void P4_a_departing_worker_starts_a_replacement_if_new_work_has_arrived() throws InterruptedException {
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

    /**
     * A worker first closes the crew and then stops the enforcer. The join must not return in between, while the enforcer's timer is still
     * scheduled.
     */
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
                throw new AssertionError("unexpected background action: no task should be stuck");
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
                awaitOrFail(closed); // wait until the enforcer's timer is scheduled
                worker.end();
            }

            @Override
            public void onIdle() {
                awaitOrFail(joined); // stall after the crew has closed but before the caller is woken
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

    /** Starting a thread takes longer than running a short task. */
    @Test
    void the_first_thread_runs_its_task_before_starting_another_thread() {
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

        assertThat(work.granted).as("slots granted with a limit of 8 and 3 already reserved").isEqualTo(5);
        assertThat(work.reserved).as("reserved slots: the initial 3, plus the claimed tasks that are not yet running").isEqualTo(7);
        assertThat(crew.claimer().reserved()).as("reserved slots after the last task").isZero();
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

    /** An error outside a task, such as running out of memory, must fail the run. Otherwise a task would be lost silently. */
    @Test
    void P4_an_error_outside_a_task_fails_the_run() {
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
     * The limit allows four workers. The first worker has claimed tasks 0 and 1 but not yet assigned them, so the fourth worker must wait
     * and steal task 1. If the fourth worker claimed task 4 instead, task 0 could wait forever for task 1.
     */
    @Test
    void P8_at_the_limit_a_worker_waits_to_steal_a_reserved_task_instead_of_claiming_a_new_one() throws InterruptedException {
        var work = new SlowClaimWork();
        var crew = Crews.of(work, Crews.settings(Thread.ofVirtual().factory(), 4));

        crew.start();
        crew.join();

        assertThat(work.begunTasks.subList(0, 4)).containsExactlyInAnyOrder(0L, 1L, 2L, 3L);
    }

    /**
     * Every carrier runs a worker that is waiting for a batch, which another thread has reserved but not yet assigned. That thread is
     * parked, and would never get a carrier again if the workers only yielded while waiting.
     */
    @Test
    void P4_a_worker_releases_its_carrier_while_waiting_to_steal_reserved_tasks() throws InterruptedException {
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
            awaitOrFail(allWait);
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

    /** The caller does not have to wait for the first worker to get a carrier. */
    @Test
    void P4_cancellation_closes_a_crew_whose_first_thread_has_not_run_yet() {
        var crew = Crews.of(new DeferredClaimWork(), Crews.settings(task -> new Thread(), 1));
        assertThat(crew.isClosed()).isFalse();
        crew.start();

        crew.cancel();

        assertThat(crew.isClosed()).isTrue();
    }

    /** Returns a fake thread whose {@code start()} runs {@code task} synchronously. */
    private static Thread runningOnStart(Runnable task) {
        return new Thread() {
            @Override
            public void start() {
                task.run();
            }
        };
    }

    /** Five tasks, each of which waits until four tasks have started. The first worker claims two tasks but is slow to assign them. */
    private static final class SlowClaimWork extends NoWork {

        private final AtomicInteger next = new AtomicInteger();
        private final List<Thread> threads = new CopyOnWriteArrayList<>();
        private final CountDownLatch fourThreads = new CountDownLatch(4);
        private final CountDownLatch fourTasks = new CountDownLatch(4);
        private final List<Long> begunTasks = new CopyOnWriteArrayList<>();

        @Override
        public ScopedValue.Carrier attach(WorkerLoop loop) {
            Crews.pinBatchSize(loop, 2);
            threads.add(Thread.currentThread());
            fourThreads.countDown();
            return super.attach(loop);
        }

        @Override
        public Claim claim(Worker worker, int maxTasks) {
            if (next.compareAndSet(0, maxTasks)) {
                worker.claimer().crew.ensureWorkers();
                awaitOrFail(fourThreads);
                // Let the other workers claim what they can, until each worker is either blocked in its task or waiting for this claim.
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
            awaitOrFail(fourTasks);
            worker.end();
        }

        @Override
        public boolean exhausted() {
            return next.get() >= 5;
        }
    }

    /**
     * Lets one worker claim all its tasks in a single batch. The first task then releases the slots that the test reserved to simulate
     * other workers.
     */
    private static final class SingleClaimWork extends NoWork {

        private int granted;
        private int reserved;

        @Override
        public ScopedValue.Carrier attach(WorkerLoop loop) {
            Crews.pinBatchSize(loop, 100);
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

    /**
     * Three tasks. The second claim returns {@code NOT_NOW}, and the worker that made that claim does not leave the crew until the second
     * task is running.
     */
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
                case 0 -> awaitOrFail(secondLeaves);
                case 1 -> {
                    secondRuns.countDown();
                    awaitOrFail(thirdRuns);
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
                        awaitOrFail(secondRuns);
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

    /**
     * Waits until {@code thread} is parked, with or without a timeout. The caller parks between checks, so that {@code thread} can use the
     * caller's carrier.
     */
    private static void awaitParked(Thread thread) {
        while (thread.getState() != Thread.State.WAITING && thread.getState() != Thread.State.TIMED_WAITING) {
            assertThat(thread.isAlive()).as("the worker must park instead of exiting").isTrue();
            LockSupport.parkNanos(10_000);
        }
    }

    @Test
    void P4_a_reused_idle_thread_whose_claims_keep_failing_does_not_starve_other_threads() {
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
