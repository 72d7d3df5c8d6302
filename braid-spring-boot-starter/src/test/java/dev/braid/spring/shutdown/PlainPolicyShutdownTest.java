package dev.braid.spring.shutdown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Named.named;

import dev.braid.FanOut;
import dev.braid.TaskCallable;
import dev.braid.channel.Channel;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.pipeline.Pipeline;
import dev.braid.spring.FanOutCustomizer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;

/**
 * Tests how shutdown treats the runs of policies that no application injected. The shutdown phase lasts a day unless a test shortens it, so
 * a wrong wait makes the test hang.
 */
@ExtendWith(OutputCaptureExtension.class)
class PlainPolicyShutdownTest {

    private static final FanOut PLAIN = FanOut.limit(2).withName("plain");

    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch release = new CountDownLatch(1);

    /** A call that runs {@code work} once, and returns when the work has finished. */
    interface Call {

        void run(FanOut policy, TaskCallable<Object, InterruptedException> work) throws Exception;
    }

    static Stream<Named<Call>> calls() {
        return Stream.of(
                named("map", (policy, work) -> policy.map(List.of(1), _ -> work.call())),
                named("nested call", (policy, work) -> policy.call(() -> policy.call(work))),
                named("scope block", (policy, work) -> policy.scope(_ -> work.call())),
                named("parallel stage", (policy, work) -> Pipeline.of(1, 2).parallel(policy, i -> i == 1 ? work.call() : i).toList()),
                named("sink", (policy, work) -> Pipeline.of(1).parallel(policy, i -> i).forEach(_ -> work.call())),
                named("sink on the caller", (policy, work) -> Pipeline.of(1).parallel(policy, i -> i).forEachOnCaller(_ -> work.call())),
                named("executor", (policy, work) -> {
                    try (var executor = policy.executor()) {
                        executor.submit(work::call).get();
                    }
                }),
                named("task of a stream", (policy, work) -> {
                    try (Stream<Object> results = policy.stream(List.of(1), _ -> work.call())) {
                        results.forEach(_ -> {});
                    }
                }),
                named("reader of a stream", (policy, work) -> {
                    try (Stream<Integer> results = policy.stream(Stream.iterate(0, i -> i + 1), i -> i)) {
                        results.limit(1).forEach(_ -> callUnchecked(work::call));
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void beans_are_destroyed_only_after_a_call_in_progress_has_finished(Call call) throws Exception {
        var application = application();
        var destroyedAfterWork = whenDestroyed(application, () -> release.getCount() == 0);
        Future<?> job = start(() -> call.run(PLAIN, this::work));
        started.await();

        Future<?> closed = start(application::close);
        awaitWaitingOrClosed(closed);
        release.countDown();

        job.get();
        closed.get();
        assertThat(destroyedAfterWork).isCompletedWithValue(true);
    }

    @Test
    void a_call_is_accepted_while_shutdown_waits_and_while_beans_are_destroyed() throws Exception {
        var application = application();
        var flushed = whenDestroyed(application, () -> PLAIN.map(List.of(1, 2), i -> i));
        Future<?> job = start(() -> PLAIN.call(this::work));
        started.await();
        Future<?> closed = start(application::close);
        awaitWaitingOrClosed(closed);

        List<Integer> accepted = PLAIN.map(List.of(1, 2), i -> i);
        release.countDown();

        job.get();
        closed.get();
        assertThat(accepted).containsExactly(1, 2);
        assertThat(flushed).isCompletedWithValue(List.of(1, 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"braid.shutdown.time-to-cancel=86399990ms", "server.shutdown=immediate"})
    void an_endless_run_is_logged_once_and_is_not_cancelled(String shortWait, CapturedOutput output) throws Exception {
        var application = application(shortWait);
        Future<?> job = start(() -> PLAIN.withName("endless").call(this::work));
        started.await();

        application.close();
        release.countDown();

        job.get();
        assertThat(output.getAll()).containsOnlyOnce("Shutdown has stopped waiting for these runs").contains("endless/0");
    }

    @Test
    void nothing_is_awaited_if_graceful_shutdown_is_disabled() throws Exception {
        var application = application("braid.shutdown.enabled=false");
        Future<?> job = start(() -> PLAIN.call(this::work));
        started.await();

        application.close();
        release.countDown();

        job.get();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_calls_of_another_application_are_not_awaited_cancelled_or_rejected(boolean otherIsGraceful) throws Exception {
        try (var other = application("braid.shutdown.enabled=" + otherIsGraceful)) {
            FanOut injected = injectedBy(other);
            Future<?> job = start(() -> injected.call(() -> PLAIN.call(this::work)));
            started.await();

            application().close();
            release.countDown();

            job.get();
            assertThat(injected.map(List.of(1), i -> i)).containsExactly(1);
        }
    }

    @Test
    void an_idle_executor_and_an_unread_stream_are_not_awaited() throws Exception {
        try (var executor = PLAIN.executor();
                Stream<Integer> _ = PLAIN.stream(List.of(1), i -> i);
                Stream<Integer> _ = Pipeline.of(1).parallel(PLAIN, i -> i).stream()) {
            executor.submit(() -> {}).get();

            application().close();

            assertThat(executor.submit(() -> 1).get()).isEqualTo(1);
        }
    }

    static Stream<Named<Supplier<Stream<Integer>>>> endlessStreams() {
        return Stream.of(
                named("stream", () -> PLAIN.stream(Stream.iterate(0, i -> i + 1), i -> i)),
                named("pipeline", () -> Pipeline.from(Stream.iterate(0, i -> i + 1)).parallel(PLAIN, i -> i).stream()),
                named("pipeline with a nested call", () -> Pipeline.<Integer>generate(out ->
                        FanOut.limit(1).forEach(Stream.iterate(0, i -> i + 1), out::emit)).stream()));
    }

    @ParameterizedTest
    @MethodSource("endlessStreams")
    void a_stream_whose_reader_has_left_is_not_awaited(Supplier<Stream<Integer>> endless) throws Exception {
        try (Stream<Integer> results = endless.get()) {
            var iterator = results.iterator();
            start(iterator::next).get();

            application().close();

            assertThat(iterator.hasNext()).isTrue();
        }
    }

    /** A call that stores what it receives from a channel, until the channel is closed. */
    interface Writer {

        void run(Channel<Integer> pending, Consumer<Integer> store) throws Exception;
    }

    static Stream<Named<Writer>> writers() {
        return Stream.of(
                named("forEach", (pending, store) -> PLAIN.forEach(pending.iterator(), store::accept)),
                named("pipeline", (pending, store) -> Pipeline.from(pending).parallel(PLAIN, i -> i).forEach(store::accept)),
                named("pipeline with a timed batch", (pending, store) -> Pipeline.from(pending)
                        .batch(100, Duration.ofDays(1))
                        .forEach(PLAIN, batch -> batch.forEach(store))),
                named("sink on the caller", (pending, store) ->
                        Pipeline.from(pending).buffer(2).parallelUnordered(PLAIN, i -> i).forEachOnCaller(store::accept)),
                named("tasks that receive", (pending, store) -> PLAIN.forEach(List.of(1, 2), _ -> pending.forEach(store))));
    }

    @ParameterizedTest
    @MethodSource("writers")
    void a_call_that_waits_for_a_channel_is_not_awaited_and_can_be_flushed_by_a_bean(Writer writer) throws Exception {
        var application = application();
        Channel<Integer> pending = Channel.rendezvous();
        var stored = new CopyOnWriteArrayList<Integer>();
        Future<?> job = start(() -> writer.run(pending, stored::add));
        pending.send(1);
        var flushed = whenDestroyed(application, () -> {
            pending.send(2);
            pending.close();
            return job.get();
        });

        application.close();

        assertThat(flushed).isCompleted();
        assertThat(stored).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void a_loop_that_keeps_starting_calls_is_not_awaited() throws Exception {
        var application = application();
        var stopped = whenDestroyed(application, () -> true);
        Future<?> poller = start(() -> overlapCallsUntil(stopped));
        started.await();

        application.close();

        poller.get();
        assertThat(stopped).isCompleted();
    }

    /** Lets each call finish only after the next one has started, so that some call is always in progress. */
    private void overlapCallsUntil(Future<?> stopped) throws InterruptedException {
        var previous = new CountDownLatch(1);
        while (!stopped.isDone()) {
            var running = new CountDownLatch(1);
            var finish = new CountDownLatch(1);
            var _ = start(() -> PLAIN.run(() -> {
                running.countDown();
                finish.await();
            }));
            running.await();
            started.countDown();
            previous.countDown();
            previous = finish;
        }
        previous.countDown();
    }

    @ParameterizedTest
    @MethodSource("calls")
    void a_plain_call_that_closes_the_application_is_not_awaited(Call call) throws Exception {
        var application = application();

        call.run(PLAIN, () -> close(application));

        assertThat(application.isActive()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("calls")
    void an_injected_policys_call_that_closes_the_application_is_not_awaited(Call call) throws Exception {
        var application = application();
        var destroyed = whenDestroyed(application, () -> true);
        FanOut injected = injectedBy(application);

        Future<?> job = start(() -> call.run(injected, () -> close(application)));

        assertThat(destroyed.get()).isTrue();
        await().forever().until(job::isDone); // the last step of the shutdown may cancel the call
    }

    @Test
    void the_other_tasks_of_an_executor_are_awaited_if_one_of_its_tasks_closes_the_application() throws Exception {
        var application = application();
        var destroyedAfterWork = whenDestroyed(application, () -> release.getCount() == 0);
        try (var executor = PLAIN.executor()) {
            Future<?> job = executor.submit(this::work);
            started.await();

            Future<?> closed = executor.submit(application::close);
            awaitWaitingOrClosed(closed);
            release.countDown();

            job.get();
            closed.get();
        }
        assertThat(destroyedAfterWork).isCompletedWithValue(true);
    }

    @Test
    void an_application_that_lives_inside_a_task_still_awaits_its_own_runs() throws Exception {
        var destroyedAfterWork = new CompletableFuture<CompletableFuture<Boolean>>();
        Future<?> closed = start(() -> PLAIN.run(() -> {
            try (var application = application()) {
                destroyedAfterWork.complete(whenDestroyed(application, () -> release.getCount() == 0));
                var _ = start(() -> injectedBy(application).call(this::work));
                started.await();
            }
        }));

        awaitWaitingOrClosed(closed);
        release.countDown();

        closed.get();
        assertThat(destroyedAfterWork.get()).isCompletedWithValue(true);
    }

    @ParameterizedTest
    @ValueSource(classes = {ExitingProgram.class, TwiceExitingProgram.class})
    @Tag("slow")
    void tasks_that_call_System_exit_are_not_awaited(Class<?> main) throws Exception {
        Process program = ChildJvm.shortLived().command(main).start();
        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(program.waitFor()).as(output).isEqualTo(3);
    }

    static final class ExitingProgram {

        private ExitingProgram() {}

        static void main() throws InterruptedException {
            application().registerShutdownHook();
            Pipeline.of(1).parallel(PLAIN, _ -> PLAIN.call(() -> {
                System.exit(3);
                return 0;
            })).toList();
        }
    }

    static final class TwiceExitingProgram {

        private TwiceExitingProgram() {}

        static void main() {
            application().registerShutdownHook();
            try (var executor = PLAIN.executor()) {
                var isRunning = new CompletableFuture<Boolean>();
                executor.execute(() -> {
                    isRunning.complete(true);
                    awaitWaitingOrClosed(new CompletableFuture<>());
                    System.exit(3);
                });
                isRunning.join();
                executor.execute(() -> System.exit(3));
            }
        }
    }

    private Object work() throws InterruptedException {
        started.countDown();
        release.await();
        return "done";
    }

    private static Object close(AnnotationConfigApplicationContext application) {
        application.close();
        return "closed";
    }

    private static AnnotationConfigApplicationContext application(String... properties) {
        var application = new AnnotationConfigApplicationContext();
        TestPropertyValues.of("spring.lifecycle.timeout-per-shutdown-phase=1d").and(properties).applyTo(application);
        application.registerBean("lifecycleProcessor", DefaultLifecycleProcessor.class, () -> {
            var processor = new DefaultLifecycleProcessor();
            processor.setTimeoutPerShutdownPhase(Duration.ofDays(1).toMillis());
            return processor;
        });
        application.register(BraidShutdownAutoConfiguration.class);
        application.refresh();
        return application;
    }

    private static FanOut injectedBy(AnnotationConfigApplicationContext application) {
        return application.getBean(FanOutCustomizer.class).customize("injected", FanOut.limit(2));
    }

    /** Adds a bean that calls {@code action} when it is destroyed, and returns the action's result. */
    private static <R> CompletableFuture<R> whenDestroyed(AnnotationConfigApplicationContext application, Callable<R> action) {
        var result = new CompletableFuture<R>();
        DisposableBean bean = () -> result.complete(action.call());
        application.getDefaultListableBeanFactory().registerDisposableBean("pool", bean);
        return result;
    }

    /** Returns once a shutdown thread has found a run to wait for, or the application has closed. */
    private static void awaitWaitingOrClosed(Future<?> closed) {
        await().forever().pollInterval(Duration.ofMillis(1)).until(() -> closed.isDone() || Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("braid-shutdown") && isPausing(thread)));
    }

    private static boolean isPausing(Thread thread) {
        return Stream.of(thread.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("awaitNanos"));
    }

    interface Job {

        void run() throws Exception;
    }

    private static Future<?> start(Job job) {
        var result = new FutureTask<>(() -> {
            job.run();
            return true;
        });
        Thread.ofPlatform().daemon().start(result);
        return result;
    }

    private static void callUnchecked(Callable<?> work) {
        try {
            work.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
