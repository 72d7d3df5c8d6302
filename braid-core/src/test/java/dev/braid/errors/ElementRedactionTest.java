package dev.braid.errors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Exceptions name the task that failed, but never reveal that name to another call. */
class ElementRedactionTest {

    private static final FanOut POLICY = FanOut.limit(1).withTaskNames(task -> task instanceof String ? task : null);

    private final IOException shared = new IOException("token service down");

    private static String trace(TaskRunnable<?> call) {
        var text = new StringWriter();
        catchThrowable(call::run).printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    private void failShared(String task) throws IOException, InterruptedException {
        POLICY.forEach(List.of(task), _ -> {
            throw shared;
        });
    }

    @Test
    void P2_a_shared_exception_does_not_reveal_elements_of_another_call() {
        assertThat(trace(() -> failShared("ada"))).contains("(ada)");

        assertThat(trace(() -> failShared("ben"))).contains("task 0 failed").doesNotContain("(ada)", "(ben)");
    }

    @Test
    void P2_elements_of_an_earlier_call_are_hidden_even_if_the_later_call_adds_no_note_to_the_exception() {
        assertThat(trace(() -> failShared("ada"))).contains("(ada)");

        assertThat(trace(() -> POLICY.scopeRun((Scope<IOException> _) -> {
                    throw shared;
                })))
                .doesNotContain("(ada)");
    }

    @Test
    void P2_elements_of_another_call_are_also_hidden_in_suppressed_failures() {
        String ofAda = trace(() -> POLICY.tolerating(1).forEach(List.of("ada-1", "ada-2"), task -> {
            throw task.equals("ada-2") ? shared : new IOException("503");
        }));
        assertThat(ofAda).contains("(ada-1)", "(ada-2)");

        assertThat(trace(() -> failShared("ben"))).doesNotContain("(ada");
    }

    @Test
    void P2_consecutive_calls_in_one_task_do_not_reveal_elements_to_each_other() throws Exception {
        String ofBen = POLICY.call(() -> {
            assertThat(trace(() -> failShared("ada"))).contains("(ada)");
            return trace(() -> failShared("ben"));
        });

        assertThat(ofBen).doesNotContain("(ada)");
    }

    @Test
    void P2_executor_tasks_do_not_reveal_their_names_to_each_other() {
        record Job(String user, IOException failure) implements Callable<String> {
            @Override
            public String call() throws IOException {
                throw failure;
            }
        }
        try (ExecutorService executor = POLICY.withTaskNames(Job::user).executor()) {
            var _ = executor.submit(new Job("ada", shared));

            assertThat(trace(() -> executor.submit(new Job("ben", shared)).get())).doesNotContain("(ada)");
        }
    }

    @Test
    void P2_a_shared_cause_does_not_reveal_elements_of_another_call() {
        assertThat(trace(() -> failShared("ada"))).contains("(ada)");
        Future<String> cached = CompletableFuture.failedFuture(shared);

        assertThat(trace(() -> POLICY.forEach(List.of("ben"), _ -> cached.get()))).contains("(ben)").doesNotContain("(ada)");
    }

    @Test
    void P2_a_shared_exception_from_an_earlier_attempt_does_not_reveal_elements_of_another_call() {
        assertThat(trace(() -> failShared("ada"))).contains("(ada)");
        Iterator<IOException> attempts = List.of(shared, new IOException("503")).iterator();

        String ofBen = trace(() -> POLICY.withRetry(Retry.times(1)).forEach(List.of("ben"), _ -> {
            throw attempts.next();
        }));

        assertThat(ofBen).contains("token service down").doesNotContain("(ada)");
    }

    @Test
    void P2_a_failure_that_cancels_a_nested_call_keeps_its_element_text() {
        var nested = new CountDownLatch(1);

        String trace = trace(() -> POLICY.withLimit(2).withoutInterrupts().forEach(List.of("waits", "fails"), task -> {
            if (task.equals("fails")) {
                nested.await();
                throw new IOException("503");
            }
            POLICY.run(() -> {
                nested.countDown();
                new CountDownLatch(1).await();
            });
        }));

        assertThat(trace).contains("(fails)");
    }

    @Test
    void P2_a_failure_from_a_call_inside_an_executor_task_keeps_its_element_text() {
        try (ExecutorService executor = POLICY.withTimeout(Duration.ofDays(1)).executor()) {
            Future<?> future = executor.submit(() -> {
                failShared("tea");
                return null;
            });

            assertThat(trace(future::get)).contains("(tea)");
        }
    }

    @Test
    void P2_a_stream_failure_keeps_its_element_text_when_another_call_reads_the_stream() {
        Supplier<Stream<Object>> failing = () -> POLICY.stream(List.of("tea"), _ -> {
            throw new IllegalStateException("503");
        });

        assertThat(trace(() -> POLICY.forEach(failing.get(), _ -> {}))).contains("(tea)");
        assertThat(trace(() -> Pipeline.from(failing.get()).toList())).contains("(tea)");
    }

    @Test
    void withTaskNames_also_applies_to_the_stages_before_a_parallel_stage() {
        FanOut unnamed = FanOut.limit(1);
        Pipeline<Object> failing = Pipeline.of("ada").map(_ -> {
            throw new IllegalStateException("503");
        });

        assertThat(trace(failing.parallel(unnamed, same -> same).under(p -> p.withTaskNames(task -> task))::toList))
                .contains("map: element 0 (ada) failed");
        assertThat(trace(failing.parallel(POLICY, same -> same)::toList)).contains("map: element 0 (ada) failed");
        assertThat(trace(failing.parallel(POLICY, same -> same).under(p -> p.withTaskNames(_ -> null))::toList))
                .contains("map: element 0 failed");
    }

    @Test
    void P2_failures_from_nested_calls_keep_their_element_text() {
        assertThat(trace(() -> POLICY.forEach(List.of("order 7"), _ -> POLICY.run(() -> failShared("tea"))))).contains("(order 7)", "(tea)");
    }

    @Test
    void P2_a_failure_from_nested_outcomes_keeps_its_element_text() {
        String trace = trace(() -> POLICY.forEach(List.of("order 7"), _ -> POLICY.outcomes(List.of("tea"), _ -> {
                    throw new IllegalStateException("503");
                })
                .getFirst()
                .getOrThrow()));

        assertThat(trace).contains("(order 7)", "(tea)");
    }
}
