package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import jakarta.servlet.http.HttpSession;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.annotation.RequestScope;
import org.springframework.web.context.annotation.SessionScope;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/** Tests request-scoped and session-scoped beans that are first used in tasks. */
class ScopedBeansTest {

    private static final List<Integer> TWO = List.of(1, 2);
    private static final Controller CONTROLLER = new Controller();

    private static TestServer server;
    private static FanOut policy;

    /** The threads that have started to look up a bean. */
    private final List<Thread> racers = new CopyOnWriteArrayList<>();

    static class Notes implements DisposableBean {

        private final AtomicInteger destroyed = new AtomicInteger();

        Notes(String name) throws Exception {
            CONTROLLER.created.add(this);
            CONTROLLER.constructors.getOrDefault(name, () -> true).call();
        }

        @Override
        public void destroy() {
            destroyed.incrementAndGet();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(BraidPropagationAutoConfiguration.class)
    static class Beans {

        @Bean
        @RequestScope
        Notes notes() throws Exception {
            return new Notes("notes");
        }

        @Bean
        @RequestScope
        Notes report() throws Exception {
            return new Notes("report");
        }

        @Bean
        @SessionScope
        Notes cart() throws Exception {
            return new Notes("cart");
        }

        @Bean
        @SessionScope
        Notes login() throws Exception {
            return new Notes("login");
        }
    }

    @RestController
    static class Controller implements ServletRequestListener {

        private final List<Notes> created = new CopyOnWriteArrayList<>();
        private final Map<String, Callable<?>> constructors = new ConcurrentHashMap<>();
        private final Semaphore finished = new Semaphore(0);
        private volatile Runnable handler = () -> {};

        @GetMapping("/blocking")
        void blocking() {
            handler.run();
        }

        @GetMapping("/callable")
        Callable<String> callable() {
            return Executors.callable(handler, "done");
        }

        @GetMapping("/body")
        StreamingResponseBody body() {
            return _ -> handler.run();
        }

        @Override
        public void requestDestroyed(ServletRequestEvent event) {
            finished.release();
        }
    }

    @BeforeAll
    static void start() {
        server = TestServer.startWith(List.of(Beans.class), CONTROLLER, "spring.mvc.async.request-timeout=1h");
        policy = server.application().getBean(FanOut.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void reset() {
        CONTROLLER.created.clear();
        CONTROLLER.constructors.clear();
        RequestContextHolder.resetRequestAttributes();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/blocking", "/callable", "/body"})
    void P11_tasks_and_their_caller_share_one_instance_that_is_destroyed_once(String path) throws Exception {
        CONTROLLER.constructors.put("notes", this::awaitRival);

        inRequest(path, () -> assertThat(policy.map(TWO, _ -> race("notes"))).containsOnly(use("notes")));

        assertDestroyedOnce(1);
    }

    @Test
    void P11_nested_runs_share_one_request_bean_instance() throws Exception {
        CONTROLLER.constructors.put("notes", this::awaitRival);

        inRequest("/blocking", () -> policy.map(TWO, _ -> policy.call(() -> race("notes"))));

        assertDestroyedOnce(1);
    }

    @Test
    void P11_a_caller_and_its_fork_get_the_same_instance_when_they_race_to_create_a_bean() throws Exception {
        CONTROLLER.constructors.put("notes", this::awaitRival);

        inRequest("/blocking", () -> raceWithFork("notes"));

        assertDestroyedOnce(1);
    }

    @Test
    void a_bean_constructor_can_fork_tasks_that_use_another_scoped_bean() throws Exception {
        CONTROLLER.constructors.put("report", () -> raceWithFork("notes"));
        CONTROLLER.constructors.put("notes", this::awaitRival);

        inRequest("/blocking", () -> policy.map(TWO, _ -> use("report")));

        assertDestroyedOnce(2);
    }

    @Test
    void dependencies_between_request_beans_and_session_beans_do_not_deadlock() throws Exception {
        CONTROLLER.constructors.put("notes", () -> awaitRival() + use("login"));
        CONTROLLER.constructors.put("cart", () -> awaitRival() + use("notes"));

        inRequest("/blocking", () -> policy.map(List.of("notes", "cart"), this::race));

        assertThat(CONTROLLER.created).hasSize(3);
    }

    @Test
    void P11_concurrent_lookups_of_a_session_bean_create_only_one_session() throws Exception {
        var sessions = new CopyOnWriteArrayList<HttpSession>();
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(new MockHttpServletRequest() {
            @Override
            public @Nullable HttpSession getSession(boolean create) {
                if (create && sessions.isEmpty()) {
                    awaitRival();
                    sessions.add(new MockHttpSession());
                }
                return sessions.isEmpty() ? null : sessions.getLast();
            }
        }));

        raceWithFork("cart");

        assertThat(sessions).hasSize(1);
        assertThat(CONTROLLER.created).hasSize(1);
    }

    @Test
    void a_task_that_waits_for_a_bean_can_be_cancelled() throws Exception {
        var creating = new CountDownLatch(1);
        var cancelled = new CountDownLatch(1);
        CancellableContext waiter = Context.detached().withCancel();
        CONTROLLER.constructors.put("notes", () -> {
            creating.countDown();
            awaitRival();
            waiter.cancel();
            return cancelled.await(1, TimeUnit.DAYS);
        });

        inRequest("/blocking", () -> policy.scope(scope -> {
            var _ = scope.fork(() -> race("notes"));
            creating.await();
            assertThatThrownBy(() -> waiter.call(() -> policy.call(() -> race("notes")))).isInstanceOf(CancelledException.class);
            cancelled.countDown();
            return true;
        }));

        assertDestroyedOnce(1);
    }

    @Test
    void a_stream_can_still_use_request_beans_after_the_dispatch_has_completed() {
        var attributes = new ServletRequestAttributes(new MockHttpServletRequest());
        RequestContextHolder.setRequestAttributes(attributes);
        String callers = use("notes");

        try (Stream<String> results = policy.stream(TWO, _ -> use("notes"))) {
            attributes.requestCompleted();
            assertThat(results.toList()).containsOnly(callers);
        }
    }

    private static void inRequest(String path, Callable<?> handler) throws Exception {
        var result = new FutureTask<>(handler);
        CONTROLLER.handler = result;
        int status = server.get(path).statusCode();
        CONTROLLER.finished.acquire();
        assertThat(status).isEqualTo(200);
        result.get();
    }

    private String raceWithFork(String bean) throws Exception {
        return policy.scope(scope -> {
            var _ = scope.fork(() -> race(bean));
            return race(bean);
        });
    }

    private String race(String bean) {
        racers.add(Thread.currentThread());
        return use(bean);
    }

    /** Calls the bean through its proxy, and returns the identity of the instance. */
    private static String use(String bean) {
        return server.application().getBean(bean).toString();
    }

    /** Waits until the other racing thread blocks, either on a lock or, if locking is broken, in this same method. */
    private boolean awaitRival() {
        Thread self = Thread.currentThread();
        await().pollInterval(Duration.ofMillis(2)).atMost(Duration.ofMinutes(10))
                .until(() -> racers.stream().anyMatch(racer -> racer != self && racer.getState() != Thread.State.RUNNABLE));
        return true;
    }

    private static void assertDestroyedOnce(int instances) {
        assertThat(CONTROLLER.created).hasSize(instances).allSatisfy(notes -> assertThat(notes.destroyed).hasValue(1));
    }
}
