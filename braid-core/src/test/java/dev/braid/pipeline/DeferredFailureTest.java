package dev.braid.pipeline;

import static dev.braid.pipeline.PipelineProbe.upTo;
import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Simulation;
import dev.braid.test.internal.Seeds;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** If a pipeline may stop early, an ordered stage reports a failure only when its reader reaches that element, as a loop does. */
class DeferredFailureTest {

    private static final FanOut EIGHT = FanOut.limit(8);
    private static final int LAST_PAGE = 2;

    /** The pages take a second each, whereas the 404s beyond the last one arrive at once. */
    private static int fetch(int page) throws IOException, InterruptedException {
        if (page > LAST_PAGE) {
            throw new IOException("404 for page " + page);
        }
        sleep(1);
        return page;
    }

    private static Pipeline<Integer> pages(FanOut policy) {
        return upTo(20).parallel(policy, DeferredFailureTest::fetch);
    }

    /** A reader that stops at the last page, and returns how many pages it has read. */
    interface Reader {
        long read(Pipeline<Integer> pages) throws Exception;
    }

    static Stream<Named<Reader>> readers() {
        Gatherer<Integer, ?, Integer> untilLast = Gatherer.of((_, page, out) -> out.push(page) && page < LAST_PAGE);
        return Stream.of(
                named("take", in -> in.take(3).count()),
                named("takeWhile", in -> in.takeWhile(page -> page < LAST_PAGE).count() + 1),
                named("a named take", in -> in.named("fetch").take(3).named("three").count()),
                named("zip, on the left", in -> in.zip(upTo(2), (page, _) -> page).count() + 1),
                named("zip, on the right", in -> upTo(3).zip(in, (_, page) -> page).count()),
                named("a gatherer", in -> in.gather(untilLast).count()),
                named("first", in -> in.drop(LAST_PAGE).first().orElseThrow() + 1),
                named("any", in -> in.any(page -> page == LAST_PAGE) ? 3 : 0),
                named("all", in -> in.all(page -> page < LAST_PAGE) ? 0 : 3),
                named("stream", DeferredFailureTest::readStream),
                named("forEachOnCaller", in -> {
                    var count = new AtomicLong();
                    in.take(3).forEachOnCaller(_ -> count.incrementAndGet());
                    return count.get();
                }),
                named("a later parallel stage", in -> in.parallel(EIGHT, page -> page).take(3).count()),
                named("outside flatMap", in -> Pipeline.of(1).flatMap(_ -> in).take(3).count()),
                named("inside flatMap", in -> Pipeline.of(1).flatMap(_ -> in.take(3)).count()),
                named("every branch", in -> in.<Integer>broadcast(one -> one.take(2), other -> other.take(1)).count()),
                named("a balanced branch", in -> in.balance(1, branch -> branch.take(3)).count()));
    }

    private static long readStream(Pipeline<Integer> pages) {
        try (Stream<Integer> stream = pages.stream()) {
            return stream.limit(3).toList().size();
        }
    }

    @ParameterizedTest
    @MethodSource("readers")
    void a_failure_beyond_the_last_element_that_is_read_does_not_fail_the_run(Reader reader) {
        inManySchedules(_ -> assertThat(reader.read(pages(EIGHT))).isEqualTo(3));
    }

    static Stream<Named<FanOut>> policies() {
        return Stream.of(
                named("a limit", EIGHT),
                named("no limit", FanOut.unlimited()),
                named("computing", EIGHT.forComputing()),
                named("retries", EIGHT.withRetry(Retry.times(2))),
                named("a task timeout", EIGHT.withTaskTimeout(ofSeconds(9))),
                named("a hedge", EIGHT.withHedge(Duration.ofMillis(500))),
                named("no interrupts", EIGHT.withoutInterrupts()),
                named("permits", EIGHT.withPermits(Permits.of(5))),
                named("deferred earlier elements", EIGHT.withLimitPer((Integer page) -> page > LAST_PAGE ? page : 0, 1)));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void a_reader_that_reaches_the_failure_gets_all_earlier_results_and_then_the_first_failure_in_input_order(FanOut policy) {
        inManySchedules(_ -> {
            List<Integer> read = new ArrayList<>();

            assertThatThrownBy(() -> pages(policy).take(9).forEach(read::add)).hasRootCauseMessage("404 for page 3");

            assertThat(read).containsExactly(0, 1, 2);
        });
    }

    static Stream<Named<Function<Pipeline<Integer>, Pipeline<?>>>> readingEverything() {
        return Stream.of(
                named("no other stage", in -> in),
                named("collecting before take", in -> in.collecting(Collectors.counting()).take(1)),
                named("a greedy gatherer", in -> in.gather(Gatherers.windowFixed(2))),
                named("take in another input", in -> upTo(9).take(1).concat(in)),
                named("take in an inner pipeline", in -> in.flatMap(page -> Pipeline.of(page).take(1))),
                named("a resource per branch", in -> in.balance(2, branch -> Pipeline.using(StringWriter::new, _ -> branch))),
                named("take in one of two branches", in -> in.<Integer>broadcast(one -> one.take(1), all -> all)));
    }

    @ParameterizedTest
    @MethodSource("readingEverything")
    void a_pipeline_that_cannot_stop_early_fails_at_once(Function<Pipeline<Integer>, Pipeline<?>> stages) {
        inFewSchedules(simulation -> {
            Pipeline<Integer> pages = upTo(99).take(20).parallel(EIGHT, DeferredFailureTest::fetch);

            assertThatThrownBy(stages.apply(pages)::count).hasCauseInstanceOf(IOException.class);

            assertThat(simulation.seconds()).isZero();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void P3_a_failure_cancels_the_later_tasks_at_once_and_starts_no_more(boolean interrupts) {
        inManySchedules(simulation -> {
            FanOut policy = interrupts ? FanOut.limit(3) : FanOut.limit(3).withoutInterrupts();

            assertThatThrownBy(upTo(99).parallel(policy.withWindow(99), task -> {
                simulation.note("start " + task);
                var _ = Context.current().onCancel(_ -> simulation.note("cancel " + task));
                sleep(task == 1 ? 1 : 9);
                return 1 / (task - 1);
            }).take(50)::count).isInstanceOf(ArithmeticException.class).satisfies(thrown -> assertThat(thrown.getSuppressed())
                    .noneMatch(Exception.class::isInstance));

            assertThat(simulation.notes())
                    .containsExactly("start 0 at 0", "start 1 at 0", "start 2 at 0", "cancel 1 at 1", "cancel 2 at 1");
            assertThat(simulation.seconds()).isEqualTo(9);
        });
    }

    @Test
    void the_input_is_cancelled_only_after_the_earlier_tasks_have_finished_with_its_resource() {
        inManySchedules(simulation -> {
            Pipeline<Integer> quiet = Pipeline.using(
                    () -> Context.current().onCancel(_ -> simulation.note("disconnect")),
                    _ -> upTo(5).peek(page -> sleep(page == 4 ? 99 : 0)));

            assertThat(quiet.parallel(EIGHT, DeferredFailureTest::fetch).peek(_ -> sleep(9)).take(3).toList()).containsExactly(0, 1, 2);

            assertThat(simulation.notes()).containsExactly("disconnect at 1");
        });
    }

    @Test
    void P4_a_failure_that_is_due_aborts_a_read_on_the_thread_of_forEachOnCaller() {
        inManySchedules(simulation -> {
            Pipeline<Integer> quiet = Pipeline.from(List.of(0, 3, 4).iterator()).peek(page -> sleep(page == 4 ? 99 : 0));
            List<Integer> read = new ArrayList<>();

            assertThatThrownBy(() -> quiet.parallel(EIGHT, DeferredFailureTest::fetch).take(9).forEachOnCaller(read::add))
                    .hasRootCauseMessage("404 for page 3");

            assertThat(read).containsExactly(0);
            assertThat(simulation.seconds()).isEqualTo(1);
        });
    }

    @Test
    void a_failure_that_is_never_reached_does_not_abort_the_other_inputs_of_forEachOnCaller() {
        inManySchedules(_ -> {
            Supplier<Pipeline<Integer>> site =
                    () -> Pipeline.from(IntStream.range(0, 9).boxed()).parallel(EIGHT, DeferredFailureTest::fetch).take(3);
            List<Integer> read = new ArrayList<>();

            site.get().concat(site.get()).forEachOnCaller(read::add);

            assertThat(read).containsExactly(0, 1, 2, 0, 1, 2);
        });
    }

    @Test
    void P3_later_elements_that_were_waiting_for_permits_or_their_key_are_unstarted() {
        inManySchedules(_ -> {
            for (FanOut policy : List.of(EIGHT.withLimitPer((Integer n) -> n == 0, 1), EIGHT.withPermits(Permits.of(2)))) {
                List<Integer> started = new ArrayList<>();
                List<Integer> unstarted = new ArrayList<>();
                Pipeline<Integer> queue = Pipeline.of(0, 1).concat(Pipeline.of(2, 3).throttle(1, Duration.ofMillis(1)).peek(_ -> sleep(1)));

                assertThatThrownBy(queue.parallel(policy.handlingUnstarted(Integer.class, unstarted::add), n -> {
                    started.add(n);
                    sleep(n == 0 ? 9 : 5);
                    return 1 / (n - 1);
                }).take(9)::count).isInstanceOf(ArithmeticException.class);

                assertThat(started).containsExactlyInAnyOrder(0, 1);
                assertThat(unstarted).containsExactly(2, 3);
            }
        });
    }

    @Test
    void a_task_that_times_out_does_not_make_the_later_tasks_retry() {
        inManySchedules(simulation -> {
            FanOut timed = EIGHT.withTaskTimeout(ofSeconds(5)).withRetry(Retry.times(1).onTimeout());

            assertThatThrownBy(Pipeline.of(0, 9).peek(Simulation::sleep).parallel(timed, n -> {
                simulation.note("start " + n);
                sleep(99);
                return n;
            }).take(9)::count).isInstanceOf(TaskTimeoutException.class);

            assertThat(simulation.notes()).containsExactly("start 0 at 0", "start 0 at 5", "start 9 at 9");
        });
    }

    @Test
    void a_failure_that_is_tolerated_or_handled_stops_nothing() {
        inManySchedules(_ -> {
            TaskFunction<Integer, Integer, RuntimeException> failingAtOne = n -> n + 0 / (n - 1);

            assertThat(upTo(9).parallel(EIGHT.tolerating(1), failingAtOne).take(3).toList()).containsExactly(0, 2, 3);
            assertThat(upTo(9).parallel(EIGHT, failingAtOne).dropFailed(_ -> {}).take(3).toList()).containsExactly(0, 2, 3);
        });
    }

    @Test
    void failures_count_toward_the_tolerance_in_input_order() {
        inManySchedules(_ -> {
            // Page 1 fails last, when the 404s have already exceeded the tolerance.
            Pipeline<Integer> pages = upTo(20).parallel(EIGHT.tolerating(1), page -> fetch(page) + 0 / (page - 1));
            List<Integer> read = new ArrayList<>();

            assertThat(pages.take(2).toList()).containsExactly(0, 2);
            assertThatThrownBy(() -> pages.take(3).forEach(read::add)).hasRootCauseMessage("404 for page 3");
            assertThat(read).containsExactly(0, 2);
        });
    }

    @Test
    void an_exceeded_fraction_fails_the_run_only_if_the_reader_reaches_the_end() {
        inManySchedules(_ -> {
            Pipeline<Integer> pages = pages(FanOut.unlimited().toleratingFraction(0.1));

            assertThat(pages.take(3).toList()).containsExactly(0, 1, 2);
            assertThatThrownBy(pages.take(4)::toList).hasCauseInstanceOf(IOException.class);
        });
    }

    @Test
    void a_deadline_that_passes_before_the_failure_is_due_carries_that_failure() {
        inManySchedules(_ -> assertThatThrownBy(pages(EIGHT).take(9).under(EIGHT.withTimeout(Duration.ofMillis(500)))::count)
                .isInstanceOf(DeadlineExceededException.class)
                .hasStackTraceContaining("404 for page 3"));
    }

    @Test
    void P2_a_slow_reader_gets_the_failure_even_after_the_timeout_of_the_stage() {
        inManySchedules(_ -> assertThatThrownBy(pages(EIGHT.withTimeout(ofSeconds(5))).peek(_ -> sleep(9)).take(9)::count)
                .hasRootCauseMessage("404 for page 3"));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void on_real_threads_the_reader_gets_exactly_what_a_loop_gets(FanOut policy) {
        var random = new Random(Seeds.derive("deferred failures"));
        for (int run = 0; run < 20; run++) {
            int firstBad = random.nextInt(200);
            int wanted = 1 + random.nextInt(200);
            List<Integer> read = new ArrayList<>();

            Throwable thrown = catchThrowable(() -> upTo(999).parallel(policy, n -> Objects.checkIndex(n, firstBad))
                    .take(wanted)
                    .forEach(read::add));

            assertThat(read).isEqualTo(IntStream.range(0, Math.min(firstBad, wanted)).boxed().toList());
            assertThat(thrown == null ? "none" : thrown.getMessage()).startsWith(wanted > firstBad ? "Index " + firstBad + " " : "none");
        }
    }
}
