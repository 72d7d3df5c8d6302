package dev.braid.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.Rate;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.internal.attempt.AttemptAccess;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's batch against a local server that has a quota and counts its requests. */
class QuotaBatchTest {

    private static final Duration WINDOW = ofHours(1);
    private static final int REPLICAS = 4;
    private static final int IN_FLIGHT = 4;

    /** Keeps a slow machine from causing a timeout or the end of a window. */
    private static final Map<String, String> PATIENT = Map.of(
            "ofMinutes(1)", "ofHours(1)",
            "ofSeconds(60)", "ofDays(1)",
            "ofSeconds(20)", "ofDays(1)");

    private final StoppedClock clock = new StoppedClock();
    private final List<Process> processes = new ArrayList<>();
    private final List<Replica> replicas = new ArrayList<>();

    /** The path of each request that the server has answered with status 200. */
    private final Queue<String> served = new ConcurrentLinkedQueue<>();

    /** The status of the next response for a path, whatever the quota. */
    private final Map<String, Integer> errors = new ConcurrentHashMap<>();

    /** Replaced by the test, and read by the server. */
    private volatile Window window = new Window(1_000);

    private HttpServer server;

    @TempDir
    Path directory;

    /** One window of the quota. Its responses are held back from the request number {@code holdFrom} until {@code release} opens. */
    private record Window(int quota, int holdFrom, AtomicInteger requests, CountDownLatch release) {

        Window(int quota, int holdFrom) {
            this(quota, holdFrom, new AtomicInteger(), new CountDownLatch(1));
        }

        Window(int quota) {
            this(quota, Integer.MAX_VALUE);
        }

        int rejections() {
            return Math.max(0, requests.get() - quota);
        }

        void awaitRequests(int count) throws InterruptedException {
            while (requests.get() < count) {
                Thread.sleep(1);
            }
        }
    }

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", exchange -> Context.runUnchecked(() -> respond(exchange)));
        server.start();
    }

    @AfterEach
    void stopAll() {
        replicas.forEach(Replica::stop);
        processes.forEach(Process::destroyForcibly);
        window.release().countDown();
        server.stop(0);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
    void a_batch_that_is_stopped_twice_and_rerun_fetches_each_url_exactly_once() throws Exception {
        compile(Map.of(
                "ofMillis(500)", "ofMillis(1)",
                "    Path results", "Runtime.getRuntime().addShutdownHook(new Thread(() -> IO.println(\"stopping\"))); Path results"));
        List<String> paths = writeUrls("urls", 200);
        errors.putAll(Map.of(paths.get(1), 429, paths.get(15), 503, paths.get(190), 429));

        for (int run = 0; run < 2 && served.size() + 20 <= paths.size(); run++) {
            window = new Window(1_000, 20);
            Process program = start();
            window.awaitRequests(20);
            program.toHandle().destroy(); // sends SIGTERM without closing the output stream
            assertThat(program.inputReader().lines().anyMatch("stopping"::equals)).isTrue();
            window.release().countDown();

            assertThat(program.inputReader().readAllAsString()).contains("run again to continue").doesNotContain("Exception");
            assertThat(program.waitFor()).isEqualTo(143);
            assertSaved(List.copyOf(served));
        }
        Process last = start();
        assertThat(last.inputReader().readAllAsString()).doesNotContain("stopped", "Exception");
        assertThat(last.waitFor()).isZero();

        assertThat(served).containsExactlyInAnyOrderElementsOf(paths);
        assertSaved(paths);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
    void a_batch_that_has_used_up_its_quota_stops_without_waiting_for_the_reset() throws Exception {
        compile(Map.of());
        writeUrls("urls", 200);
        window = new Window(30);

        Process program = start();
        window.awaitRequests(30);
        program.toHandle().destroy();

        assertThat(program.waitFor()).isEqualTo(143);
        assertThat(window.requests()).hasValue(30);
        assertSaved(List.copyOf(served));
    }

    @Test
    void a_permanent_failure_is_not_retried_and_loses_no_response() throws Exception {
        compile(Map.of());
        errors.put(writeUrls("urls", 200).get(20), 404);

        Process program = start();

        assertThat(program.inputReader().readAllAsString()).contains("/urls/20: HTTP 404");
        assertThat(program.waitFor()).isEqualTo(1);
        assertThat(served).doesNotContain("/urls/20");
        assertSaved(List.copyOf(served));
    }

    @Test
    void four_replicas_share_one_quota_although_one_restarts_in_the_middle_of_a_window() throws Exception {
        compile(Map.of(
                "FanOut.limit(64)", "FanOut.limit(" + IN_FLIGHT + ")",
                "Permits.adaptive(2, 64)", "Permits.of(" + IN_FLIGHT + ")",
                "final Rate quota", "final AtomicInteger retries = new AtomicInteger(); final Rate quota",
                ".onTimeout()", ".onTimeout().onRetry((_, _, _) -> retries.incrementAndGet())",
                "void main(", "public Object[] parts() { return new Object[] {quota, retries}; } public void main("));
        try (var classes = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            window = new Window(100, 41);
            for (int i = 0; i < REPLICAS; i++) {
                writeUrls("urls" + i, 400);
                replicas.add(new Replica(classes, "urls" + i));
            }
            window.awaitRequests(40 + REPLICAS * IN_FLIGHT);
            replicas.removeFirst().stop();
            replicas.add(new Replica(classes, "urls0"));
            window.release().countDown();

            for (int number = 1; number <= 3; number++) {
                for (Replica replica : replicas) {
                    replica.awaitBlockedOrInBackoff();
                }
                while (window.rejections() <= REPLICAS * IN_FLIGHT && !replicas.stream().allMatch(Replica::isBlocked)) {
                    clock.waiting().stream().filter(delay -> delay.toSeconds() < 5).findFirst().ifPresent(clock::advance);
                    Thread.sleep(1);
                }

                assertThat(window.rejections()).as("rejections in window %d", number).isLessThanOrEqualTo(REPLICAS * IN_FLIGHT);
                assertThat(window.requests()).as("requests in window %d", number).hasValueGreaterThanOrEqualTo(90);
                replicas.forEach(replica -> replica.retries.set(0));
                window = new Window(100);
                clock.advance(WINDOW.plus(ofSeconds(1)));
            }
        }
    }

    /** An instance of the program, with a rate of its own, that runs in this JVM on the stopped clock. */
    private final class Replica {

        final AtomicInteger retries;

        private final Rate rate;
        private final CancellableContext life;
        private final FutureTask<Object> program;

        Replica(ClassLoader classes, String urls) throws Exception {
            var constructor = classes.loadClass("Main").getDeclaredConstructor();
            constructor.setAccessible(true);
            Object main = constructor.newInstance();
            Object[] parts = (Object[]) invoke(main, "parts");
            rate = (Rate) parts[0];
            retries = (AtomicInteger) parts[1];
            life = clock.call(() -> Context.current().withCancel());
            String[] args = {directory.resolve(urls).toString(), directory.resolve("results").toString()};
            program = new FutureTask<>(() -> life.call(() -> invoke(main, "main", (Object) args)));
            Thread.startVirtualThread(program);
        }

        private static Object invoke(Object main, String name, Object... args) throws ReflectiveOperationException {
            var method = main.getClass().getDeclaredMethod(name, Stream.of(args).map(Object::getClass).toArray(Class<?>[]::new));
            method.setAccessible(true);
            return method.invoke(main, args);
        }

        boolean isBlocked() {
            return waiting() == IN_FLIGHT;
        }

        void awaitBlockedOrInBackoff() throws InterruptedException {
            while (retries.get() + waiting() < IN_FLIGHT) {
                assertThat(program).isNotDone();
                Thread.sleep(1);
            }
        }

        private int waiting() {
            return AttemptAccess.RATE.get().apply(rate).limiter().waiting();
        }

        void stop() {
            life.cancel();
            assertThatCode(program::get).doesNotThrowAnyException();
        }
    }

    private void compile(Map<String, String> edits) throws IOException {
        Map<String, String> all = new HashMap<>(PATIENT);
        all.putAll(edits);
        SnippetsTest.compile(new Snippet("batch", AdaptedSnippetsTest.edited("recipes.md", "against an API quota", all), ""), directory);
    }

    /** Writes a list of URLs to a file, and returns their paths. */
    private List<String> writeUrls(String name, int count) throws IOException {
        List<String> paths = IntStream.range(0, count).mapToObj(i -> "/" + name + "/" + i).toList();
        Files.write(directory.resolve(name), paths.stream().map(this::url).toList());
        return paths;
    }

    private String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private Process start() throws IOException, ClassNotFoundException {
        try (var classes = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            processes.add(ChildJvm.shortLived()
                    .classPath(directory + File.pathSeparator + System.getProperty("java.class.path"))
                    .command(classes.loadClass("Main"), "urls", "results")
                    .directory(directory.toFile())
                    .start());
        }
        return processes.getLast();
    }

    private void assertSaved(List<String> paths) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("results"))) {
            assertThat(files).hasSameSizeAs(paths);
        }
        assertThat(paths).allSatisfy(path ->
                assertThat(directory.resolve("results").resolve(UUID.nameUUIDFromBytes(url(path).getBytes(UTF_8)).toString()))
                        .hasContent(path));
    }

    private void respond(HttpExchange exchange) throws IOException, InterruptedException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            Window current = window;
            int number = current.requests().incrementAndGet();
            int status = Objects.requireNonNullElse(errors.remove(path), number <= current.quota() ? 200 : 429);
            if (status == 200) {
                served.add(path);
            }
            if (number >= current.holdFrom()) {
                current.release().await();
            }
            exchange.getResponseHeaders().add("X-RateLimit-Limit", String.valueOf(current.quota()));
            exchange.getResponseHeaders().add("X-RateLimit-Remaining", String.valueOf(Math.max(0, current.quota() - number)));
            exchange.getResponseHeaders().add("X-RateLimit-Reset", String.valueOf(Instant.now().plus(WINDOW).getEpochSecond()));
            exchange.sendResponseHeaders(status, path.length());
            exchange.getResponseBody().write(path.getBytes(UTF_8));
        }
    }
}
