package dev.braid.spring.shutdown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.spring.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tests what happens to runs when the application context is closed, for example on SIGTERM. */
@ExtendWith(OutputCaptureExtension.class)
class ShutdownTest {

    private static final List<Integer> TWO = List.of(1, 2);

    /**
     * A controller that also simulates a connection pool, which must not be destroyed while tasks use it. It stores each request's result
     * for the test, because Tomcat may close the connection after the servlet returns but before the response is sent.
     */
    @RestController
    static class Controller implements DisposableBean {

        private static final FanOut CONSTANT = FanOut.unlimited().withName("in-request");

        private final CompletableFuture<List<Integer>> result = new CompletableFuture<>();
        private final CountDownLatch entered = new CountDownLatch(1);
        private final CountDownLatch closing = new CountDownLatch(1);
        private final CountDownLatch working = new CountDownLatch(4);
        private final AtomicInteger ended = new AtomicInteger();
        private int endedBeforeDestroy;

        @GetMapping("/late")
        void startLate() {
            complete(result, () -> {
                entered.countDown();
                closing.await();
                return CONSTANT.map(TWO, i -> i);
            });
        }

        @GetMapping("/work")
        void work() {
            complete(result, () -> work(CONSTANT));
        }

        List<Integer> work(FanOut policy) throws InterruptedException {
            return policy.map(TWO, i -> {
                try {
                    working.countDown();
                    new CountDownLatch(1).await();
                    return i;
                } finally {
                    Context.shielded().run(() -> Context.sleep(Duration.ofMillis(200))); // simulate slow cleanup
                    ended.incrementAndGet();
                }
            });
        }

        @Override
        public void destroy() {
            endedBeforeDestroy = ended.get();
        }
    }

    /** Starts a run in lifecycle phase 0, before {@link ShutdownLifecycle} has started. */
    private static final class CacheWarmer implements Lifecycle {

        private final FanOut policy;
        private List<Integer> entries = List.of();

        CacheWarmer(FanOut policy) {
            this.policy = policy;
        }

        @Override
        public void start() {
            entries = policy.stream(TWO, i -> i).sorted().toList();
        }

        @Override
        public void stop() {
            entries = List.of();
        }

        @Override
        public boolean isRunning() {
            return !entries.isEmpty();
        }
    }

    /** A queue consumer that handles one last message on its own thread while it is being stopped. */
    private static final class Consumer implements SmartLifecycle {

        private final CompletableFuture<List<Integer>> lastMessage = new CompletableFuture<>();
        private final FanOut policy;
        private final int phase;

        Consumer(FanOut policy, int phase) {
            this.policy = policy;
            this.phase = phase;
        }

        @Override
        public int getPhase() {
            return phase;
        }

        @Override
        public void start() {}

        @Override
        public void stop() {
            CompletableFuture.runAsync(() -> complete(lastMessage, () -> policy.map(TWO, i -> i)), Thread.ofPlatform()::start).join();
        }

        @Override
        public boolean isRunning() {
            return !lastMessage.isDone();
        }
    }

    private static <R> void complete(CompletableFuture<R> result, Callable<R> call) {
        try {
            result.complete(call.call());
        } catch (Exception e) {
            result.completeExceptionally(e);
        }
    }

    private static <R> Future<R> start(Callable<R> call) {
        var result = new FutureTask<>(call);
        Thread.startVirtualThread(result);
        return result;
    }

    @Test
    void an_active_request_can_start_runs_during_shutdown_but_other_callers_are_rejected() throws Exception {
        Controller controller = new Controller();
        try (TestServer server = TestServer.start(controller)) {
            FanOut policy = server.application().getBean(FanOut.class);
            var _ = start(() -> server.get("/late"));
            controller.entered.await();

            var closed = start(() -> {
                server.application().close();
                return true;
            });
            assertThatThrownBy(() -> {
                        while (true) { // calls succeed until the shutdown has started
                            policy.map(TWO, i -> i);
                        }
                    })
                    .isInstanceOf(CancelledException.class)
                    .hasMessageContaining("the application is shutting down");
            controller.closing.countDown();

            assertThat(controller.result.get()).isEqualTo(TWO);
            assertThat(closed.get()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"braid.shutdown.time-to-cancel=3599900ms", "braid.shutdown.time-to-cancel=2h", "server.shutdown=immediate"})
    void P1_tasks_are_cancelled_and_joined_before_beans_are_destroyed(String property) throws Exception {
        Controller controller = new Controller();
        try (TestServer server = TestServer.start(controller, "spring.lifecycle.timeout-per-shutdown-phase=1h", property)) {
            FanOut policy = server.application().getBean(FanOut.class);
            var _ = start(() -> server.get("/work"));
            var job = start(() -> controller.work(policy));
            controller.working.await();

            server.application().close();

            assertThat(controller.endedBeforeDestroy).isEqualTo(4);
            assertThatThrownBy(job::get).hasCauseInstanceOf(CancelledException.class);
            assertThatThrownBy(controller.result::get).hasCauseInstanceOf(CancelledException.class);
        }
    }

    @Test
    void a_consumer_can_finish_its_messages_only_if_it_stops_in_a_phase_before_Braid() throws Exception {
        try (TestServer server = TestServer.start(new Controller())) {
            FanOut policy = server.application().getBean(FanOut.class);
            var early = new Consumer(policy, SmartLifecycle.DEFAULT_PHASE);
            var late = new Consumer(policy, SmartLifecycle.DEFAULT_PHASE - 1025);
            server.application().getBeanFactory().registerSingleton("early", early);
            server.application().getBeanFactory().registerSingleton("late", late);

            server.application().close();

            assertThat(early.lastMessage).isCompletedWithValue(TWO);
            assertThatThrownBy(late.lastMessage::get).hasCauseInstanceOf(CancelledException.class);
        }
    }

    @Test
    void a_task_that_ignores_interrupts_is_logged_and_does_not_block_shutdown_forever(CapturedOutput output) throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        TestServer server = TestServer.start(new Controller(), "spring.lifecycle.timeout-per-shutdown-phase=200ms");
        FanOut policy = server.application().getBean(FanOut.class).withName("stubborn");
        var job = start(() -> policy.map(List.of(1), _ -> {
            running.countDown();
            while (release.getCount() > 0) {
                try {
                    release.await();
                } catch (InterruptedException e) {
                    // This task deliberately ignores interrupts.
                }
            }
            return 1;
        }));
        running.await();

        server.close();

        assertThat(job.isDone()).isFalse();
        await().forever().untilAsserted(() -> assertThat(output).contains("shutdown but have not finished", "stubborn/0", "ShutdownTest"));
        release.countDown();
        assertThatThrownBy(job::get).hasCauseInstanceOf(CancelledException.class);
    }

    @Test
    void shutdown_does_not_affect_another_application_in_the_same_jvm() throws Exception {
        Controller controller = new Controller();
        try (TestServer server = TestServer.start(controller)) {
            FanOut policy = server.application().getBean(FanOut.class);
            CountDownLatch closed = new CountDownLatch(1);
            CountDownLatch running = new CountDownLatch(1);
            var job = start(() -> policy.map(List.of(1), i -> {
                running.countDown();
                closed.await();
                return i;
            }));
            running.await();

            TestServer.start(new Controller(), "server.shutdown=immediate").close();
            closed.countDown();

            assertThat(job.get()).containsExactly(1);
        }
    }

    @Test
    void a_restarted_application_accepts_runs_again() throws Exception {
        try (TestServer server = TestServer.start(new Controller())) {
            FanOut policy = server.application().getBean(FanOut.class);
            server.application().stop();
            assertThatThrownBy(() -> policy.map(TWO, i -> i)).isInstanceOf(CancelledException.class);
            var cache = new CacheWarmer(policy);
            server.application().getBeanFactory().registerSingleton("cache", cache);
            server.application().start();
            assertThat(cache.entries).isEqualTo(TWO);
            assertThat(policy.map(TWO, i -> i)).isEqualTo(TWO);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1s"})
    void the_timeToCancel_property_must_be_positive(String time) {
        assertThatThrownBy(() -> TestServer.start(new Controller(), "braid.shutdown.time-to-cancel=" + time).close())
                .rootCause()
                .hasMessageContaining("braid.shutdown.time-to-cancel")
                .hasMessageContaining("must be positive");
    }

    @Test
    void braid_shuts_down_in_the_same_phase_as_the_web_server() {
        assertThat(ShutdownLifecycle.PHASE).isEqualTo(WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE);
    }
}
