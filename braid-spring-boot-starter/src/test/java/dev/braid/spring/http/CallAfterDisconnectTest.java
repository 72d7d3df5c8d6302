package dev.braid.spring.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.opentelemetry.outgoing.IncomingGrpc;
import dev.braid.spring.TestServer;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.http.client.autoconfigure.HttpClientAutoConfiguration;
import org.springframework.boot.http.client.autoconfigure.imperative.ImperativeHttpClientAutoConfiguration;
import org.springframework.boot.restclient.autoconfigure.RestClientAutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/** Tests that a client disconnect does not abort HTTP calls made outside tasks, whereas deadlines and shutdown do. */
class CallAfterDisconnectTest {

    interface Audit {

        @GetExchange("/audit")
        String write();
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        BraidHttpClientAutoConfiguration.class,
        HttpClientAutoConfiguration.class,
        ImperativeHttpClientAutoConfiguration.class,
        RestClientAutoConfiguration.class
    })
    static class Clients {}

    @RestController
    static class Controller {

        /** Keyed by test ID, because a cancelled call may not reach the server until the next test is running. */
        private final Map<String, Runnable> audits = new ConcurrentHashMap<>();

        private volatile Runnable onDownload = () -> {};

        @GetMapping("/{test}/audit")
        String audit(@PathVariable String test) {
            audits.getOrDefault(test, () -> {}).run();
            return "written";
        }

        @GetMapping("/download")
        void download() {
            onDownload.run();
        }

        @GetMapping("/callable")
        Callable<Object> callable() {
            return Executors.callable(onDownload);
        }
    }

    private static final Controller CONTROLLER = new Controller();

    private static TestServer server;

    private final String id = UUID.randomUUID().toString();
    private final CompletableFuture<Boolean> testFinished = new CompletableFuture<>();

    /** The current request's response. Flushing it throws, which simulates a client disconnect. */
    private final CompletableFuture<ServletResponse> response = new CompletableFuture<>();

    private Runnable onAudit = () -> {};

    @BeforeAll
    static void start() {
        server = TestServer.startWith(List.of(Clients.class), CONTROLLER,
                "spring.http.clients.imperative.factory=jdk", "braid.web.timeout-header=timeout", "server.shutdown=immediate");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void releaseAudits() {
        testFinished.complete(true);
    }

    static Stream<String> clients() {
        return Stream.of("RestClient", "WebClient", "HTTP interface");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void a_call_after_the_disconnect_succeeds(String client) throws Exception {
        assertThat(afterDisconnect(() -> audit(client))).isEqualTo("written");
    }

    @ParameterizedTest
    @CsvSource({"RestClient, /download", "WebClient, /download", "RestClient, /callable", "WebClient, /callable"})
    void a_call_in_progress_survives_the_disconnect(String client, String path) throws Exception {
        onAudit = this::disconnect;

        assertThat(inRequest(path, "1h", () -> audit(client) + " " + Context.current().isCancelled())).isEqualTo("written true");
    }

    @Test
    void a_call_succeeds_on_another_thread_that_uses_the_request_context() throws Exception {
        Context request = afterDisconnect(Context::current);

        request.run(() -> assertThat(audit("RestClient")).isEqualTo("written"));
    }

    @ParameterizedTest
    @MethodSource("clients")
    void the_deadline_still_cancels_a_call(String client) {
        onAudit = testFinished::join;

        assertThatThrownBy(() -> inRequest("/download", "100ms", () -> {
            disconnect();
            return audit(client);
        })).hasCauseInstanceOf(DeadlineExceededException.class);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void the_shutdown_still_cancels_a_call(String client) {
        Lifecycle shutdown = server.application().getBean("braidShutdownLifecycle", Lifecycle.class);
        onAudit = () -> {
            shutdown.stop();
            testFinished.join();
        };
        try {
            assertThatThrownBy(() -> afterDisconnect(() -> audit(client))).hasRootCauseMessage("the application is shutting down");
        } finally {
            shutdown.start();
        }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void the_disconnect_still_cancels_a_call_in_a_derived_context(String client) {
        assertThatThrownBy(() -> afterDisconnect(() -> Context.current().withCancel().call(() -> audit(client))))
                .hasCauseInstanceOf(CancelledException.class);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void the_disconnect_still_cancels_a_call_in_a_task(String client) {
        onAudit = () -> {
            disconnect();
            testFinished.join();
        };

        assertThatThrownBy(() -> inRequest("/download", "1h", () -> FanOut.unlimited().call(() -> audit(client))))
                .hasCauseInstanceOf(CancelledException.class);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void a_call_succeeds_in_a_gRPC_handler_whose_client_has_disconnected(String client) throws Exception {
        var handler = new FutureTask<>(() -> audit(client) + " " + Context.current().isCancelled());
        var rpc = io.grpc.Context.current().withCancellation();
        rpc.cancel(new IOException("the client left"));

        rpc.call(() -> IncomingGrpc.interceptor().interceptCall(null, new Metadata(), (_, _) -> {
            handler.run();
            return new ServerCall.Listener<Object>() {};
        }));

        assertThat(handler.get()).isEqualTo("written true");
    }

    private <R> R afterDisconnect(Callable<R> handler) throws Exception {
        return inRequest("/download", "1h", () -> {
            disconnect();
            assertThat(Context.current().isCancelled()).isTrue();
            return handler.call();
        });
    }

    private <R> R inRequest(String path, String timeout, Callable<R> handler) throws Exception {
        var result = new FutureTask<>(handler);
        CONTROLLER.onDownload = result;
        Filter breaking = (in, out, chain) -> chain.doFilter(in, new HttpServletResponseWrapper((HttpServletResponse) out) {
            @Override
            public void flushBuffer() throws IOException {
                throw new IOException("broken pipe");
            }
        });
        Filter braid = server.application().getBean("braidRequestCancellationFilter", FilterRegistrationBean.class).getFilter();
        Filter recording = (in, out, chain) -> {
            response.complete(out);
            chain.doFilter(in, out);
        };
        MockMvcBuilders.webAppContextSetup((WebApplicationContext) server.application())
                .addFilters(breaking, Objects.requireNonNull(braid), recording)
                .build()
                .perform(MockMvcRequestBuilders.get(path).header("timeout", timeout));
        return result.get();
    }

    private void disconnect() {
        assertThatThrownBy(response.join()::flushBuffer).hasMessage("broken pipe");
    }

    private String audit(String client) {
        CONTROLLER.audits.put(id, onAudit);
        String address = "http://127.0.0.1:" + server.port() + "/" + id;
        RestClient rest = server.application().getBean(RestClient.Builder.class).baseUrl(address).build();
        return String.valueOf(switch (client) {
            case "RestClient" -> rest.get().uri("/audit").retrieve().body(String.class);
            case "WebClient" -> WebClient.builder().filter(new ContextExchangeFilter()).build()
                    .get().uri(address + "/audit").retrieve().bodyToMono(String.class).block();
            default -> HttpServiceProxyFactory.builderFor(RestClientAdapter.create(rest)).build().createClient(Audit.class).write();
        });
    }
}
