package dev.braid.errors;

import static dev.braid.support.Blocking.untilCancelled;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.internal.context.Exceptions;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An exception from a cancelled task is reported to the caller, unless the exception merely signals the cancellation. */
class CleanupFailureTest {

    private static final FanOut FOR_A_SECOND = FanOut.unlimited().withTimeout(ofSeconds(1));

    /**
     * Runs {@code cancelled} copies of {@code task}, plus one task that fails once the copies have started. Returns the call's exception.
     */
    private static Throwable failWhileOthersRun(int cancelled, TaskConsumer<Integer, Exception> task) {
        var started = new CountDownLatch(cancelled);
        return catchThrowable(() -> FanOut.unlimited().forEach(IntStream.rangeClosed(0, cancelled).boxed().toList(), i -> {
            if (i == cancelled) {
                started.await();
                throw new IOException("first failure");
            }
            started.countDown();
            task.accept(i);
        }));
    }

    private static void throwWhenInterrupted(Exception thrown) throws Exception {
        try {
            untilCancelled();
        } catch (InterruptedException _) {
            throw thrown;
        }
    }

    private static void failToClose() throws Exception {
        try (Closeable _ = () -> {
            throw new IOException("disk full");
        }) {
            untilCancelled();
        }
    }

    private static List<@Nullable String> reported(Throwable thrown) {
        return Stream.of(thrown.getSuppressed()).filter(Exception.class::isInstance).<@Nullable String>map(Throwable::getMessage).toList();
    }

    @Test
    void P2_a_failure_to_close_a_resource_is_reported_and_identifies_the_task() {
        Throwable thrown = failWhileOthersRun(1, _ -> failToClose());

        assertThat(reported(thrown)).containsExactly("disk full");
        assertThat(thrown).hasStackTraceContaining("task 0 failed");
    }

    @Test
    void P2_a_failure_to_close_a_resource_in_a_nested_call_reaches_the_outermost_caller() {
        Simulation.inManySchedules(_ -> {
            FanOut nested = FanOut.unlimited();

            Throwable thrown = catchThrowable(() -> nested.withTimeout(ofSeconds(1)).run(() -> nested.run(CleanupFailureTest::failToClose)));

            assertThat(reported(thrown)).containsExactly("disk full");
        });
    }

    @Test
    void P2_a_failure_to_close_a_resource_is_reported_to_the_reader_of_a_pipeline() {
        Simulation.inManySchedules(_ -> {
            var pipeline = Pipeline.range(0, 1).peek(_ -> failToClose()).under(FanOut.unlimited().withTimeout(ofSeconds(1)));

            assertThat(reported(catchThrowable(pipeline::toList))).containsExactly("disk full");
            assertThat(reported(catchThrowable(() -> pipeline.stream().forEach(_ -> {})))).containsExactly("disk full");
        });
    }

    @Test
    void P2_a_failure_suppressed_in_a_wrapped_InterruptedException_is_reported() {
        Throwable thrown = failWhileOthersRun(1, _ -> {
            try {
                failToClose();
            } catch (InterruptedException e) {
                throw new IllegalStateException("wrapped", e);
            }
        });

        assertThat(reported(thrown)).containsExactly("disk full");
    }

    static Stream<Exception> realFailures() {
        var withInterruptSuppressed = new IOException("disk full");
        withInterruptSuppressed.addSuppressed(new InterruptedException());
        return Stream.of(
                new IOException("could not cancel booking 42"),
                new IOException("upload interrupted at byte 512, and the part is corrupt"),
                new SocketTimeoutException("Read timed out"),
                withInterruptSuppressed);
    }

    @ParameterizedTest
    @MethodSource("realFailures")
    void P2_a_real_failure_that_resembles_a_cancellation_is_reported(Exception failure) {
        assertThat(failWhileOthersRun(1, _ -> throwWhenInterrupted(failure)).getSuppressed()).contains(failure);
    }

    static Stream<Exception> reportsOfCancellation() {
        return Stream.of(
                new InterruptedIOException(),
                new ClosedByInterruptException(),
                new CancellationException("gave up"),
                new IOException("request failed", new IllegalStateException(new InterruptedException())),
                new SocketException("Closed by interrupt"),
                new SQLException("ERROR: canceling statement due to user request"),
                new SQLException("ERROR: canceling statement due to user request\n  Where: SQL function \"slow\" statement 1"),
                new SQLException("ERROR: canceling statement due to user request\n  Where: while locking\nSQL statement \"SELECT 1\""),
                new SQLException("Statement was canceled or the session timed out; SQL statement:\nselect 1 [57014-232]"),
                new SQLException("(conn=17) Query execution was interrupted"));
    }

    @ParameterizedTest
    @MethodSource("reportsOfCancellation")
    void P2_an_exception_that_only_signals_the_cancellation_is_omitted(Exception report) {
        assertThat(reported(failWhileOthersRun(1, _ -> throwWhenInterrupted(report)))).isEmpty();
    }

    @Test
    void P2_a_repeated_failure_does_not_crowd_out_a_different_failure() {
        int others = 100;
        var othersEnded = new CountDownLatch(others);

        Throwable thrown = failWhileOthersRun(others + 1, i -> {
            try {
                throwWhenInterrupted(new IOException(i == 0 ? "disk full" : "connection " + i + " is closed"));
            } finally {
                if (i == 0) {
                    Context.shielded().run(othersEnded::await);
                } else {
                    othersEnded.countDown();
                }
            }
        });

        assertThat(thrown.getSuppressed()).hasSize(16);
        assertThat(reported(thrown)).contains("disk full").anyMatch(message -> message.endsWith("is closed"));
    }

    @Test
    void P2_failures_from_one_throw_site_count_as_repeats_even_if_their_messages_differ() {
        Simulation.inFewSchedules(_ -> {
            List<String> hosts = IntStream.rangeClosed('a', 'z').mapToObj(Character::toString).toList();

            Throwable thrown = catchThrowable(() -> FOR_A_SECOND.forEach(hosts, host -> {
                try {
                    throwWhenInterrupted(new IOException("the request to " + host + " was aborted"));
                } catch (IOException aborted) {
                    if (host.equals("a")) {
                        Context.shielded().run(() -> Simulation.sleep(1));
                        throw new IOException("rollback failed");
                    }
                    throw aborted;
                }
            }));

            assertThat(reported(thrown)).hasSize(16).contains("rollback failed");
        });
    }

    @Test
    void P2_tolerated_failures_do_not_crowd_out_a_cleanup_failure() {
        Simulation.inFewSchedules(_ -> {
            List<Integer> tasks = IntStream.range(0, 20).boxed().toList();
            TaskFunction<Integer, Integer, Exception> connect = i -> {
                if (i == 0) {
                    failToClose();
                }
                throw new IOException("refused");
            };

            assertThat(reported(catchThrowable(() -> FOR_A_SECOND.firstSuccess(tasks, connect)))).contains("disk full", "refused");
            assertThat(reported(catchThrowable(() -> FOR_A_SECOND.toleratingAll().map(tasks, connect)))).contains("disk full", "refused");
        });
    }

    @Test
    void P2_a_cleanup_failure_in_a_nested_call_is_reported_even_if_the_task_replaces_the_exception() {
        Simulation.inManySchedules(_ -> {
            Throwable thrown = catchThrowable(() -> FOR_A_SECOND.run(() -> {
                try {
                    FanOut.unlimited().run(CleanupFailureTest::failToClose);
                } catch (InterruptedException | DeadlineExceededException _) {
                    throw new InterruptedIOException();
                }
            }));

            assertThat(reported(thrown)).containsExactly("disk full");
        });
    }

    @Test
    void P2_a_cleanup_failure_in_a_stream_is_reported_when_a_cancelled_task_closes_the_stream() {
        Simulation.inManySchedules(_ -> {
            TaskFunction<Integer, Integer, Exception> firstOnly = i -> {
                if (i > 0) {
                    failToClose();
                }
                return i;
            };

            Throwable thrown = catchThrowable(() -> FOR_A_SECOND.run(() -> {
                try (Stream<Integer> results = FanOut.unlimited().stream(List.of(0, 1), firstOnly)) {
                    assertThat(results.iterator().next()).isZero();
                    untilCancelled();
                }
            }));

            assertThat(reported(thrown)).containsExactly("disk full");
        });
    }

    static Stream<Throwable> failuresOfIterator() {
        return Stream.of(new AssertionError("cursor is corrupt"), new IllegalStateException("cursor is corrupt"));
    }

    @ParameterizedTest
    @MethodSource("failuresOfIterator")
    void P2_an_iterator_failure_after_cancellation_is_reported(Throwable failure) {
        var inside = new CountDownLatch(1);
        Stream<Integer> rows = Stream.iterate(0, _ -> {
            inside.countDown();
            try {
                untilCancelled();
            } catch (InterruptedException _) {
                throw Exceptions.<RuntimeException>sneakyThrow(failure);
            }
            return 1;
        });

        Throwable thrown = catchThrowable(() -> FanOut.unlimited().forEach(rows, _ -> {
            inside.await();
            throw new IOException("first failure");
        }));

        assertThat(thrown).hasMessage("first failure");
        assertThat(thrown.getSuppressed()).contains(failure);
    }
}
