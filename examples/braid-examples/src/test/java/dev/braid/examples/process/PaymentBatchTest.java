package dev.braid.examples.process;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.test.internal.Seeds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class PaymentBatchTest {

    private static final List<String> PAYMENTS = IntStream.range(0, 120).mapToObj(i -> "payment-" + i).toList();

    /** The idempotency key of each request that the server has accepted. The server does not deduplicate them. */
    private final Queue<String> charged = new ConcurrentLinkedQueue<>();

    /** The payments whose next request is refused. */
    private final Set<String> refusedOnce = ConcurrentHashMap.newKeySet();

    /** Replaced by the test before each run of the program. */
    private volatile Stop stop = new Stop(0);

    private HttpServer server;
    @SuppressWarnings("NullAway.Init") // each test starts it
    private Process program;

    @TempDir
    Path directory;

    /** Holds back the responses from a given payment onward, so that the signal arrives while payments are in flight. */
    private record Stop(CountDownLatch payments, CountDownLatch signal) {

        Stop(int payments) {
            this(new CountDownLatch(payments), new CountDownLatch(Math.min(payments, 1)));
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
    void stopServer() {
        stop.signal().countDown();
        server.stop(0);
        if (program != null) {
            program.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void a_batch_that_is_stopped_twice_and_rerun_sends_each_payment_exactly_once(int retries) throws Exception {
        long seed = Seeds.ofSchedule("PaymentBatchTest" + retries);
        var random = new Random(seed);
        Files.write(directory.resolve("payments"), PAYMENTS);
        if (retries > 0) {
            PAYMENTS.stream().filter(_ -> random.nextInt(4) == 0).forEach(refusedOnce::add);
        }

        for (int run = 0; run < 2 && charged.size() < PAYMENTS.size(); run++) {
            stop = new Stop(1 + random.nextInt(Math.ceilDiv(PAYMENTS.size() - charged.size(), 2)));
            start(Stoppable.class, retries);
            stop.payments().await();
            program.toHandle().destroy(); // sends SIGTERM without closing the output stream
            assertThat(program.inputReader().lines().anyMatch("stopping"::equals)).isTrue();
            stop.signal().countDown();

            assertThat(program.waitFor()).isEqualTo(143);
            assertThat(program.inputReader().lines()).noneMatch("all paid"::equals).anyMatch(line -> line.contains("JVM is shutting down"));
            assertThat(Files.readAllLines(directory.resolve("journal"))).as("seed %#x", seed).containsExactlyInAnyOrderElementsOf(charged);
        }
        start(retries == 0 ? PaymentBatch.class : Stoppable.class, retries);

        assertThat(program.waitFor()).isZero();
        assertThat(program.inputReader().lines()).contains("all paid");
        assertThat(charged).as("seed %#x", seed).containsExactlyInAnyOrderElementsOf(PAYMENTS);
    }

    private void start(Class<?> main, int retries) throws IOException {
        String service = "http://127.0.0.1:" + server.getAddress().getPort();
        program = ChildJvm.shortLived().command(main, service, "payments", "journal", "" + retries).directory(directory.toFile()).start();
    }

    private void respond(HttpExchange exchange) throws IOException, InterruptedException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
            if (refusedOnce.remove(key)) {
                exchange.sendResponseHeaders(503, -1);
                return;
            }
            charged.add(key);
            Stop current = stop;
            current.payments().countDown();
            if (current.payments().getCount() == 0) {
                current.signal().await();
            }
            Thread.sleep(20); // simulates the bank
            exchange.sendResponseHeaders(204, -1);
        }
    }

    /** The batch with a retry, and with a grace period that no machine is too slow for. */
    interface Stoppable {

        static void main(String[] args) throws Exception {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> IO.println("stopping")));
            int retries = Integer.parseInt(args[3]);
            FanOut policy = retries == 0 ? FanOut.limit(8) : FanOut.limit(8).withRetry(Retry.times(retries));
            try (var http = HttpClient.newHttpClient()) {
                new PaymentBatch(http, URI.create(args[0]), Path.of(args[2])).pay(Files.readAllLines(Path.of(args[1])), policy, ofHours(1));
            }
        }
    }
}
