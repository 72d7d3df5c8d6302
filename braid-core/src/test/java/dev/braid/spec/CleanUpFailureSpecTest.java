package dev.braid.spec;

import static dev.braid.support.Blocking.untilCancelled;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import dev.braid.support.ManualHost;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A failure in a cancelled task's cleanup is not lost: it is attached to the call's exception, or logged (P2). */
class CleanUpFailureSpecTest {

    private static final String LOGGED = "a cancelled task threw an error";

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    private final AssertionError rollback = new AssertionError("rollback failed");

    /** Blocks until cancelled, and then throws {@code cleanUp} from a {@code finally} block. That exception masks the interrupt. */
    private static void waitAndFail(CountDownLatch waiting, Throwable cleanUp) throws Exception {
        waiting.countDown();
        try {
            untilCancelled();
        } finally {
            cleanUp(cleanUp);
        }
    }

    private static void cleanUp(Throwable thrown) throws Exception {
        if (thrown instanceof Error error) {
            throw error;
        }
        throw (Exception) thrown;
    }

    static Stream<Arguments> failures() {
        return Combination.failFast()
                .filter(combination -> combination.concurrency(2) == 2)
                .flatMap(combination -> Stream.of(new AssertionError("rollback failed"), new IOException("cannot delete the copy"))
                        .map(thrown -> Arguments.of(combination, thrown)));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void P2_a_cleanup_failure_is_added_to_the_first_failure_as_a_suppressed_exception(Combination combination, Throwable cleanUp) {
        var waiting = new CountDownLatch(1);

        Throwable thrown = catchThrowable(() -> combination.run(2, task -> {
            if (task == 1) {
                waitAndFail(waiting, cleanUp);
            }
            waiting.await();
            throw new IOException("disk full");
        }));

        assertThat(combination.unwrapped(thrown)).hasMessage("disk full").hasSuppressedException(cleanUp);
        assertThat(log.messages()).isEmpty();
    }

    static Stream<Exception> reportsOfTheCancel() {
        return Stream.of(
                new InterruptedException(),
                new IllegalStateException(new InterruptedException()),
                new IOException("Closed by interrupt"),
                new IOException("canceling statement due to user request"),
                new CancellationException());
    }

    @ParameterizedTest
    @MethodSource("reportsOfTheCancel")
    void P2_an_exception_that_only_signals_the_cancellation_is_omitted(Exception report) {
        Throwable thrown = failWith(report);

        assertThat(thrown).hasMessage("disk full");
        assertThat(thrown.getSuppressed()).doesNotContain(report);
    }

    private Throwable failWith(Throwable... cleanUps) {
        var waiting = new CountDownLatch(cleanUps.length);
        return catchThrowable(() -> FanOut.unlimited().forEach(IntStream.rangeClosed(0, cleanUps.length).boxed().toList(), task -> {
            if (task < cleanUps.length) {
                waitAndFail(waiting, cleanUps[task]);
            }
            waiting.await();
            throw new IOException("disk full");
        }));
    }

    @Test
    void P2_errors_take_priority_over_exceptions_in_the_suppressed_list_and_excess_errors_are_logged() {
        Throwable[] cleanUps = IntStream.range(0, 40)
                .mapToObj(i -> i % 2 == 0 ? new IOException("copy " + i) : new AssertionError("rollback " + i))
                .toArray(Throwable[]::new);

        Throwable thrown = failWith(cleanUps);

        List<Throwable> suppressed = Arrays.asList(thrown.getSuppressed());
        long errors = suppressed.stream().filter(Error.class::isInstance).count();
        assertThat(suppressed).hasSize(16).noneMatch(IOException.class::isInstance);
        assertThat(log.messages()).hasSize(20 - (int) errors).allMatch(message -> message.contains(LOGGED));
    }

    @Test
    void P2_a_cleanup_error_in_a_nested_run_is_attached_to_the_exception_of_that_run_and_reaches_the_caller() {
        var waiting = new CountDownLatch(1);

        Throwable thrown = catchThrowable(() -> FanOut.unlimited().forEach(List.of(1, 2), task -> {
            if (task == 1) {
                FanOut.unlimited().run(() -> waitAndFail(waiting, rollback));
            }
            waiting.await();
            throw new IOException("disk full");
        }));

        assertThat(thrown).hasMessage("disk full");
        assertThat(thrown.getSuppressed()).anyMatch(suppressed -> Arrays.asList(suppressed.getSuppressed()).contains(rollback));
    }

    static Stream<FanOut> policiesWithNestedRuns() {
        return Stream.of(FanOut.unlimited(), FanOut.unlimited().withHedge(ofHours(1)), FanOut.unlimited().withTaskTimeout(ofHours(1)));
    }

    @ParameterizedTest
    @MethodSource("policiesWithNestedRuns")
    void P2_a_cleanup_exception_reaches_the_outermost_call(FanOut policy) {
        var waiting = new CountDownLatch(1);
        var cleanUp = new IOException("cannot delete the copy");

        Throwable thrown = catchThrowable(() -> policy.forEach(List.of(1, 2), task -> {
            if (task == 1) {
                policy.run(() -> waitAndFail(waiting, cleanUp));
            }
            waiting.await();
            throw new IOException("disk full");
        }));

        assertThat(thrown).hasMessage("disk full").hasSuppressedException(cleanUp);
    }

    @Test
    void P2_the_error_that_cancelled_the_run_is_not_also_reported_as_a_cleanup_error() {
        var waiting = new CountDownLatch(1);
        Throwable thrown = catchThrowable(() -> FanOut.unlimited().withoutInterrupts().forEach(List.of(1, 2), task -> {
            if (task == 1) {
                waiting.countDown();
                while (true) {
                    Context.current().throwIfCancelled(); // throws an exception whose cause is the other task's error
                }
            }
            waiting.await();
            throw rollback;
        }));

        assertThat(thrown).isSameAs(rollback);
        assertThat(thrown.getSuppressed()).hasSize(1); // the suppressed exception that records the call site
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void P2_a_cleanup_error_is_also_reported_after_a_deadline_a_cancellation_or_an_interrupt() {
        var host = new ManualHost();
        FanOut timed = FanOut.unlimited().withTimeout(ofSeconds(1));
        Throwable atDeadline = catchThrowable(() -> host.call(() -> timed.<Integer, Exception>call(() -> {
            host.advance(ofSeconds(1));
            return failingAfter(new CountDownLatch(1)).call();
        })));
        CancellableContext context = Context.current().withCancel();
        Throwable atCancel = catchThrowable(() -> context.run(() -> FanOut.unlimited().run(() -> {
            context.cancel();
            waitAndFail(new CountDownLatch(1), rollback);
        })));
        Thread caller = Thread.currentThread();
        Throwable atInterrupt = catchThrowable(() -> FanOut.unlimited().run(() -> {
            caller.interrupt();
            waitAndFail(new CountDownLatch(1), rollback);
        }));

        assertThat(atDeadline).isInstanceOf(DeadlineExceededException.class).satisfies(thrown ->
                assertThat(thrown.getSuppressed()).singleElement().isInstanceOf(AssertionError.class));
        assertThat(atCancel).hasSuppressedException(rollback);
        assertThat(atInterrupt).isInstanceOf(InterruptedException.class).hasSuppressedException(rollback);
    }

    record Call(String name, TaskRunnable<Exception> block) {

        @Override
        public String toString() {
            return name;
        }
    }

    /** Returns calls that cancel a task but complete normally. */
    private static Stream<Call> callsWithResult() {
        return Stream.of(
                new Call("race", () -> {
                    var waiting = new CountDownLatch(1);
                    FanOut.unlimited().race(failingAfter(waiting), returningAfter(waiting));
                }),
                new Call("hedge", () -> {
                    var waiting = new CountDownLatch(1);
                    var attempts = new AtomicInteger();
                    FanOut.unlimited().withHedge(ofNanos(1)).call(
                            () -> (attempts.getAndIncrement() == 0 ? returningAfter(waiting) : failingAfter(waiting)).call());
                }),
                new Call("retry after a timeout", () -> {
                    var attempts = new AtomicInteger();
                    FanOut.unlimited().withTaskTimeout(ofMillis(10)).withRetry(Retry.times(1).onTimeout()).call(
                            () -> attempts.getAndIncrement() == 0 ? failingAfter(new CountDownLatch(1)).call() : 1);
                }),
                new Call("outcomes", () -> {
                    var host = new ManualHost();
                    FanOut policy = FanOut.unlimited().withTimeout(ofSeconds(1)).withPartialOnDeadline();
                    List<Outcome<Integer>> outcomes = host.call(() -> policy.outcomes(List.of(1), _ -> {
                        host.advance(ofSeconds(1));
                        return failingAfter(new CountDownLatch(1)).call();
                    }));
                    assertThat(((Outcome.Cancelled<Integer>) outcomes.getFirst()).thrown()).containsInstanceOf(AssertionError.class);
                }),
                new Call("stream", () -> {
                    var waiting = new CountDownLatch(1);
                    try (Stream<Integer> results = FanOut.unlimited().stream(
                            List.of(1, 2), task -> (task == 1 ? failingAfter(waiting) : returningAfter(waiting)).call())) {
                        assertThat(results.findFirst()).isPresent();
                    }
                }),
                new Call("scope", () -> FanOut.unlimited().scopeRun((Scope<Exception> scope) -> {
                    var waiting = new CountDownLatch(1);
                    scope.fork(failingAfter(waiting));
                    waiting.await();
                    scope.cancel(new IOException("not needed"));
                })),
                new Call("executor", () -> cancelFutureOf(FanOut.unlimited())),
                new Call("executor with a run for each task", () -> cancelFutureOf(FanOut.unlimited().withTaskTimeout(ofHours(1)))),
                new Call("pipeline", () -> {
                    var waiting = new CountDownLatch(1);
                    Pipeline.of(1, 2)
                            .parallel(FanOut.unlimited(), task -> (task == 2 ? failingAfter(waiting) : returningAfter(waiting)).call())
                            .take(1)
                            .toList();
                }));
    }

    private static void cancelFutureOf(FanOut policy) throws InterruptedException {
        var waiting = new CountDownLatch(1);
        try (ExecutorService executor = policy.executor()) {
            Future<Integer> future = executor.submit(failingAfter(waiting)::call);
            waiting.await();
            future.cancel(true);
        }
    }

    private static TaskCallable<Integer, Exception> failingAfter(CountDownLatch waiting) {
        return () -> {
            waitAndFail(waiting, new AssertionError("rollback failed"));
            return 0;
        };
    }

    private static TaskCallable<Integer, Exception> returningAfter(CountDownLatch waiting) {
        return () -> {
            waiting.await();
            return 1;
        };
    }

    @ParameterizedTest
    @MethodSource("callsWithResult")
    void P2_a_cleanup_error_is_logged_if_the_call_completes_normally(Call call) throws Exception {
        call.block.run();

        assertThat(log.messages()).singleElement().asString().contains(LOGGED);
    }
}
