package dev.braid.pipeline;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Retry;
import dev.braid.RunInfo;
import dev.braid.TaskConsumer;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code forEachOnCaller}, the sink that runs on the calling thread. */
class ForEachOnCallerTest {

    private static final Pipeline<Integer> NUMBERS = Pipeline.range(0, 1_000).map(Long::intValue);
    private static final FanOut FIVE_SECONDS = FanOut.unlimited().withTimeout(ofSeconds(5));

    @ParameterizedTest
    @EnumSource
    void the_consumer_receives_all_elements_on_the_thread_that_holds_the_callers_lock(Boundary boundary) throws Exception {
        var lock = new Object();
        List<Integer> received = new ArrayList<>();

        synchronized (lock) {
            boundary.applyTo(NUMBERS.take(5)).forEachOnCaller(element -> received.add(Thread.holdsLock(lock) ? element : -1));
        }

        assertThat(boundary.isOrdered() ? received : received.stream().sorted().toList()).containsExactly(0, 1, 2, 3, 4);
    }

    @Test
    void a_resource_stays_open_until_the_last_element_is_consumed() throws Exception {
        var closed = new AtomicBoolean();
        List<Boolean> seen = new ArrayList<>();

        Pipeline.using(() -> closed, _ -> NUMBERS.take(3), flag -> flag.set(true)).forEachOnCaller(_ -> seen.add(closed.get()));

        assertThat(seen).containsExactly(false, false, false);
        assertThat(closed).isTrue();
    }

    @Test
    void P3_a_failure_identifies_its_element_and_stops_further_reads() {
        var taken = new AtomicInteger();
        var failure = new IOException("rejected");
        var messages = Pipeline.from(Stream.generate(taken::incrementAndGet).iterator()).under(p -> p.withTaskNames(id -> "message " + id));

        Throwable thrown = catchThrowable(() -> messages.forEachOnCaller(id -> {
            if (id == 3) {
                throw failure;
            }
        }));

        assertThat(thrown).isInstanceOf(FanOutException.class).hasStackTraceContaining("forEachOnCaller: element 2 (message 3) failed");
        assertThat(thrown.getCause()).isSameAs(failure);
        assertThat(taken).hasValue(3);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void FanOut_running_reports_the_calling_thread_as_the_task_thread() throws Exception {
        List<RunInfo> runs = new ArrayList<>();

        Pipeline.of(1).under(p -> p.withName("on caller")).forEachOnCaller(_ -> runs.addAll(FanOut.running()));

        assertThat(runs.stream().filter(run -> run.name().equals("on caller")).flatMap(run -> run.tasks().stream()))
                .singleElement()
                .satisfies(task -> assertThat(task.thread()).isSameAs(Thread.currentThread()));
    }

    // Cancellation

    static Stream<Named<TaskConsumer<Integer, Exception>>> blockingConsumers() {
        return Stream.of(
                named("throws the interrupt", _ -> block()),
                named("uses runUnchecked", _ -> Context.runUnchecked(ForEachOnCallerTest::block)),
                named("restores the status and returns", _ -> blockAndRestore()),
                named("restores the status and rethrows", _ -> {
                    throw blockAndRestore();
                }));
    }

    @ParameterizedTest
    @MethodSource("blockingConsumers")
    void P5_the_deadline_interrupts_the_caller_and_leaves_its_interrupt_status_clear(TaskConsumer<Integer, Exception> consumer) {
        inManySchedules(simulation -> {
            assertThatThrownBy(() -> NUMBERS.buffer(4).under(FIVE_SECONDS).forEachOnCaller(consumer))
                    .isInstanceOf(DeadlineExceededException.class)
                    .hasNoSuppressedExceptions();

            assertThat(simulation.seconds()).isEqualTo(5);
            assertThat(Thread.interrupted()).isFalse();
        });
    }

    @ParameterizedTest
    @EnumSource
    void P3_a_consumer_that_ignores_interrupts_gets_no_element_after_the_deadline(Boundary boundary) {
        inFewSchedules(simulation -> {
            Pipeline<Integer> pipeline = boundary.applyTo(NUMBERS).under(FIVE_SECONDS);

            assertThatThrownBy(() -> pipeline.forEachOnCaller(_ -> simulation.sleepUninterruptibly(2)))
                    .isInstanceOf(DeadlineExceededException.class);

            assertThat(simulation.seconds()).isEqualTo(6);
        });
    }

    @Test
    void the_deadline_message_shows_where_the_caller_is_blocked_unless_the_caller_is_waiting_for_a_stage() {
        inFewSchedules(_ -> {
            assertThatThrownBy(() -> NUMBERS.under(FIVE_SECONDS).forEachOnCaller(_ -> block()))
                    .hasMessageContaining("a sequential stage was in java.util.concurrent.CountDownLatch.await");
            assertThatThrownBy(() -> NUMBERS.parallel(FanOut.limit(1), _ -> block()).under(FIVE_SECONDS).forEachOnCaller(_ -> {}))
                    .hasMessageContaining("stage parallel")
                    .hasMessageNotContaining("a sequential stage");
        });
    }

    @Test
    void without_interrupts_the_consumer_finishes_processing_the_current_element() {
        inManySchedules(simulation -> {
            assertThatThrownBy(() -> NUMBERS.under(FIVE_SECONDS.withoutInterrupts()).forEachOnCaller(_ -> {
                simulation.sleepUninterruptibly(4);
                simulation.note(simulation.cleanUp());
                simulation.note(simulation.cleanUp());
            })).isInstanceOf(DeadlineExceededException.class);

            assertThat(simulation.notes()).containsExactly("true at 5", "true at 6");
        });
    }

    @Test
    void a_shield_in_the_consumer_defers_the_interrupt() {
        inManySchedules(simulation -> {
            assertThatThrownBy(() -> NUMBERS.under(FIVE_SECONDS).forEachOnCaller(_ -> Context.shielded().run(() -> {
                sleep(7);
                simulation.note(simulation.cleanUp());
            }))).isInstanceOf(DeadlineExceededException.class);

            assertThat(simulation.notes()).containsExactly("true at 8");
            assertThat(Thread.interrupted()).isFalse();
        });
    }

    @Test
    void nothing_is_read_in_a_cancelled_context_or_on_an_interrupted_thread() {
        var taken = new AtomicInteger();
        Pipeline<Integer> pipeline = NUMBERS.peek(_ -> taken.incrementAndGet());
        var context = Context.current().withCancel();

        assertThatThrownBy(() -> context.run(() -> {
            context.cancel(new IOException("client left"));
            pipeline.forEachOnCaller(_ -> {});
        })).isInstanceOf(CancelledException.class).hasRootCauseMessage("client left");
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> pipeline.forEachOnCaller(_ -> {})).isInstanceOf(InterruptedException.class);

        assertThat(taken).hasValue(0);
    }

    // Interrupts of the calling thread that Braid did not cause

    static Stream<Named<UnaryOperator<Pipeline<Integer>>>> failureHandlers() {
        return Stream.of(
                named("dropFailed", in -> in.dropFailed((_, _) -> {})),
                named("recover", in -> in.recover(_ -> -1)),
                named("outcomes", in -> in.outcomes().map(_ -> -1)),
                named("mapError", in -> in.mapError(IllegalStateException::new)),
                named("batch", in -> Pipeline.of(-1).concat(in).batch(10).map(List::size)),
                named("flatMap", in -> Pipeline.of(1, 2).flatMap(_ -> in).recover(_ -> -1)));
    }

    @ParameterizedTest
    @MethodSource("failureHandlers")
    void no_stage_treats_an_interrupt_of_the_caller_as_a_failure(UnaryOperator<Pipeline<Integer>> handler) {
        List<Pipeline<Integer>> inputs = List.of(
                NUMBERS.map(_ -> block()),
                NUMBERS.map(_ -> block()).buffer(4),
                NUMBERS.parallel(FanOut.limit(2), _ -> block()));
        inputs.forEach(input -> inFewSchedules(simulation -> {
            interruptCallerAt(simulation, 3);

            assertThatThrownBy(() -> handler.apply(input).forEachOnCaller(simulation::note)).isInstanceOf(InterruptedException.class);

            assertThat(simulation.notes()).isEmpty();
            assertThat(Thread.interrupted()).isFalse();
        }));
    }

    @ParameterizedTest
    @MethodSource("failureHandlers")
    void an_interrupt_inside_callUnchecked_is_thrown_as_a_CancelledException(UnaryOperator<Pipeline<Integer>> handler) {
        inFewSchedules(simulation -> {
            Pipeline<Integer> pipeline = handler.apply(NUMBERS.buffer(4).map(_ -> Context.callUnchecked(ForEachOnCallerTest::block)));
            interruptCallerAt(simulation, 3);

            assertThatThrownBy(() -> pipeline.forEachOnCaller(simulation::note)).isInstanceOf(CancelledException.class);

            assertThat(simulation.notes()).isEmpty();
            assertThat(Thread.interrupted()).isTrue();
        });
    }

    @Test
    void dropFailed_does_not_swallow_an_interrupt_that_arrives_while_a_failed_source_is_closing() {
        inFewSchedules(simulation -> {
            Pipeline<Integer> failing = Pipeline.unfold(0, _ -> {
                throw new IOException("unreadable");
            });
            Pipeline<Integer> files = Pipeline.of(1).flatMap(_ -> Pipeline.using(() -> "file", _ -> failing, _ -> block()));
            interruptCallerAt(simulation, 3);

            assertThatThrownBy(() -> files.dropFailed((_, _) -> {}).forEachOnCaller(_ -> {})).isInstanceOf(InterruptedException.class);
        });
    }

    @ParameterizedTest
    @EnumSource
    void an_interrupt_stops_a_caller_that_is_busy_filtering_out_every_element(Boundary boundary) {
        inFewSchedules(simulation -> {
            Pipeline<Integer> pipeline = boundary.applyTo(NUMBERS).peek(_ -> Context.shielded().run(() -> sleep(2))).filter(_ -> false);
            interruptCallerAt(simulation, 3);

            assertThatThrownBy(() -> pipeline.forEachOnCaller(_ -> {})).isInstanceOf(InterruptedException.class);

            assertThat(simulation.seconds()).isEqualTo(4);
        });
    }

    @Test
    void an_interrupt_during_the_cleanup_after_a_deadline_is_not_lost() {
        inManySchedules(simulation -> {
            Pipeline<Integer> pipeline = Pipeline.using(() -> "file", _ -> NUMBERS, _ -> sleep(2)).under(FIVE_SECONDS);
            interruptCallerAt(simulation, 6);

            assertThatThrownBy(() -> pipeline.forEachOnCaller(_ -> block())).isInstanceOf(InterruptedException.class);

            assertThat(simulation.seconds()).isEqualTo(7);
        });
    }

    @Test
    void P2_a_failure_to_close_is_suppressed_in_the_interrupt_or_deadline_exception() {
        for (int second : new int[] {3, 9}) {
            inFewSchedules(simulation -> {
                var failure = new IOException("cannot close");
                Pipeline<Integer> pipeline = Pipeline.using(() -> "file", _ -> NUMBERS, _ -> {
                    throw failure;
                });
                interruptCallerAt(simulation, second);

                Throwable thrown = catchThrowable(() -> pipeline.under(FIVE_SECONDS).forEachOnCaller(_ -> block()));

                assertThat(thrown).isInstanceOf(second < 5 ? InterruptedException.class : DeadlineExceededException.class);
                assertThat(thrown.getSuppressed()).containsExactly(failure);
                simulation.sleepUninterruptibly(10);
            });
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BUFFER", "MERGE"})
    void an_InterruptedException_in_the_task_that_fills_a_buffer_is_a_failure(Boundary boundary) {
        Pipeline<Integer> failing = NUMBERS.peek(_ -> {
            throw new InterruptedException("of another thread");
        });

        assertThatThrownBy(() -> boundary.applyTo(failing).forEachOnCaller(_ -> {}))
                .isInstanceOf(FanOutException.class)
                .hasRootCauseMessage("of another thread");
    }

    // Inside a task

    @ParameterizedTest
    @EnumSource
    void a_task_can_continue_after_its_nested_pipeline_has_timed_out(Boundary boundary) {
        for (FanOut policy : List.of(FIVE_SECONDS, FIVE_SECONDS.withoutInterrupts())) {
            inFewSchedules(simulation -> {
                FanOut.limit(1).forEach(List.of(boundary.applyTo(NUMBERS.throttle(1, ofSeconds(60)))), pipeline -> {
                    assertThatThrownBy(() -> pipeline.under(policy).forEachOnCaller(_ -> {})).isInstanceOf(DeadlineExceededException.class);
                    simulation.note(simulation.cleanUp());
                });

                assertThat(simulation.notes()).containsExactly("true at 6");
            });
        }
    }

    @ParameterizedTest
    @MethodSource("blockingConsumers")
    void a_task_timeout_stops_the_pipeline_and_the_retry_is_not_interrupted(TaskConsumer<Integer, Exception> consumer) {
        inManySchedules(simulation -> {
            var attempts = new AtomicInteger();

            FanOut.limit(1).withTaskTimeout(ofSeconds(3)).withRetry(Retry.times(1)).forEach(List.of(Pipeline.of(1).buffer(1)), pipeline ->
                    pipeline.forEachOnCaller(attempts.incrementAndGet() == 1 ? consumer : _ -> simulation.note(simulation.cleanUp())));

            assertThat(simulation.notes()).containsExactly("true at 4");
        });
    }

    @Test
    void P4_without_interrupts_the_deadline_wakes_a_task_that_is_waiting_for_a_silent_publisher() {
        inManySchedules(simulation -> {
            Flow.Publisher<Integer> quiet = _ -> {};
            Pipeline<Integer> pipeline = Pipeline.from(quiet).under(FIVE_SECONDS.withoutInterrupts());

            assertThatThrownBy(() -> FanOut.limit(1).run(() -> pipeline.forEachOnCaller(_ -> {})))
                    .isInstanceOf(DeadlineExceededException.class);

            assertThat(simulation.seconds()).isEqualTo(5);
        });
    }

    @Test
    void each_nested_call_throws_the_exception_for_its_own_deadline() {
        inManySchedules(simulation -> {
            Pipeline<Integer> inner = NUMBERS.under(p -> p.withName("inner").withTimeout(ofSeconds(2)));

            assertThatThrownBy(() -> NUMBERS.peek(_ -> inner.forEachOnCaller(_ -> block()))
                            .dropFailed((_, _) -> simulation.note("dropped"))
                            .under(FIVE_SECONDS.withName("outer"))
                            .forEachOnCaller(_ -> {}))
                    .isInstanceOf(DeadlineExceededException.class)
                    .hasMessageStartingWith("outer");

            assertThat(simulation.notes()).containsExactly("dropped at 2", "dropped at 4");
            assertThat(Thread.interrupted()).isFalse();
        });
    }

    /** Blocks until interrupted. Unlike Braid's blocking methods, this method does not respond to cancellation of the context. */
    private static Integer block() throws InterruptedException {
        new CountDownLatch(1).await();
        return 0;
    }

    private static InterruptedException blockAndRestore() {
        var interrupt = (InterruptedException) catchThrowable(ForEachOnCallerTest::block);
        Thread.currentThread().interrupt();
        return interrupt;
    }

    private static void interruptCallerAt(Simulation simulation, int second) {
        Thread caller = Thread.currentThread();
        simulation.runConcurrently(() -> {
            sleep(second);
            caller.interrupt();
        });
    }
}
