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

/** Spring's HTTP clients end with the context of the calling code, outside of tasks too. */
@SpringBootTest(webEnvironment = WebEnvironment.NONE, properties = "spring.http.clients.imperative.factory=jdk")
class HttpClientsTest {

    /** An HTTP interface. */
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

    /** Cancelled as soon as the server has got a request, or has sent a part of its answer. */
    private static final AtomicReference<CancellableContext> CONTEXT = new AtomicReference<>();

    private static final AtomicInteger REQUESTS = new AtomicInteger();

    private static HttpServer start() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.setExecutor(THREADS);
            server.createContext("/", HttpClientsTest::answer);
            server.start();
            return server;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void answer(HttpExchange exchange) throws IOException {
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
            Thread.currentThread().interrupt(); // the test has ended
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
    void P9_a_call_ends_with_its_context(String client, String phase, String kind, Supplier<ThreadFactory> threads) throws Exception {
        CancellableContext context = Context.current().withCancel();
        CONTEXT.set(context);
        var ended = new FutureTask<>(() -> {
            Throwable thrown = catchThrowable(() -> context.run(() -> call(client, phase)));
            assertThat(Thread.currentThread().isInterrupted()).as("an interrupt of Braid's is pending").isFalse();
            // WebClient wraps a failure that arrives after the headers, and the cancellation may come before or after them.
            return thrown instanceof WebClientResponseException ? thrown.getCause() : thrown;
        });

        threads.get().newThread(ended).start();

        assertThat(ended.get()).as(kind).isInstanceOf(CancelledException.class);
    }

    /** On a platform thread, nothing ends such a call before its own time-out. */
    @Test
    void P9_on_a_virtual_thread_a_call_by_an_http_url_connection_ends_too() throws InterruptedException {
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
    void P9_a_chain_of_calls_ends_with_its_context_where_that_may_interrupt_it() {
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
    void a_call_that_is_not_cancelled_has_its_whole_answer(String client) throws InterruptedException {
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

        String answer = restClient.build().post().uri(address() + "/complete").body(sent).retrieve().body(String.class);

        assertThat(answer).hasSize(20_000);
    }

    @Test
    void the_first_answer_of_a_race_can_be_read_after_the_others_were_cancelled() throws Exception {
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

    /** Otherwise the cancellation of the first caller would be cached, and thrown to all later ones. */
    @ParameterizedTest
    @MethodSource("sharingOperators")
    void a_call_that_other_subscribers_may_share_outlasts_the_context_of_the_first(UnaryOperator<Mono<String>> sharing) throws Exception {
        CancellableContext context = Context.current().withCancel();
        Mono<String> token = sharing.apply(
                webClient.build().get().uri(address() + "/complete").retrieve().bodyToMono(String.class).doFirst(context::cancel));

        context.run(() -> assertThat(token.block()).hasSize(20_000));
    }

    @Test
    void a_call_of_a_web_client_that_nobody_waits_for_may_outlast_its_context() {
        var answer = new CompletableFuture<String>();
        CancellableContext context = Context.current().withCancel();

        assertThatCode(() -> context.run(() -> webClient.build().get().uri(address() + "/complete").retrieve().bodyToMono(String.class)
                        .doFirst(context::cancel).subscribe(answer::complete, answer::completeExceptionally)))
                .doesNotThrowAnyException();

        assertThat(answer.join()).hasSize(20_000);
    }
}
