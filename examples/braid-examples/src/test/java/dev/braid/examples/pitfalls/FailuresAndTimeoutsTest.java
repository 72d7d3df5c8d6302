package dev.braid.examples.pitfalls;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.TaskTimeoutException;
import dev.braid.examples.Scenario;
import dev.braid.examples.Scenario.Ending;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the manual's advice on work that continues after a timeout, and on failures that are easy to miss. */
class FailuresAndTimeoutsTest {

    @Test
    @InVirtualTime
    void a_failure_interrupts_accepted_sends_unless_interrupts_are_off() {
        assertThat(acknowledgedSends(FanOut.limit(2))).isEmpty();
        assertThat(acknowledgedSends(FanOut.limit(2).withoutInterrupts())).containsExactly("accepted");
    }

    private static List<String> acknowledgedSends(FanOut policy) {
        List<String> acknowledged = new CopyOnWriteArrayList<>();
        var acknowledgment = new CountDownLatch(1);
        VirtualTime.threads().newThread(() -> Context.runUnchecked(() -> {
            Context.sleep(ofSeconds(2));
            acknowledgment.countDown();
        })).start();

        assertThatThrownBy(() -> policy.forEach(List.of("accepted", "invalid"), message -> {
                    if (message.equals("invalid")) {
                        Context.sleep(ofSeconds(1));
                        throw new IOException("invalid address");
                    }
                    acknowledgment.await();
                    acknowledged.add(message);
                }))
                .hasMessage("invalid address");
        return acknowledged;
    }

    @Test
    @InVirtualTime
    void a_cancelled_outcome_shows_that_partial_outcomes_left_input_unread() throws InterruptedException {
        Iterator<Integer> rows = List.of(1, 2, 3, 4).iterator();

        List<Outcome<Integer>> outcomes = FanOut.limit(1).withTimeout(ofMillis(1_500)).withPartialOnDeadline().outcomes(rows, row -> {
            Context.shielded().run(() -> Context.sleep(ofSeconds(1)));
            return row;
        });

        assertThat(Outcomes.successes(outcomes)).containsExactly(1, 2);
        assertThat(outcomes).hasSize(3).last().isInstanceOf(Outcome.Cancelled.class);
        assertThat(rows).toIterable().containsExactly(3, 4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @InVirtualTime
    void a_task_stores_a_late_response_unless_it_checks_for_cancellation(boolean checks) {
        List<String> stored = new ArrayList<>();

        assertThatThrownBy(() -> FanOut.limit(1).withTaskTimeout(ofSeconds(1)).run(() -> {
                    try {
                        Context.sleep(ofSeconds(2));
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt(); // as a read that is cut short does
                    }
                    if (checks) {
                        Context.current().throwIfCancelled();
                    }
                    Context.shielded().run(() -> stored.add("half a response"));
                }))
                .isInstanceOf(TaskTimeoutException.class);

        assertThat(stored).hasSize(checks ? 0 : 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"buffer", "merge", "generate", "parallel"})
    @InVirtualTime
    void a_shielded_sink_drains_the_buffer_after_the_deadline_unless_it_checks_for_cancellation(String stage) {
        Pipeline<Long> ids = buffered(stage).under(p -> p.withTimeout(ofMillis(500)));
        var unchecked = new AtomicInteger();
        var checked = new AtomicInteger();

        assertThatThrownBy(() -> ids.forEach(_ -> Context.shielded().run(() -> storeSlowly(unchecked))))
                .isInstanceOf(DeadlineExceededException.class);
        assertThatThrownBy(() -> storeAll(ids, _ -> storeSlowly(checked))).isInstanceOf(DeadlineExceededException.class);

        assertThat(unchecked).hasValueBetween(100, 1 + 256);
        assertThat(checked).hasValue(1);
    }

    @ParameterizedTest
    @EnumSource
    void a_sink_that_checks_for_cancellation_stores_nothing_after_it(Ending ending) throws Exception {
        var scenario = new Scenario(ending);
        List<Long> stored = new ArrayList<>();

        scenario.run(() -> {
            Pipeline<Long> ids = Pipeline.of(1L, 2L).buffer(8).peek(id -> {
                if (id == 2) {
                    scenario.triggerAndAwaitInterrupt();
                }
            });
            storeAll(ids, stored::add);
        });

        assertThat(stored).isEqualTo(switch (ending) {
            case SUCCESS -> List.of(1L, 2L);
            case TASK_TIMEOUT -> List.of(1L, 1L, 2L);
            case FAILURE, DEADLINE, EARLY_STOP -> List.of(1L);
        });
    }

    @Test
    void a_task_that_swallows_the_interrupt_of_its_timeout_succeeds() throws Exception {
        var scenario = new Scenario(Ending.TASK_TIMEOUT);

        assertThat(scenario.call(scenario.policy(), () -> readSwallowingInterrupt(scenario))).containsExactly("partial");
    }

    @ParameterizedTest
    @EnumSource
    void a_task_that_checks_for_cancellation_never_returns_a_partial_result(Ending ending) throws Exception {
        var scenario = new Scenario(ending);

        List<String> results = scenario.call(scenario.policy(), () -> {
            String text = readSwallowingInterrupt(scenario);
            Context.current().throwIfCancelled();
            return text;
        });

        assertThat(results).isEqualTo(ending.isComplete() ? List.of("complete") : List.of());
    }

    @Test
    @InVirtualTime
    void a_failure_to_close_can_bypass_dropFailed() {
        List<Throwable> dropped = new ArrayList<>();
        Pipeline<String> headers = Pipeline.of("a", "b")
                .flatMap(file -> Pipeline.using(() -> failingToClose(file), _ -> Pipeline.of("header", "row"))
                        .buffer(8)
                        .peek(_ -> Context.sleep(ofSeconds(1)))
                        .take(1))
                .dropFailed(failure -> dropped.add(failure));

        assertThatThrownBy(headers::toList).hasRootCauseMessage("cannot close a");
        assertThat(dropped).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_close_action_that_catches_its_exception_does_not_change_how_the_run_finishes(Ending ending) throws Exception {
        var scenario = new Scenario(ending);
        List<IOException> logged = new CopyOnWriteArrayList<>();
        Pipeline<String> headers = Pipeline.of("a", "b").flatMap(file ->
                Pipeline.using(() -> failingToClose(file), _ -> Pipeline.of(file, "row"), resource -> {
                    try {
                        resource.close();
                    } catch (IOException e) {
                        logged.add(e);
                    }
                }).buffer(8).take(1));

        scenario.assertEnding(() -> assertThat(scenario.endingAt("b", headers).count()).isEqualTo(ending.isComplete() ? 2 : 1));

        assertThat(logged).hasSize(2);
    }

    @Test
    @InVirtualTime
    void a_nested_timeout_limits_the_retries_of_each_task_separately() throws Exception {
        FanOut retrying = FanOut.unlimited().withRetry(Retry.times(1_000).backoff(ofSeconds(7), 1.0));

        var outcomes = FanOut.limit(1).outcomes(List.of("down", "hangs", "up"), id -> retrying.withTimeout(ofMinutes(1)).call(() -> {
            if (id.equals("down")) {
                throw new IOException("HTTP 503");
            }
            Context.sleep(id.equals("hangs") ? ofHours(1) : ofSeconds(1));
            return id;
        }));

        assertThat(Outcomes.failures(outcomes)).hasExactlyElementsOfTypes(IOException.class, DeadlineExceededException.class);
        assertThat(Outcomes.successes(outcomes)).containsExactly("up");
        assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(56 + 60 + 1));
    }

    @ParameterizedTest
    @EnumSource
    void the_result_of_a_nested_call_is_returned_or_undone_if_both_policies_have_the_discard_action(Ending ending) throws Exception {
        var scenario = new Scenario(ending);
        FanOut retrying = scenario.policy();

        List<UUID> returned = scenario.call(scenario.policy(), () -> retrying.withTimeout(ofMinutes(1)).call(() -> {
            scenario.triggerAndAwaitInterrupt();
            return scenario.insertRow();
        }));

        assertThat(scenario.rows()).containsExactlyElementsOf(returned).hasSize(ending.isComplete() ? 1 : 0);
    }

    private static void storeAll(Pipeline<Long> rows, TaskConsumer<Long, Exception> store) throws InterruptedException {
        rows.forEach(row -> {
            Context.current().throwIfCancelled();
            Context.shielded().run(() -> store.accept(row));
        });
    }

    private static void storeSlowly(AtomicInteger count) throws InterruptedException {
        count.incrementAndGet();
        Context.sleep(ofSeconds(1));
    }

    private static Pipeline<Long> buffered(String stage) {
        return switch (stage) {
            case "buffer" -> Pipeline.range(0, 1_000).buffer(256);
            case "merge" -> Pipeline.range(0, 1_000).merge(Pipeline.empty());
            case "parallel" -> Pipeline.range(0, 1_000).parallel(FanOut.limit(4).withWindow(200), id -> id);
            default -> Pipeline.generate(out -> {
                for (long id = 0; id < 1_000; id++) {
                    out.emit(id);
                }
            });
        };
    }

    private static String readSwallowingInterrupt(Scenario scenario) {
        scenario.triggerAndAwaitInterrupt();
        return Thread.interrupted() ? "partial" : "complete";
    }

    private static Closeable failingToClose(String file) {
        return () -> {
            throw new IOException("cannot close " + file);
        };
    }
}
