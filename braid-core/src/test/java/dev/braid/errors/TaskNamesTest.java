package dev.braid.errors;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Scope;
import dev.braid.TaskCallable;
import dev.braid.TaskTimeoutException;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import dev.braid.support.ManualHost;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Exceptions, logs and observers identify a task by the name that the user chooses (P2, P5, P9). */
class TaskNamesTest {

    private static final FanOut FETCH = FanOut.limit(16).withName("fetch").withTaskNames(task -> task);

    private static final List<URI> PAGES =
            IntStream.range(0, 200).mapToObj(number -> URI.create("https://ada:pa55@shop.example/" + number + "?token=s3cret")).toList();

    private record Order(String id, String card) {}

    private static final List<Order> ORDERS = List.of(new Order("A-1", "4111"), new Order("A-2", "5500"));

    @RegisterExtension
    private final LogRecorder logged = new LogRecorder();

    private static <T> T fail(T task) throws IOException {
        throw new IOException("HTTP 500");
    }

    private static List<String> notesOf(@Nullable Throwable thrown) {
        return List.of(Objects.requireNonNull(thrown).getSuppressed()).stream().map(Throwable::getMessage).toList();
    }

    @Test
    void P2_a_failure_identifies_its_task_and_the_call_site() {
        Throwable thrown = catchThrowable(() -> FETCH.map(PAGES, page -> page.getPath().equals("/129") ? fail(page) : page));

        assertThat(thrown).isInstanceOf(IOException.class).hasMessage("HTTP 500");
        assertThat(notesOf(thrown)).containsExactly("fetch: task 129 (https://shop.example/129) failed; map was called here");
        assertThat(thrown.getSuppressed()[0].getStackTrace()).anyMatch(frame -> frame.getClassName().equals(getClass().getName()));
    }

    @Test
    void P2_a_failure_names_its_task_whether_the_task_comes_from_a_map_iterator_stream_or_scope() {
        assertThat(notesOf(catchThrowable(() -> FETCH.map(Map.of("first", "tea"), TaskNamesTest::fail))))
                .containsExactly("fetch: task 0 (tea) failed; map was called here");
        assertThat(notesOf(catchThrowable(() -> FETCH.forEach(List.of("tea").iterator(), TaskNamesTest::fail))))
                .containsExactly("fetch: task 0 (tea) failed; forEach was called here");
        assertThat(notesOf(catchThrowable(() -> FETCH.stream(List.of("tea").stream(), TaskNamesTest::fail).toList()).getCause()))
                .containsExactly("fetch: task 0 (tea) failed; stream was called here");
        assertThat(notesOf(catchThrowable(() -> FETCH.scopeRun((Scope<IOException> scope) -> {
                    scope.fork("tea", TaskNamesTest::fail);
                    scope.join();
                }))))
                .containsExactly("fetch: task 0 (tea) failed; scope.join was called here");
    }

    @Test
    void P2_a_failure_in_a_parallel_stage_identifies_the_element_and_the_call_site() {
        Throwable thrown = catchThrowable(() -> Pipeline.from(List.of("tea")).parallel(FETCH, TaskNamesTest::fail).toList());

        assertThat(notesOf(thrown.getCause())).containsExactly("fetch: task 0 (tea) failed", "pipeline: Pipeline.toList was called here");
    }

    @Test
    void P2_later_failures_identify_their_tasks() {
        var together = new CyclicBarrier(2);
        Throwable thrown = catchThrowable(() -> FETCH.toleratingAll().firstSuccess(List.of("tea", "milk"), task -> {
            together.await();
            return fail(task);
        }));

        Throwable later = Arrays.stream(thrown.getSuppressed()).filter(IOException.class::isInstance).findFirst().orElseThrow();
        assertThat(List.of(notesOf(thrown).getFirst(), notesOf(later).getFirst()))
                .anyMatch(note -> note.startsWith("fetch: task 0 (tea) failed"))
                .anyMatch(note -> note.startsWith("fetch: task 1 (milk) failed"));
    }

    @Test
    void P2_an_exception_from_a_cancelled_task_identifies_the_task() {
        var begun = new CountDownLatch(1);

        Throwable thrown = catchThrowable(() -> FETCH.map(List.of("tea", "milk"), task -> {
            if (task.equals("tea")) {
                begun.await();
                return fail(task);
            }
            begun.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException cancelled) {
                throw new IllegalStateException("the file is locked");
            }
            return task;
        }));

        assertThat(thrown.getSuppressed()).filteredOn(IllegalStateException.class::isInstance).singleElement().satisfies(later ->
                assertThat(notesOf(later)).containsExactly("fetch: task 1 (milk) failed"));
    }

    @Test
    void P2_failures_returned_by_outcomes_identify_their_tasks() throws Exception {
        List<Outcome<Order>> outcomes = FETCH.withTaskNames(Order::id).outcomes(ORDERS, TaskNamesTest::fail);

        assertThat(Outcomes.failures(outcomes)).extracting(thrown -> notesOf(thrown).getFirst())
                .containsExactly("fetch: task 0 (A-1) failed", "fetch: task 1 (A-2) failed");
    }

    @Test
    void the_naming_function_receives_an_element_or_the_value_of_a_map_entry() {
        assertThat(notesOf(catchThrowable(() -> FETCH.withTaskNames(Order::id).map(ORDERS.subList(1, 2), TaskNamesTest::fail))))
                .containsExactly("fetch: task 0 (A-2) failed; map was called here");
        assertThat(notesOf(catchThrowable(() -> FETCH.withTaskNames(Order::id).map(Map.of("x", ORDERS.get(1)), TaskNamesTest::fail))))
                .containsExactly("fetch: task 0 (A-2) failed; map was called here");
    }

    @Test
    void only_the_index_is_shown_if_the_naming_function_returns_null() {
        FanOut quiet = FETCH.withTaskNames(_ -> null);

        assertThat(notesOf(catchThrowable(() -> quiet.map(List.of("tea", "milk"), task -> task.equals("tea") ? fail(task) : task))))
                .containsExactly("fetch: task 0 failed; map was called here");
    }

    @Test
    void a_naming_function_that_throws_or_expects_another_type_is_harmless() {
        assertThat(notesOf(catchThrowable(() -> FETCH.withTaskNames(Order::id).map(List.of("tea"), TaskNamesTest::fail))))
                .containsExactly("fetch: task 0 failed; map was called here");
        assertThat(notesOf(catchThrowable(() -> FETCH.withTaskNames((String task) -> task.substring(9))
                        .map(List.of("tea", "milk"), TaskNamesTest::fail)))
                .getFirst())
                .matches("fetch: task . failed; map was called here");
    }

    @Test
    void P9_a_timeout_exception_identifies_the_task_and_carries_the_stack_trace_of_that_task() {
        var host = new ManualHost();

        assertThatThrownBy(() -> host.call(() -> FETCH.withTaskTimeout(ofMillis(500)).map(List.of("tea"), task -> waitUntil(host, task))))
                .isInstanceOf(TaskTimeoutException.class)
                .hasMessage("task fetch/0 (tea) exceeded its timeout of 500 ms")
                .satisfies(thrown -> assertThat(List.of(thrown.getStackTrace()))
                        .extracting(StackTraceElement::getMethodName)
                        .contains("await", "waitUntil"));
    }

    /** Moves the clock beyond all timeouts, and waits to be interrupted. */
    private static <T> T waitUntil(ManualHost host, T task) throws InterruptedException {
        host.advance(ofSeconds(1));
        new CountDownLatch(1).await();
        return task;
    }

    @Test
    void P9_the_deadline_exception_lists_each_running_task_with_its_current_user_method() {
        var host = new ManualHost();
        FanOut fetch = FETCH.withTimeout(ofMillis(500));
        List<TaskCallable<?, InterruptedException>> calls = List.of(
                () -> fetch.map(List.of("tea"), task -> waitUntil(host, task)),
                () -> fetch.map(List.of("tea").iterator(), task -> waitUntil(host, task)));

        for (TaskCallable<?, InterruptedException> call : calls) {
            assertThatThrownBy(() -> host.call(call))
                    .isInstanceOf(DeadlineExceededException.class)
                    .hasMessageContaining("fetch/0 (tea, 500 ms, in " + ManualHost.class.getName() + ".advance)")
                    .satisfies(thrown -> assertThat(((DeadlineExceededException) thrown).running()).containsExactly("fetch/0"));
        }
    }

    @Test
    void P5_the_log_identifies_a_stuck_task() throws Exception {
        var host = new ManualHost();
        FanOut fetch = FETCH.withTimeout(ofSeconds(1)).withGrace(ofSeconds(1)).withoutInterrupts();

        assertThatThrownBy(() -> host.run(() -> fetch.forEach(List.of("tea"), _ -> {
                    host.advance(ofSeconds(5)); // advances the clock past the deadline and the grace period while this task is running
                })))
                .isInstanceOf(DeadlineExceededException.class);
        assertThat(logged.messages()).anySatisfy(message -> assertThat(message).contains("task fetch/0 (tea) was cancelled"));
    }

    @Test
    void an_observer_gets_the_untruncated_description_of_a_task() throws Exception {
        List<String> texts = new ArrayList<>();
        var observer = new Observer() {
            @Override
            public OfRun observe(Run run) {
                return new OfRun() {
                    @Override
                    public OfTask taskStarted(Task task, Object element, Supplier<String> text) {
                        texts.add(Objects.requireNonNull(text.get()));
                        return OfTask.NOBODY;
                    }
                };
            }
        };

        FETCH.withLimit(1).withObserver(observer).forEach(List.<Object>of("x".repeat(200), PAGES.get(7)), _ -> {});
        FanOut.limit(1).withObserver(observer).forEach(List.of("tea"), _ -> {});
        FanOut.limit(1).withObserver(observer).withTaskNames(Order::id).forEach(ORDERS, _ -> {});

        assertThat(texts).containsExactly("x".repeat(200), "https://shop.example/7", "", "A-1", "A-2");
    }

    @Test
    void the_message_of_a_FanOutException_includes_the_type_of_the_wrapped_exception() {
        assertThatThrownBy(() -> FETCH.stream(List.of("a").stream(), TaskNamesTest::fail).toList())
                .isInstanceOf(FanOutException.class)
                .hasMessage("java.io.IOException: HTTP 500");
    }
}
