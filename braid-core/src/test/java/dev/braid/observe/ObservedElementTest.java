package dev.braid.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.pipeline.Pipeline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ObservedElementTest {

    private final List<Object> elements = Collections.synchronizedList(new ArrayList<>());

    private final FanOut policy = FanOut.limit(1).withName("crawl").withObserver(new Observer() {
        @Override
        public OfRun observe(Run run) {
            return new OfRun() {
                @Override
                public OfTask taskStarted(Task task, Object element, Supplier<String> text) {
                    elements.add(element);
                    return OfTask.NOBODY;
                }
            };
        }
    });

    @Test
    void observers_receive_the_element_of_each_task() throws Exception {
        policy.map(List.of("a", "b"), String::length);
        policy.forEach(List.of("c").iterator(), _ -> {});
        policy.map(Map.of("key", "d"), String::length);
        policy.scope(scope -> scope.fork("e", String::length));
        Pipeline.from(List.of("f")).parallel(policy, String::length).toList();
        policy.withLimitPer(String::length, 1).map(List.of("g"), String::length);

        assertThat(elements).containsExactly("a", "b", "c", Map.entry("key", "d"), "e", "f", "g");
    }

    @Test
    void a_task_without_an_argument_reports_its_callable_as_the_element() throws Exception {
        TaskCallable<Integer, RuntimeException> call = () -> 1;
        Callable<Integer> submitted = () -> 2;

        policy.call(call);
        try (var executor = policy.executor()) {
            executor.submit(submitted).get();
        }

        assertThat(elements).containsExactly(call, submitted);
    }

    @Test
    void a_retried_task_is_reported_once() throws InterruptedException {
        var attempts = new AtomicInteger();

        policy.withRetry(Retry.times(1)).outcomes(List.of("a"), _ -> {
            throw new IllegalStateException("attempt " + attempts.incrementAndGet());
        });

        assertThat(attempts).hasValue(2);
        assertThat(elements).containsExactly("a");
    }
}
