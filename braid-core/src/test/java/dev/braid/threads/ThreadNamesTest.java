package dev.braid.threads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.pipeline.Pipeline;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import javax.management.ObjectName;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Threads are named after their tasks, so a thread dump shows which task each thread is running. */
@Tag("slow")
class ThreadNamesTest {

    private static final FanOut CRAWL = FanOut.limit(1).withName("crawl");

    /** A task duration that is long enough for each batch to hold only one task. */
    private static final long LONG_NANOS = 200_000;

    private static String name() {
        return Thread.currentThread().getName();
    }

    private static List<Integer> tasks(int number) {
        return IntStream.range(0, number).boxed().toList();
    }

    private static void computeForLong() {
        long startNanos = System.nanoTime();
        while (System.nanoTime() - startNanos < LONG_NANOS) {
            Thread.onSpinWait();
        }
    }

    @Test
    void the_toString_of_a_policy_includes_the_name_and_the_limit() {
        assertThat(CRAWL).hasToString("FanOut[crawl, limit 1]");
        assertThat(FanOut.unlimited()).hasToString("FanOut[unlimited]");
    }

    @Test
    void a_thread_is_named_after_its_first_task() throws Exception {
        assertThat(CRAWL.map(tasks(1), _ -> name())).containsExactly("crawl/0");
    }

    @Test
    void the_thread_of_an_unnamed_run_is_named_fan_out() throws Exception {
        assertThat(FanOut.unlimited().map(tasks(1), _ -> name())).containsExactly("fan-out/0");
    }

    @Test
    void a_thread_takes_the_name_of_each_long_task_that_it_runs() throws Exception {
        List<String> names = CRAWL.map(tasks(5), _ -> {
            computeForLong();
            return name();
        });

        assertThat(names).containsExactly("crawl/0", "crawl/1", "crawl/2", "crawl/3", "crawl/4");
    }

    @Test
    void a_thread_that_runs_many_short_tasks_is_named_after_the_run() throws Exception {
        List<String> names = CRAWL.map(tasks(20_000), _ -> name());

        assertThat(names.getLast()).isEqualTo("crawl");
    }

    @Test
    void a_thread_takes_task_names_again_when_long_tasks_follow_short_tasks() throws Exception {
        List<String> names = CRAWL.map(tasks(20_000), i -> {
            if (i > 19_000) {
                computeForLong();
            }
            return name();
        });

        assertThat(names).contains("crawl").last().isEqualTo("crawl/19999");
    }

    /**
     * Some tasks are slow, so that new threads steal from existing batches. Each task checks its thread's name before and after its work.
     */
    @RepeatedTest(20)
    void a_thread_never_has_the_name_of_another_task() throws Exception {
        Set<String> wrong = ConcurrentHashMap.newKeySet();
        FanOut.limit(8).withName("crawl").forEach(tasks(3_000), i -> {
            checkName(i, wrong);
            if (i % 100 == 99) {
                computeForLong();
                Thread.yield();
            }
            checkName(i, wrong);
        });

        assertThat(wrong).isEmpty();
    }

    @RepeatedTest(20)
    void a_thread_never_has_the_name_of_another_task_even_after_a_failure() throws Exception {
        Set<String> wrong = ConcurrentHashMap.newKeySet();
        FanOut.limit(4).withName("crawl").toleratingAll().forEach(tasks(1_000), i -> {
            checkName(i, wrong);
            if (i % 10 == 9) {
                throw new IllegalStateException();
            }
        });

        assertThat(wrong).isEmpty();
    }

    private static void checkName(int task, Set<String> wrong) {
        if (!name().equals("crawl") && !name().equals("crawl/" + task)) {
            wrong.add(name() + " in " + task);
        }
    }

    @Test
    void a_thread_that_reads_the_iterator_is_named_after_the_run() throws Exception {
        Set<String> names = ConcurrentHashMap.newKeySet();
        Iterator<Integer> tasks = tasks(5).iterator();
        CRAWL.forEach(
                new Iterator<Integer>() {
                    @Override
                    public boolean hasNext() {
                        names.add(name());
                        return tasks.hasNext();
                    }

                    @Override
                    public Integer next() {
                        return tasks.next();
                    }
                },
                _ -> computeForLong());

        assertThat(names).containsExactly("crawl");
    }

    @Test
    void with_a_thread_per_task_each_thread_is_named_after_its_task() throws Exception {
        assertThat(FanOut.limit(3).withName("crawl").threadPerTask().map(tasks(3), _ -> name()))
                .containsExactly("crawl/0", "crawl/1", "crawl/2");
    }

    @Test
    void the_thread_of_a_fork_is_named_after_the_run_and_the_fork_index() throws Exception {
        String name = CRAWL.scope(scope -> {
            Fork<String> fork = scope.fork(ThreadNamesTest::name);
            scope.join();
            return fork.get();
        });

        assertThat(name).isEqualTo("crawl/0");
    }

    @Test
    void the_threads_of_a_hedged_task_are_named_after_its_attempts() throws Exception {
        Set<String> names = ConcurrentHashMap.newKeySet();
        var second = new CountDownLatch(1);
        CRAWL.withHedge(Duration.ofNanos(1)).forEach(tasks(1), _ -> {
            names.add(name());
            if (names.size() == 2) {
                second.countDown();
            }
            second.await();
        });

        assertThat(names).containsExactlyInAnyOrder("crawl/0/0", "crawl/0/1");
    }

    @Test
    void the_reading_thread_of_a_pipeline_keeps_its_name_while_it_runs_short_tasks() throws Exception {
        Set<String> names = ConcurrentHashMap.newKeySet();
        Pipeline.range(0, 300_000).parallel(FanOut.limit(2).withName("square"), i -> {
            names.add(name());
            return i * i;
        }).forEach(_ -> {});

        assertThat(names).contains("square").allMatch(name -> name.equals("square")
                || name.startsWith("square/")
                || name.equals("pipeline/0"));
    }

    @Test
    void a_thread_dump_shows_the_name_and_stack_of_each_task(@TempDir Path folder) throws Exception {
        Path dump = folder.resolve("dump.txt");
        var asleep = new CountDownLatch(1);
        var wakeUp = new Semaphore(0);
        FanOut.limit(2).withName("crawl").forEach(tasks(2), i -> {
            if (i == 0) {
                waitUntilAwake(wakeUp, asleep);
            } else {
                asleep.await();
                dumpThreads(dump);
                wakeUp.release();
            }
        });

        assertThat(thread("crawl/0", dump)).contains(getClass().getName() + ".waitUntilAwake");
        assertThat(thread("crawl/1", dump)).contains("dumpThreads");
    }

    private static void dumpThreads(Path to) throws Exception {
        String[] types = {String.class.getName(), String.class.getName()};
        Object[] arguments = {to.toString(), "TEXT_PLAIN"};
        ManagementFactory.getPlatformMBeanServer()
                .invoke(new ObjectName("com.sun.management:type=HotSpotDiagnostic"), "dumpThreads", arguments, types);
    }

    private static void waitUntilAwake(Semaphore end, CountDownLatch waits) throws InterruptedException {
        waits.countDown();
        end.acquire();
    }

    private static String thread(String name, Path dump) throws Exception {
        String text = Files.readString(dump);
        int start = text.indexOf('"' + name + '"');
        assertThat(start).as(name).isNotNegative();
        return text.substring(start, text.indexOf("\n\n", start) < 0 ? text.length() : text.indexOf("\n\n", start));
    }
}
