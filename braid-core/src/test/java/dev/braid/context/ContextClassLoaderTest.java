package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.TaskFunction;
import dev.braid.internal.crew.UninterruptibleWait;
import dev.braid.internal.host.ContextClassLoader;
import dev.braid.pipeline.Pipeline;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** User code sees the right context class loader, regardless of which thread runs the code. */
class ContextClassLoaderTest {

    private final ClassLoader application = new URLClassLoader(new URL[0]);
    private final LinkedBlockingQueue<ClassLoader> loaders = new LinkedBlockingQueue<>();
    private final Consumer<Throwable> action = _ -> recordClassLoader();

    private void recordClassLoader() {
        loaders.add(Thread.currentThread().getContextClassLoader());
    }

    @Test
    void an_onCancel_action_triggered_by_a_deadline_uses_the_class_loader_of_the_registering_thread() throws InterruptedException {
        ContextClassLoader.run(application, () -> Context.current().withTimeout(Duration.ofMillis(1)).onCancel(action));

        assertThat(loaders.take()).isSameAs(application);
    }

    @Test
    void an_onCancel_action_triggered_by_cancel_uses_the_class_loader_of_the_registering_thread() {
        CancellableContext context = Context.current().withCancel();
        ContextClassLoader.run(application, () -> context.onCancel(action));
        var other = new URLClassLoader(new URL[0]);

        ContextClassLoader.run(other, () -> {
            context.cancel();
            recordClassLoader();
        });

        assertThat(loaders).containsExactly(application, other);
    }

    @Test
    void the_taskStuck_callback_uses_the_class_loader_of_the_run() {
        var reported = new CountDownLatch(1);
        FanOut policy = FanOut.limit(1).withGrace(Duration.ofMillis(1)).withObserver(new Observer() {
            @Override
            public void taskStuck(Task task, Duration late, List<StackTraceElement> stack) {
                recordClassLoader();
                reported.countDown();
            }
        });
        CancellableContext context = Context.current().withCancel();

        ContextClassLoader.run(application, () -> assertThat(catchThrowable(() -> context.run(() -> policy.forEach(List.of(1), _ -> {
                    context.cancel();
                    UninterruptibleWait.await(reported::await);
                }))))
                .isInstanceOf(CancelledException.class));

        assertThat(loaders).containsExactly(application);
    }

    @Test
    void P11_stream_tasks_use_the_class_loader_of_the_caller_rather_than_the_reader() {
        TaskFunction<Integer, Integer, RuntimeException> task = number -> {
            recordClassLoader();
            return number;
        };
        List<Stream<Integer>> streams = ContextClassLoader.call(
                application, () -> List.of(FanOut.limit(1).stream(List.of(1), task), Pipeline.of(1).map(task).stream()));

        streams.forEach(stream -> assertThat(stream).containsExactly(1));

        assertThat(loaders).containsExactly(application, application);
    }

    @Test
    void P11_tasks_use_the_class_loader_of_the_caller() throws InterruptedException {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        Thread caller = Thread.currentThread();
        ClassLoader before = caller.getContextClassLoader();
        ClassLoader own = new ClassLoader(before) {};
        caller.setContextClassLoader(own);
        try {
            Set<ClassLoader> seen = ConcurrentHashMap.newKeySet();
            FanOut.unlimited().forEach(tasks, task -> {
                seen.add(Thread.currentThread().getContextClassLoader());
            });
            assertThat(seen).containsExactly(own);
        } finally {
            caller.setContextClassLoader(before);
        }
    }
}
