package dev.braid.threads;

import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Polling;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * In a run with a window or an iterator, idle workers stay alive until the run finishes. Every simulation also checks that they exit
 * afterwards.
 */
class IdleWorkersTest {

    private static final FanOut FOUR = FanOut.limit(4);
    private static final List<Integer> TASKS = Collections.nCopies(40, 1);

    @Test
    void a_stage_with_a_slow_sink_initializes_a_thread_local_at_most_once_per_slot() {
        Simulation.inManySchedules(_ -> {
            var opened = new AtomicInteger();
            ThreadLocal<Integer> client = ThreadLocal.withInitial(opened::incrementAndGet);

            Pipeline.from(TASKS).parallel(FOUR, _ -> client.get()).forEach(Simulation::sleep);

            assertThat(opened).hasValueBetween(1, 4);
        });
    }

    @Test
    void a_run_over_a_slow_iterator_uses_at_most_one_thread_per_slot() {
        Simulation.inManySchedules(simulation -> {
            Stream<Integer> slow = TASKS.stream().peek(simulation::sleepUninterruptibly);

            assertThat(Set.copyOf(FOUR.map(slow, _ -> Thread.currentThread()))).hasSizeBetween(1, 4);
        });
    }

    @Test
    void P11_threadPerTask_never_reuses_a_thread() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Thread> threads = Pipeline.from(TASKS).parallel(FOUR.threadPerTask(), _ -> Thread.currentThread());

            assertThat(threads.peek(_ -> sleep(1)).toList()).hasSameSizeAs(TASKS).doesNotHaveDuplicates();
        });
    }

    @Test
    void P8_a_run_keeps_only_1024_idle_threads_even_if_a_burst_needed_more() {
        Simulation.withSchedule(0, _ -> {
            Set<Thread> threads = ConcurrentHashMap.newKeySet();
            try (var results = FanOut.limit(1_500).stream(Stream.generate(() -> 1), seconds -> {
                threads.add(Thread.currentThread());
                sleep(seconds);
                return seconds;
            })) {
                Iterator<Integer> reader = stall(results);

                assertThat(threads).hasSizeGreaterThanOrEqualTo(1_500).filteredOn(Thread::isAlive).hasSize(1_024);
                assertThat(reader).hasNext();
            }
        });
    }

    @Test
    void P8_an_idle_group_keeps_only_the_thread_that_waits_for_its_next_element() {
        Simulation.inFewSchedules(_ -> {
            Set<Thread> threads = ConcurrentHashMap.newKeySet();
            Pipeline<Integer> bursts = Pipeline.generate(out -> {
                for (int element = 0; element < 40; element++) {
                    out.emit(element);
                }
                sleep(60);
                assertThat(threads).filteredOn(Thread::isAlive).hasSizeLessThanOrEqualTo(10);
            });

            long count = bursts.groupByEvicting(element -> element / 4, 10, (_, group) -> group.map(_ -> 1).parallel(FOUR, seconds -> {
                threads.add(Thread.currentThread());
                sleep(seconds);
                return seconds;
            })).count();

            assertThat(count).isEqualTo(40);
        });
    }

    @Test
    void an_idle_worker_holds_no_permit() {
        Simulation.inManySchedules(_ -> {
            Permits permits = Permits.of(1);
            FanOut pooled = FOUR.withPermits(permits);
            for (FanOut policy : List.of(pooled, pooled.withRate(Rate.of(100, ofSeconds(1))).withRetry(Retry.times(1)))) {
                try (var results = policy.stream(TASKS, _ -> Thread.currentThread())) {
                    Iterator<Thread> reader = stall(results);

                    assertThat(pooled.call(() -> "acquired")).isEqualTo("acquired");
                    assertThat(reader.next().isAlive()).isTrue();
                }
            }
        });
    }

    @Test
    void idle_workers_are_not_listed_as_running_tasks() {
        Simulation.inManySchedules(_ -> {
            try (var results = FOUR.withName("stalled-stream").stream(TASKS, _ -> Thread.currentThread())) {
                Iterator<Thread> reader = stall(results);

                assertThat(FanOut.running()).filteredOn(run -> run.name().equals("stalled-stream"))
                        .singleElement().satisfies(run -> assertThat(run.tasks()).isEmpty());
                assertThat(reader.next().isAlive()).isTrue();
            }
        });
    }

    @Test
    void P5_interrupting_an_idle_worker_does_not_affect_its_next_task() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Thread> threads = Pipeline.from(TASKS).parallel(FOUR, _ -> {
                assertThat(Thread.currentThread().isInterrupted()).isFalse();
                return Thread.currentThread();
            });

            assertThat(threads.peek(_ -> sleep(1)).peek(Thread::interrupt).toList()).hasSameSizeAs(TASKS);
        });
    }

    @Test
    void P1_idle_workers_exit_at_the_deadline_even_if_the_stream_is_not_being_read() {
        Simulation.inManySchedules(_ -> {
            try (var results = FOUR.withTimeout(ofSeconds(5)).stream(TASKS, _ -> Thread.currentThread())) {
                Iterator<Thread> reader = results.iterator();
                Thread worker = reader.next();
                sleep(4);
                assertThat(worker.isAlive()).isTrue();
                sleep(2);

                assertThat(worker.isAlive()).isFalse();
                assertThatThrownBy(() -> reader.forEachRemaining(_ -> {})).isInstanceOf(DeadlineExceededException.class);
            }
        });
    }

    @Test
    void P1_the_idle_worker_of_a_leaked_stream_exits_when_the_stream_is_garbage_collected() throws InterruptedException {
        Thread worker = FanOut.limit(1).stream(TASKS, _ -> Thread.currentThread()).iterator().next();

        for (int i = 0; i < 10_000 && !worker.join(Duration.ofMillis(25)); i++) {
            System.gc();
        }

        assertThat(worker.isAlive()).isFalse();
    }

    @Test
    void the_platform_threads_of_CPU_bound_tasks_stay_alive_until_their_run_finishes() throws InterruptedException {
        int limit = Runtime.getRuntime().availableProcessors() + 1; // more tasks than carriers, so some need platform threads
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        var allStarted = new CountDownLatch(limit);
        try (var results = FanOut.limit(limit).forComputing().withWindow(limit).stream(Stream.generate(() -> 1), task -> {
            threads.add(Thread.currentThread());
            allStarted.countDown();
            while (allStarted.getCount() > 0) {
                Thread.onSpinWait();
            }
            return task;
        })) {
            Iterator<Integer> reader = results.iterator();
            for (int read = 0; read < 20; read++) {
                assertThat(reader.next()).isOne();
                while (threads.stream().anyMatch(thread -> thread.isAlive() && thread.getState() != Thread.State.WAITING)) {
                    Polling.pause();
                }
            }

            assertThat(threads).anyMatch(thread -> !thread.isVirtual()).allMatch(Thread::isAlive);
            assertThat(reader).hasNext();
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @Test
    void an_executor_and_a_scope_keep_no_idle_threads() {
        Simulation.inManySchedules(_ -> {
            try (ExecutorService executor = FOUR.withWindow(4).executor()) {
                assertExits(executor.submit(Thread::currentThread).get());
            }
            FOUR.scope(scope -> {
                var fork = scope.fork(Thread::currentThread);
                scope.join();
                assertExits(fork.get());
                return fork;
            });
        });
    }

    @Test
    void an_executor_starts_a_thread_for_each_task() {
        Simulation.withSchedule(0, _ -> {
            FanOut one = FanOut.limit(1);

            for (FanOut policy : List.of(
                    one, one.withObserver(new Observer() {}), one.withTimeout(ofHours(1)), one.withTaskTimeout(ofHours(1)),
                    one.withRetry(Retry.times(1)), one.withHedge(ofHours(1)), one.withPermits(Permits.of(1)),
                    one.withRate(Rate.of(1, ofSeconds(1))))) {
                assertThat(threadsOfBusyExecutor(policy)).as("%s", policy).isEqualTo(3);
            }
        });
    }

    /**
     * Starts the run, and waits until its window is full. The caller must keep the reader reachable, or else the run is considered leaked.
     */
    private static <T> Iterator<T> stall(Stream<T> results) throws InterruptedException {
        Iterator<T> reader = results.iterator();
        assertThat(reader).hasNext();
        sleep(60);
        return reader;
    }

    private static void assertExits(Thread worker) throws InterruptedException {
        sleep(1);
        assertThat(worker.isAlive()).isFalse();
    }

    private static long threadsOfBusyExecutor(FanOut policy) throws InterruptedException {
        Callable<Thread> task = () -> {
            sleep(1);
            return Thread.currentThread();
        };
        try (ExecutorService executor = policy.executor()) {
            return executor.invokeAll(List.of(task, task, task)).stream().map(future -> future.resultNow()).distinct().count();
        }
    }
}
