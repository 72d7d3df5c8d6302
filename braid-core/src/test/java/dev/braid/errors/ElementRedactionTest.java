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
import java.net.URI;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exceptions describe the element that failed, with any secrets masked. The element is never revealed to another call. */
class ElementRedactionTest {

    private static final FanOut POLICY = FanOut.limit(1);

    private final IOException shared = new IOException("token service down");

    @AfterEach
    void restore() {
        System.clearProperty("braid.element-text");
    }

    private static String trace(TaskRunnable<?> call) {
        var text = new StringWriter();
        catchThrowable(call::run).printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    private static String traceOfFailed(FanOut policy, Object task) {
        return trace(() -> policy.forEach(List.of(task), _ -> {
            throw new IOException("503");
        }));
    }

    private void failShared(String task) throws IOException, InterruptedException {
        POLICY.forEach(List.of(task), _ -> {
            throw shared;
        });
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            host=db password=hunter2 port=5432 => host=db password=*** port=5432
            DB_PASSWORD=a,b;c => DB_PASSWORD=***
            user=ada;pwd=x;role=admin => user=ada;pwd=***;role=admin
            {"apiKey": "a \\" b", "id": 7} => {"apiKey": ***, "id": 7}
            Authorization: Bearer abc.def => Authorization: ***
            Authorization: Token abc => Authorization: ***
            dbPass=a password_confirmation=b secret_key_base=c => dbPass=*** password_confirmation=*** secret_key_base=***
            passwordHash=a secretValue=b token_value=c passwords=d => passwordHash=*** secretValue=*** token_value=*** passwords=***
            user[password]=hunter2 => user[password]=***
            {\\"password\\":\\"a b\\"} => {\\"password\\":***}
            password=> hunter2 => password=> ***
            Cookie: theme=dark; sid=hunter2 => Cookie: ***
            order 1234 4111 1111 1111 1111 => order 1234 ***
            v1.4111111111111111 => v1.***
            deploy --token abc --force => deploy --token *** --force
            ada,4111111111111111,12/29 => ada,***,12/29
            4111 1111 1111 1111 123 => *** 123
            card 3782-822463-10005 => card ***
            https://chat.example/bot123:AAAABBBBCCCCDDDDEEEEFFFFGGGG1234/send => https://chat.example/bot123:***/send
            key_AAAABBBBCCCCDDDDEEEEGGG1 => key_***
            """)
    void secrets_in_a_string_are_masked(String task, String shown) {
        assertThat(traceOfFailed(POLICY, task)).contains("task 0 (" + shown + ") failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"password=", "password=\""})
    void a_very_long_secret_is_masked(String start) {
        assertThat(traceOfFailed(POLICY, start + "x,".repeat(100_000))).contains("task 0 (password=***) failed");
    }

    @Test
    void a_token_in_the_path_of_a_uri_is_masked() {
        assertThat(traceOfFailed(POLICY, URI.create("https://hooks.example/AAAABBBBCCCCDDDDEEEEFFFFGGGG1234")))
                .contains("(https://hooks.example/***)");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "date=2026-01-01/part-0.parquet",
        "4111111111111112",
        "0.4111111111111111",
        "41111111-1111-1111-1111-111111111111",
        "4111111111111111abcdef0123456789abcdef01",
        "0x52908400098527886E0F7030069857D2E4169EE7",
        "AAAABBBBCCCCDDDDEEEEGG1",
        "Donaudampfschifffahrtsgesellschaft",
        "author=Ada max_tokens=100 bypass=true sort_key=name secretary=Ben",
        "http://auth:8080/health",
    })
    void other_strings_stay_readable(String task) {
        assertThat(traceOfFailed(POLICY, task)).contains("task 0 (" + task + ") failed");
    }

    @Test
    void numbers_and_custom_task_names_stay_readable() {
        assertThat(traceOfFailed(POLICY, 4111111111111111L)).contains("(4111111111111111)");
        assertThat(traceOfFailed(POLICY.withTaskNames(task -> task), "token=public")).contains("(token=public)");
    }

    @Test
    void the_system_property_turns_all_element_text_off() {
        System.setProperty("braid.element-text", "false");

        assertThat(traceOfFailed(POLICY, "ada")).contains("task 0 failed").doesNotContain("ada");
        assertThat(traceOfFailed(POLICY.withTaskNames(task -> task), "ada")).contains("task 0 failed").doesNotContain("ada");
        assertThat(trace(() -> POLICY.run(() -> failShared("ada")))).contains("task 0 failed").doesNotContain("ada");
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

        String trace = trace(() -> FanOut.limit(2).withoutInterrupts().forEach(List.of("waits", "fails"), task -> {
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
        FanOut anonymous = POLICY.withTaskNames(_ -> null);
        Pipeline<Object> failing = Pipeline.of("ada").map(_ -> {
            throw new IllegalStateException("503");
        });

        assertThat(trace(failing.parallel(POLICY, same -> same).under(anonymous)::toList)).contains("map: element 0 failed");
        assertThat(trace(failing.parallel(anonymous, same -> same)::toList)).contains("map: element 0 failed");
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
