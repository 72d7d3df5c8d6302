package dev.braid.context;

import static dev.braid.support.Blocking.awaitIgnoringInterrupts;
import static dev.braid.support.Blocking.untilCancelled;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Polling;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@link Context#drainingOnShutdown} in child JVMs. Each test is followed by its program, which prints "ready" to ask for a signal.
 * The grace period is an hour unless a test shortens it, so a wrong wait makes the test hang.
 */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
class ShutdownSignalTest {

    private static final Context.Runner GRACEFUL = Context.drainingOnShutdown(ofHours(1));
    private static final int KILLED_BY_SIGTERM = 143;
    private static final String RETURNED = "the block may have left work undone, because the JVM is shutting down";

    @SuppressWarnings("NullAway.Init") // each test starts it
    private Process program;

    @AfterEach
    void killProgram() {
        if (program != null) {
            program.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({"TERM, 143", "INT, 130"})
    void a_signal_lets_the_running_task_finish_and_the_call_throws_although_the_block_returns(String signal, int status) throws Exception {
        assumeTrue(signal.equals("TERM") || !isSigintIgnored(), "a shell's background job ignores SIGINT, and so do its children");
        start(Drains.class);
        awaitReady();

        new ProcessBuilder("sh", "-c", "kill -" + signal + " " + program.pid()).start().waitFor();

        assertThat(outputUntilExit(status)).containsExactly("[first]", RETURNED);
    }

    interface Drains {

        static void main() {
            printThrown(() -> Context.drainingOnShutdown(ChronoUnit.FOREVER.getDuration()).run(() -> {
                Context block = Context.current();
                IO.println(Outcomes.successes(FanOut.limit(1).outcomes(List.of("first", "second"), id -> {
                    IO.println("ready");
                    awaitDrain(block);
                    return id;
                })));
            }));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT0S", "PT0.1S"})
    void the_block_is_cancelled_after_the_grace_period_and_its_cleanup_is_awaited(Duration grace) throws Exception {
        start(OutlastsGrace.class, grace.toString());
        awaitReady();
        long signalledAt = System.nanoTime();

        terminate();

        assertThat(program.inputReader().readLine()).isEqualTo("undid first");
        assertThat(Duration.ofNanos(System.nanoTime() - signalledAt)).isGreaterThanOrEqualTo(grace);
        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).satisfiesExactly(
                line -> assertThat(line).isEqualTo("cleaned up"),
                line -> assertThat(line).contains("was cancelled").endsWith("the JVM is shutting down, and the grace period is over"));
    }

    interface OutlastsGrace {

        static void main(String[] args) {
            FanOut policy = FanOut.limit(1)
                    .withRetry(Retry.times(2))
                    .withTaskTimeout(ofHours(1))
                    .handlingDiscarded(String.class, id -> IO.println("undid " + id));
            printThrown(() -> Context.drainingOnShutdown(Duration.parse(args[0])).run(() -> {
                try (AutoCloseable _ = () -> printSlowly("cleaned up")) {
                    policy.map(List.of("first", "second"), id -> {
                        if (id.equals("second")) {
                            IO.println("ready");
                            untilCancelled();
                        }
                        return id;
                    });
                }
            }));
            System.exit(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"drained", "cancelled"})
    void a_catch_block_saves_the_unstarted_elements_and_a_writer_outside_the_block_is_flushed(String how, @TempDir Path directory)
            throws Exception {
        Path checkpoint = directory.resolve("checkpoint");
        start(SavesCheckpoint.class, how, checkpoint.toString());
        awaitReady();

        terminate();

        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).containsExactly("saving");
        assertThat(checkpoint).hasContent("[second]");
    }

    interface SavesCheckpoint {

        static void main(String[] args) throws Exception {
            boolean cancels = args[0].equals("cancelled");
            var firstStarted = new CountDownLatch(1);
            try (var writer = Files.newBufferedWriter(Path.of(args[1]))) {
                try {
                    Context.drainingOnShutdown(cancels ? ZERO : ofHours(1)).run(() -> {
                        Context block = Context.current();
                        // The second element is taken from the input, and then waits for its key.
                        FanOut.limit(2).<String>withLimitPer(id -> {
                            if (id.equals("second")) {
                                Thread.ofVirtual().start(() -> printReadyAfter(firstStarted));
                            }
                            return "one key";
                        }, 1).forEach(List.of("first", "second").iterator(), _ -> {
                            firstStarted.countDown();
                            awaitDrain(block);
                            if (cancels) {
                                untilCancelled();
                            }
                        });
                    });
                } catch (CancelledException e) {
                    Thread.sleep(300); // simulates a slow disk, for longer than the hook takes to notice that the block has finished
                    IO.println("saving");
                    writer.write(FanOut.unstarted(e).toString());
                }
            }
        }
    }

    @Test
    void the_blocks_own_failure_takes_precedence() throws Exception {
        start(Fails.class);
        awaitReady();

        terminate();

        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).containsExactly("java.io.IOException: declined", "by the user");
    }

    interface Fails {

        static void main() {
            printThrown(() -> GRACEFUL.run(() -> {
                printThrown(() -> GRACEFUL.run(() -> {
                    IO.println("ready");
                    awaitDrain(Context.current());
                    throw new IOException("declined");
                }));
                throw new CancelledException("by the user");
            }));
        }
    }

    @Test
    void the_exception_names_the_shutdown_even_if_the_blocks_report_of_it_does_not() throws Exception {
        start(ReportsVaguely.class);
        awaitReady();

        terminate();

        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).containsExactly("no result: the JVM is shutting down");
    }

    interface ReportsVaguely {

        static void main() {
            printThrown(() -> GRACEFUL.run(() -> {
                IO.println("ready");
                throw (Exception) new CancelledException("no result").initCause(awaitDrain(Context.current()).getCause());
            }));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"block", "task", "nested task"})
    void System_exit_inside_the_block_cancels_it_and_exits_promptly(String place) throws Exception {
        start(Exits.class, place, "without a signal");

        assertThat(outputUntilExit(3)).containsExactly("the JVM is shutting down, and the block has called System.exit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"block", "nested task"})
    void System_exit_inside_the_block_ends_the_grace_period(String place) throws Exception {
        start(Exits.class, place, "after a signal");
        awaitReady();

        terminate();

        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).containsExactly("the JVM is shutting down, and the block has called System.exit");
    }

    interface Exits {

        static void main(String[] args) throws Exception {
            GRACEFUL.run(() -> {
                Context block = Context.current();
                var _ = block.onCancel(cause -> printSlowly(String.valueOf(cause.getMessage())));
                Runnable exit = () -> {
                    if (args[1].equals("after a signal")) {
                        IO.println("ready");
                        awaitDrain(block);
                    }
                    System.exit(3);
                };
                FanOut policy = FanOut.limit(1);
                switch (args[0]) {
                    case "block" -> exit.run();
                    case "task" -> policy.run(exit::run);
                    default -> policy.forEach(List.of(1), _ -> Context.shielded().run(() -> policy.run(exit::run)));
                }
            });
        }
    }

    @Test
    void System_exit_in_the_catch_block_exits_promptly() throws Exception {
        start(ExitsInCatch.class);
        awaitReady();

        terminate();

        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).containsExactly("caught");
    }

    interface ExitsInCatch {

        static void main() throws Exception {
            try {
                GRACEFUL.run(() -> {
                    IO.println("ready");
                    awaitDrain(Context.current());
                });
            } catch (CancelledException _) {
                printSlowly("caught");
                System.exit(3);
            }
        }
    }

    @Test
    void System_exit_in_a_task_of_the_outer_block_exits_promptly_after_an_inner_block_has_finished() throws Exception {
        start(ExitsAfterInnerBlock.class);
        awaitReady();

        terminate();

        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).containsExactly(RETURNED);
    }

    interface ExitsAfterInnerBlock {

        static void main() throws Exception {
            GRACEFUL.run(() -> {
                printThrown(() -> GRACEFUL.run(() -> {
                    IO.println("ready");
                    awaitDrain(Context.current());
                }));
                Context.shielded().run(() -> FanOut.limit(1).run(() -> System.exit(3)));
            });
        }
    }

    @Test
    void System_exit_in_a_sibling_task_drains_the_block_and_does_not_wait_for_their_run() throws Exception {
        start(ExitsInSibling.class);

        assertThat(outputUntilExit(3)).containsExactly("cancelled: false");
    }

    interface ExitsInSibling {

        static void main() throws Exception {
            var started = new CountDownLatch(1);
            FanOut.limit(2).forEach(List.of("exit", "block"), task -> {
                if (task.equals("exit")) {
                    started.await();
                    System.exit(3);
                }
                GRACEFUL.run(() -> {
                    started.countDown();
                    awaitDrain(Context.current());
                    printSlowly("cancelled: " + Context.current().isCancelled());
                });
            });
        }
    }

    @Test
    void System_exit_on_an_unrelated_thread_drains_the_block() throws Exception {
        start(ExitsElsewhere.class);

        assertThat(outputUntilExit(3)).containsExactly("cancelled: false", RETURNED);
    }

    interface ExitsElsewhere {

        static void main() {
            printThrown(() -> GRACEFUL.run(() -> {
                Thread.ofPlatform().start(() -> System.exit(3));
                awaitDrain(Context.current());
                printSlowly("cancelled: " + Context.current().isCancelled());
            }));
        }
    }

    @Test
    void System_exit_after_blocks_that_have_succeeded_failed_or_timed_out_waits_for_nothing() throws Exception {
        start(ExitsAfterBlocks.class);

        assertThat(outputUntilExit(3)).hasSize(2);
    }

    interface ExitsAfterBlocks {

        static void main() throws Exception {
            GRACEFUL.run(() -> Pipeline.range(0, 10).take(5).count());
            printThrown(() -> GRACEFUL.run(() -> FanOut.limit(1).run(() -> {
                throw new IOException("declined");
            })));
            printThrown(() -> GRACEFUL.run(() -> FanOut.limit(1).withTimeout(ofMillis(1)).run(() -> untilCancelled())));
            // A hook that was left behind would wait for this thread.
            Thread.ofPlatform().start(() -> System.exit(3)).join();
        }
    }

    @Test
    void the_wait_is_bounded_even_if_the_block_and_an_onCancel_action_never_finish() throws Exception {
        start(Hangs.class);
        awaitReady();
        long signalledAt = System.nanoTime();

        terminate();

        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).containsExactly("cancelled");
        assertThat(Duration.ofNanos(System.nanoTime() - signalledAt)).isGreaterThanOrEqualTo(ofSeconds(10));
    }

    interface Hangs {

        static void main() throws Exception {
            var never = new CountDownLatch(1);
            Context.drainingOnShutdown(ZERO).run(() -> {
                var _ = Context.current().onCancel(_ -> {
                    IO.println("cancelled");
                    awaitIgnoringInterrupts(never);
                });
                IO.println("ready");
                awaitIgnoringInterrupts(never);
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"returns", "is drained", "is cancelled"})
    void an_inner_block_in_a_task_does_not_interrupt_the_other_tasks_of_the_outer_block(String inner) throws Exception {
        start(Nests.class, inner);
        awaitReady();

        terminate();

        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).satisfiesExactly(
                line -> assertThat(line).isEqualTo("the other task has finished"),
                line -> assertThat(line).contains("was drained").endsWith("the JVM is shutting down"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "pipeline"})
    void a_block_in_a_task_drains_the_run_around_it_even_without_an_outer_block(String form) throws Exception {
        start(Siblings.class, form);
        awaitReady();

        terminate();

        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).containsExactly("the other task has finished", RETURNED);
    }

    interface Siblings {

        static void main(String[] args) {
            var started = new CountDownLatch(2);
            Thread.ofVirtual().start(() -> printReadyAfter(started));
            List<String> tasks = List.of("inner", "other", "unstarted");
            TaskConsumer<String, RuntimeException> work = task -> {
                if (task.equals("inner")) {
                    runUntilShutdown(started);
                }
                started.countDown();
                while (!Context.current().isDraining()) {
                    Thread.sleep(1); // an interrupt would abort this
                }
                IO.println("the " + task + " task has finished");
            };
            printThrown(args[0].equals("call")
                    ? () -> FanOut.limit(2).forEach(tasks, work)
                    : () -> Pipeline.from(tasks).forEach(FanOut.limit(2), work));
        }

        private static void runUntilShutdown(CountDownLatch started) throws InterruptedException {
            GRACEFUL.run(() -> {
                started.countDown();
                awaitShutdown();
            });
        }
    }

    interface Nests {

        static void main(String[] args) {
            var started = new CountDownLatch(2);
            var innerFinished = new CountDownLatch(1);
            Thread.ofVirtual().start(() -> printReadyAfter(started));
            printThrown(() -> GRACEFUL.run(() -> FanOut.limit(2).forEach(List.of("inner", "other", "unstarted"), task -> {
                if (task.equals("inner")) {
                    try {
                        runInner(args[0], started);
                    } finally {
                        innerFinished.countDown();
                    }
                } else {
                    started.countDown();
                    innerFinished.await();
                    Thread.sleep(100); // simulates work that an interrupt would abort
                    IO.println("the " + task + " task has finished");
                }
            })));
        }

        private static void runInner(String how, CountDownLatch started) throws InterruptedException {
            Context.drainingOnShutdown(how.equals("is cancelled") ? ZERO : ofHours(1)).run(() -> {
                started.countDown();
                switch (how) {
                    case "returns" -> awaitShutdown();
                    case "is drained" -> throw awaitDrain(Context.current());
                    default -> Context.sleep(ofHours(1));
                }
            });
        }
    }

    @Test
    void a_block_that_starts_during_the_shutdown_starts_drained_and_is_cancelled_after_the_grace_period() throws Exception {
        start(StartsLate.class);

        assertThat(outputUntilExit(0)).satisfiesExactly(
                line -> assertThat(line).isEqualTo("succeeded: [], cancelled: false"),
                line -> assertThat(line).isEqualTo(RETURNED),
                line -> assertThat(line).isEqualTo("cancelled: true"),
                line -> assertThat(line).isEqualTo(RETURNED),
                line -> assertThat(line).endsWith("the JVM is shutting down, and the grace period is over"));
    }

    interface StartsLate {

        static void main() {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                printThrown(() -> GRACEFUL.run(() -> IO.println(
                        "succeeded: " + Outcomes.successes(FanOut.limit(2).outcomes(List.of(1, 2), i -> i))
                                + ", cancelled: " + Context.current().isCancelled())));
                printThrown(() -> Context.drainingOnShutdown(ZERO).run(() -> IO.println("cancelled: " + Context.current().isCancelled())));
                printThrown(() -> Context.drainingOnShutdown(ofMillis(1)).run(() -> Context.sleep(ofHours(1))));
            }));
        }
    }

    @Test
    void a_thousand_blocks_are_drained_at_once() throws Exception {
        start(RunsManyBlocks.class);
        awaitReady();

        terminate();

        assertThat(outputUntilExit(KILLED_BY_SIGTERM)).containsExactly("1000 tasks have finished");
    }

    interface RunsManyBlocks {

        static void main() throws Exception {
            var started = new CountDownLatch(1_000);
            var finished = new AtomicInteger();
            Thread.ofVirtual().start(() -> printReadyAfter(started));
            try {
                GRACEFUL.run(() -> FanOut.unlimited().forEach(IntStream.range(0, 1_000).boxed().toList(), _ -> GRACEFUL.run(() -> {
                    started.countDown();
                    awaitDrain(Context.current());
                    if (!Context.current().isCancelled()) {
                        finished.incrementAndGet();
                    }
                })));
            } catch (CancelledException _) {
                IO.println(finished + " tasks have finished");
            }
        }
    }

    // In the test's JVM

    private void start(Class<?> main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                "-cp", System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        program = new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    private void awaitReady() throws IOException {
        assertThat(program.inputReader().lines().anyMatch("ready"::equals)).isTrue();
    }

    private void terminate() {
        program.toHandle().destroy(); // unlike Process.destroy, this leaves the output open
    }

    private List<String> outputUntilExit(int status) throws InterruptedException {
        int actual = program.waitFor(); // unlike a read, this responds to the test's timeout
        List<String> lines = program.inputReader().lines().filter(line -> !line.startsWith("Picked up ")).toList();
        assertThat(actual).as("the exit status after %s", lines).isEqualTo(status);
        return lines;
    }

    private static boolean isSigintIgnored() throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", "kill -INT $$").redirectError(Redirect.DISCARD).start().waitFor() == 0;
    }

    // In the child JVM

    /** Blocks until {@code block} is draining, and returns the exception that reports it. */
    private static CancelledException awaitDrain(Context block) {
        try {
            block.run(Pipeline.from(Channel.rendezvous())::count);
        } catch (CancelledException drained) {
            return drained;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new CancelledException("interrupted");
        }
        throw new AssertionError("the channel was closed");
    }

    /** Returns as soon as the JVM is shutting down, which is often before the hooks have started. */
    private static void awaitShutdown() {
        var probe = new Thread(() -> {});
        try {
            while (!Runtime.getRuntime().removeShutdownHook(probe)) {
                Polling.pause();
            }
        } catch (IllegalStateException _) {
            // The shutdown has started.
        }
    }

    private static void printReadyAfter(CountDownLatch latch) {
        awaitIgnoringInterrupts(latch);
        IO.println("ready");
    }

    /** Simulates a slow flush, which is lost unless the JVM waits for it. */
    private static void printSlowly(String line) {
        Context.runUnchecked(() -> Thread.sleep(50));
        IO.println(line);
    }

    private static void printThrown(TaskRunnable<Exception> call) {
        try {
            call.run();
            IO.println("nothing was thrown");
        } catch (Exception e) {
            IO.println(e instanceof CancelledException ? e.getMessage() : e);
        }
    }
}
