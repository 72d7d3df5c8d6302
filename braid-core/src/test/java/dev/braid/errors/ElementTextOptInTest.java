package dev.braid.errors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import dev.braid.support.ManualHost;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Elements, keys and results stay out of exceptions, logs and observers' text, unless the policy or the application opts in. */
class ElementTextOptInTest {

    private static final String PROPERTY = "braid.element-text";
    private static final String HINT = "use withTaskNames";

    private static final long CARD = 5555555555554444L;
    private static final String SECRET = Long.toString(CARD);

    private static final FanOut PLAIN = FanOut.limit(1).withName("pay");
    private static final FanOut NAMED = PLAIN.withTaskNames(task -> task);

    private static final List<Integer> MANY = IntStream.range(0, 10).boxed().toList();

    private record Order(String id) {}

    @RegisterExtension
    private final LogRecorder logged = new LogRecorder();

    @AfterEach
    void restore() {
        System.clearProperty(PROPERTY);
    }

    /** Calls that throw an exception about an element, key or result. */
    static Stream<Named<TaskRunnable<?>>> callsWithSecret() {
        return Stream.of(
                Named.of("a list", () -> PLAIN.map(List.of(SECRET), ElementTextOptInTest::fail)),
                Named.of("a number", () -> PLAIN.map(List.of(CARD), ElementTextOptInTest::fail)),
                Named.of("a map key", () -> PLAIN.map(Map.of(SECRET, 1), ElementTextOptInTest::fail)),
                Named.of("the key of a null task", () -> PLAIN.map(Collections.<String, String>singletonMap(SECRET, null), task -> task)),
                Named.of("a key of outcomes", () -> Outcomes.getOrThrow(Map.of(SECRET, new Outcome.Failure<>(new IOException(), 1)))),
                Named.of("a stream", () -> PLAIN.stream(List.of(SECRET), ElementTextOptInTest::fail).forEach(_ -> {})),
                Named.of("a fork", () -> PLAIN.scopeRun((Scope<RuntimeException> scope) -> {
                    scope.fork(SECRET, ElementTextOptInTest::fail);
                    scope.join();
                })),
                Named.of("a parallel stage", () -> Pipeline.of(SECRET).parallel(PLAIN, ElementTextOptInTest::fail).toList()),
                Named.of("a sequential stage", () -> Pipeline.of(SECRET).map(ElementTextOptInTest::fail).toList()),
                Named.of("a sink", () -> Pipeline.of(SECRET).forEach(ElementTextOptInTest::fail)),
                Named.of("a task timeout", () -> hang(PLAIN.withTaskTimeout(ofSeconds(1)))),
                Named.of("a deadline", () -> hang(PLAIN.withTimeout(ofSeconds(1)))),
                Named.of("a rejected result", () -> PLAIN.withRetry(Retry.times(0).onResult(_ -> true)).call(() -> CARD)));
    }

    @ParameterizedTest
    @MethodSource("callsWithSecret")
    void by_default_an_exception_shows_no_element_key_or_result(TaskRunnable<?> call) {
        assertThat(trace(call)).doesNotContain(SECRET);
    }

    @ParameterizedTest
    @MethodSource("callsWithSecret")
    void the_system_property_shows_elements_keys_and_results(TaskRunnable<?> call) {
        System.setProperty(PROPERTY, "true");

        assertThat(trace(call)).contains(SECRET).doesNotContain(HINT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "", "yes"})
    void any_other_value_of_the_system_property_also_hides_names(String value) {
        System.setProperty(PROPERTY, value);

        assertThat(traceOfFailed(PLAIN, SECRET)).contains("task 0 failed").doesNotContain(SECRET, HINT);
        assertThat(traceOfFailed(NAMED, SECRET)).contains("task 0 failed").doesNotContain(SECRET, HINT);
        assertThat(traceOfFailed(PLAIN, DayOfWeek.FRIDAY)).contains("task 0 failed").doesNotContain("FRIDAY", HINT);
    }

    @Test
    void text_that_the_application_asked_for_is_not_masked() {
        System.setProperty(PROPERTY, "true");

        assertThat(traceOfFailed(PLAIN, "token=public")).contains("task 0 (token=public) failed");
    }

    @Test
    void an_element_that_the_naming_function_does_not_accept_is_not_shown() {
        assertThat(traceOfFailed(PLAIN.withTaskNames(Order::id), SECRET)).contains("task 0 failed").doesNotContain(SECRET);
    }

    @Test
    void names_do_not_apply_to_a_nested_call() {
        String trace = trace(() -> NAMED.forEach(List.of("order-7"), _ -> PLAIN.map(List.of(SECRET), ElementTextOptInTest::fail)));

        assertThat(trace).contains("(order-7)").doesNotContain(SECRET);
    }

    @Test
    void enum_constants_and_the_names_of_parts_and_stages_are_shown_by_default() {
        assertThat(traceOfFailed(PLAIN, DayOfWeek.FRIDAY)).contains("task 0 (FRIDAY) failed").doesNotContain(HINT);
        assertThat(trace(() -> PLAIN.map(Map.of(DayOfWeek.FRIDAY, SECRET), ElementTextOptInTest::fail))).contains("task 0 (FRIDAY) failed");
        assertThat(trace(() -> PLAIN.parts(parts -> parts.required("price", () -> fail(1)).get())))
                .contains("task 0 (price) failed")
                .doesNotContain(HINT);
        assertThat(trace(() -> Pipeline.of(SECRET).parallel(PLAIN, ElementTextOptInTest::fail).toList())).contains("pay: task 0 failed");
    }

    @Test
    void P5_by_default_the_log_identifies_a_stuck_task_by_its_index() {
        var host = new ManualHost();
        FanOut policy = PLAIN.withTimeout(ofSeconds(1)).withGrace(ofSeconds(1)).withoutInterrupts();

        trace(() -> host.run(() -> policy.forEach(List.of(SECRET), _ -> host.advance(ofSeconds(5)))));

        assertThat(logged.messages().toString()).contains("task pay/0 was cancelled").doesNotContain(SECRET);
    }

    @Test
    void by_default_an_observer_gets_no_text_for_an_element_or_its_key() throws Exception {
        assertThat(textsForObserver(PLAIN, SECRET)).containsExactly("name ");
    }

    @Test
    void withTaskNames_does_not_reveal_the_key() throws Exception {
        assertThat(textsForObserver(PLAIN.withTaskNames(_ -> "order-7"), SECRET)).containsExactly("name order-7");
    }

    @Test
    void an_observer_gets_a_key_that_is_an_enum_constant() throws Exception {
        assertThat(textsForObserver(PLAIN, DayOfWeek.FRIDAY)).containsExactly("name FRIDAY", "key FRIDAY");
    }

    @Test
    void the_system_property_reveals_elements_and_keys_to_an_observer() throws Exception {
        System.setProperty(PROPERTY, "true");

        assertThat(textsForObserver(PLAIN, SECRET)).containsExactly("name " + SECRET, "key " + SECRET);
    }

    @Test
    void a_note_without_a_name_says_how_to_turn_names_on() {
        assertThat(traceOfFailed(PLAIN, SECRET)).contains("pay: task 0 failed; forEach was called here; use withTaskNames to name tasks");
        assertThat(traceOfFailed(PLAIN, new Order("A-1"))).contains(HINT);
        assertThat(trace(() -> Pipeline.of(SECRET).map(ElementTextOptInTest::fail).toList()))
                .contains("map: element 0 failed; use withTaskNames in Pipeline.under to name elements");
    }

    @Test
    void there_is_no_hint_if_the_policy_has_a_naming_function_or_the_task_has_no_element() {
        assertThat(traceOfFailed(NAMED, "tea")).doesNotContain(HINT);
        assertThat(traceOfFailed(PLAIN.withTaskNames(_ -> null), "tea")).doesNotContain(HINT);
        assertThat(trace(() -> PLAIN.run(() -> fail(1)))).doesNotContain(HINT);
        assertThat(trace(() -> PLAIN.scopeRun((Scope<RuntimeException> scope) -> {
                    scope.forkRun(() -> fail(1));
                    scope.join();
                })))
                .doesNotContain(HINT);
    }

    /** Calls whose exception has several notes about tasks without names. */
    static Stream<Named<TaskRunnable<?>>> callsWithManyNotes() {
        var shared = new IOException("503");
        return Stream.of(
                Named.of("tolerated failures", () -> PLAIN.tolerating(5).map(MANY, ElementTextOptInTest::fail)),
                Named.of("outcomes", () -> Outcomes.getOrThrow(PLAIN.outcomes(MANY, ElementTextOptInTest::fail))),
                Named.of("a parallel stage", () -> Pipeline.from(MANY).parallel(PLAIN.tolerating(5), ElementTextOptInTest::fail).toList()),
                Named.of("a nested call", () -> PLAIN.map(MANY, _ -> PLAIN.map(MANY, ElementTextOptInTest::fail))),
                Named.of("one outcome of retried nested calls", () -> PLAIN.withRetry(Retry.times(3))
                        .outcomes(MANY, _ -> PLAIN.map(MANY, ElementTextOptInTest::fail)).getLast().getOrThrow()),
                Named.of("a shared exception", () -> PLAIN.tolerating(5).forEach(MANY, _ -> {
                    throw shared;
                })));
    }

    @ParameterizedTest
    @MethodSource("callsWithManyNotes")
    void a_stack_trace_has_the_hint_only_once(TaskRunnable<?> call) {
        assertThat(trace(call)).containsPattern("(?s)task \\d failed.*task \\d failed").containsOnlyOnce(HINT);
    }

    private static List<String> textsForObserver(FanOut policy, Object element) throws InterruptedException {
        List<String> texts = new ArrayList<>();
        var observer = new Observer() {
            @Override
            public OfRun observe(Run run) {
                return new OfRun() {
                    @Override
                    public OfTask taskStarted(Task task, Object given, Supplier<String> text) {
                        texts.add("name " + text.get());
                        return new OfTask() {
                            @Override
                            public void keyed(String key) {
                                texts.add("key " + key);
                            }
                        };
                    }
                };
            }
        };
        policy.withLimitPer(task -> task, 1).withObserver(observer).forEach(List.of(element), _ -> {});
        return texts;
    }

    private static void hang(FanOut policy) throws Exception {
        var host = new ManualHost();
        host.run(() -> policy.forEach(List.of(SECRET), _ -> {
            host.advance(ofSeconds(2));
            new CountDownLatch(1).await();
        }));
    }

    private static <T> T fail(T task) {
        throw new IllegalStateException("refused");
    }

    private static String traceOfFailed(FanOut policy, Object task) {
        return trace(() -> policy.forEach(List.of(task), ElementTextOptInTest::fail));
    }

    private static String trace(TaskRunnable<?> call) {
        var text = new StringWriter();
        catchThrowable(call::run).printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
