package dev.braid.spring.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientResponseException;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.registry.ImportHttpServices;
import reactor.core.publisher.Mono;

/** Tests that Spring's HTTP clients abort a call when the caller's context is cancelled, even outside tasks. */
@SpringBootTest(webEnvironment = WebEnvironment.NONE, properties = "spring.http.clients.imperative.factory=jdk")
class HttpClientsTest {

    /** A declarative HTTP client, implemented by Spring. */
    interface Prices {

        @GetExchange("/{phase}")
        String get(@org.springframework.web.bind.annotation.PathVariable String phase);
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @ImportHttpServices(group = "prices", types = Prices.class)
    static class Application {}

    private static final ExecutorService THREADS = Executors.newVirtualThreadPerTaskExecutor();
    private static final HttpServer SERVER = start();

    /** The context that the server cancels after receiving a request or sending part of the response. */
    private static final AtomicReference<CancellableContext> CONTEXT = new AtomicReference<>();

    private static final AtomicInteger REQUESTS = new AtomicInteger();

    private static HttpServer start() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.setExecutor(THREADS);
            server.createContext("/", HttpClientsTest::respond);
            server.start();
            return server;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void respond(HttpExchange exchange) throws IOException {
        REQUESTS.incrementAndGet();
        String phase = exchange.getRequestURI().getPath().substring(1);
        byte[] body = "tea ".repeat(5_000).getBytes(StandardCharsets.US_ASCII);
        try (exchange) {
            if (phase.equals("complete")) {
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
                return;
            }
            if (phase.equals("body")) {
                exchange.sendResponseHeaders(200, 2L * body.length);
                exchange.getResponseBody().write(body);
                exchange.getResponseBody().flush();
            }
            CONTEXT.get().cancel();
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the server is shutting down
        }
    }

    @AfterAll
    static void stop() {
        SERVER.stop(0);
        THREADS.shutdownNow();
    }

    @DynamicPropertySource
    static void setAddress(DynamicPropertyRegistry properties) {
        properties.add("spring.http.serviceclient.prices.base-url", HttpClientsTest::address);
    }

    private static String address() {
        return "http://localhost:" + SERVER.getAddress().getPort();
    }

    @Autowired
    private RestClient.Builder restClient;

    @Autowired
    private WebClient.Builder webClient;

    @Autowired
    private Prices prices;

    private String call(String client, String phase) {
        return switch (client) {
            case "RestClient" -> String.valueOf(restClient.build().get().uri(address() + "/" + phase).retrieve().body(String.class));
            case "WebClient" -> String.valueOf(webClient.build().get().uri(address() + "/" + phase).retrieve().bodyToMono(String.class).block());
            default -> prices.get(phase);
        };
    }

    static Stream<Arguments> calls() {
        return Stream.of("RestClient", "WebClient", "HTTP interface")
                .flatMap(client -> Stream.of("headers", "body").flatMap(phase -> Stream.of(
                        Arguments.of(client, phase, "platform", (Supplier<ThreadFactory>) () -> Thread.ofPlatform().factory()),
                        Arguments.of(client, phase, "virtual", (Supplier<ThreadFactory>) () -> Thread.ofVirtual().factory()))));
    }

    @ParameterizedTest(name = "{0}, waiting for the {1}, on a {2} thread")
    @MethodSource("calls")
    void P9_cancelling_the_context_aborts_a_call(String client, String phase, String kind, Supplier<ThreadFactory> threads)
            throws Exception {
        CancellableContext context = Context.current().withCancel();
        CONTEXT.set(context);
        var ended = new FutureTask<>(() -> {
            Throwable thrown = catchThrowable(() -> context.run(() -> call(client, phase)));
            assertThat(Thread.currentThread().isInterrupted()).as("the thread's interrupt status after the call").isFalse();
            // WebClient wraps a failure that arrives after the headers, and the cancellation may come before or after them.
            return thrown instanceof WebClientResponseException ? thrown.getCause() : thrown;
        });

        threads.get().newThread(ended).start();

        assertThat(ended.get()).as(kind).isInstanceOf(CancelledException.class);
    }

    /** On a platform thread, {@code HttpURLConnection} ignores interrupts and blocks until its own timeout. */
    @Test
    void P9_cancellation_aborts_an_HttpURLConnection_call_on_a_virtual_thread() throws InterruptedException {
        RestClient client = RestClient.builder().requestFactory(new ContextRequestFactory(new SimpleClientHttpRequestFactory())).build();
        CancellableContext context = Context.current().withCancel();
        CONTEXT.set(context);
        var thrown = new AtomicReference<Throwable>();

        Thread.ofVirtual()
                .start(() -> thrown.set(catchThrowable(
                        () -> context.run(() -> client.get().uri(address() + "/headers").retrieve().body(String.class)))))
                .join();

        assertThat(thrown.get()).isInstanceOf(CancelledException.class);
    }

    @Test
    void P9_cancellation_aborts_a_chain_of_calls_inside_callInterruptibly() {
        WebClient client = webClient.baseUrl(address()).build();
        CancellableContext context = Context.current().withCancel();
        CONTEXT.set(context);
        Mono<String> chain = client.get().uri("/complete").retrieve().bodyToMono(String.class)
                .flatMap(_ -> client.get().uri("/headers").retrieve().bodyToMono(String.class));

        assertThatThrownBy(() -> context.run(() -> Context.callInterruptibly(() -> String.valueOf(chain.block()))))
                .isInstanceOf(CancelledException.class);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void a_call_that_is_not_cancelled_receives_the_whole_response(String client) throws InterruptedException {
        assertThat(call(client, "complete")).hasSize(20_000);
        Context.current().withCancel().run(() -> assertThat(call(client, "complete")).hasSize(20_000));
        assertThat(FanOut.unlimited().call(() -> call(client, "complete"))).hasSize(20_000);
    }

    static Stream<String> clients() {
        return Stream.of("RestClient", "WebClient", "HTTP interface");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void nothing_is_sent_after_the_deadline(String client) throws InterruptedException {
        int before = REQUESTS.get();

        Context.current().withDeadline(Instant.EPOCH).run(() -> assertThatThrownBy(() -> call(client, "complete"))
                .isInstanceOf(DeadlineExceededException.class));

        assertThat(REQUESTS).hasValue(before);
    }

    @Test
    void a_body_is_streamed_to_the_server() {
        byte[] sent = "tea ".repeat(100_000).getBytes(StandardCharsets.US_ASCII);

        String response = restClient.build().post().uri(address() + "/complete").body(sent).retrieve().body(String.class);

        assertThat(response).hasSize(20_000);
    }

    @Test
    void the_winning_response_of_a_race_is_readable_after_the_losers_are_cancelled() throws Exception {
        InputStream body = FanOut.unlimited().firstSuccess(List.of("complete", "complete"), phase -> restClient.build()
                .get()
                .uri(address() + "/" + phase)
                .exchange((_, response) -> response.getBody(), false));

        assertThat(body.readAllBytes()).hasSize(20_000);
    }

    static Stream<Named<UnaryOperator<Mono<String>>>> sharingOperators() {
        return Stream.of(
                named("cache", Mono::cache),
                named("cache for an hour", call -> call.cache(Duration.ofHours(1))),
                named("cacheInvalidateIf", call -> call.cacheInvalidateIf(_ -> false)),
                named("cacheInvalidateWhen", call -> call.cacheInvalidateWhen(_ -> Mono.never())),
                named("share", Mono::share),
                named("Flux.cache", call -> call.flux().cache().single()),
                named("Flux.share", call -> call.flux().share().single()),
                named("a future, as in an asynchronous cache", call -> Mono.fromFuture(call::toFuture)));
    }

    /** If a shared call were aborted, the first caller's cancellation would be cached and thrown to all later callers. */
    @ParameterizedTest
    @MethodSource("sharingOperators")
    void a_shared_call_continues_when_its_first_subscriber_is_cancelled(UnaryOperator<Mono<String>> sharing) throws Exception {
        CancellableContext context = Context.current().withCancel();
        Mono<String> token = sharing.apply(
                webClient.build().get().uri(address() + "/complete").retrieve().bodyToMono(String.class).doFirst(context::cancel));

        context.run(() -> assertThat(token.block()).hasSize(20_000));
    }

    @Test
    void a_nonblocking_WebClient_call_continues_when_its_context_is_cancelled() {
        var response = new CompletableFuture<String>();
        CancellableContext context = Context.current().withCancel();

        assertThatCode(() -> context.run(() -> webClient.build().get().uri(address() + "/complete").retrieve().bodyToMono(String.class)
                        .doFirst(context::cancel).subscribe(response::complete, response::completeExceptionally)))
                .doesNotThrowAnyException();

        assertThat(response.join()).hasSize(20_000);
    }
}
