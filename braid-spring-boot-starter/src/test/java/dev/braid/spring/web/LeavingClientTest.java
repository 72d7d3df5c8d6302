package dev.braid.spring.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.spring.TestServer;
import dev.braid.spring.internal.DisconnectedClientException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/** Tests that a request's context is cancelled when the container detects a client disconnect or an async timeout. */
class LeavingClientTest {

    private static final Controller CONTROLLER = new Controller();

    private static TestServer server;

    @BeforeAll
    static void start() {
        // Shut down immediately, because Tomcat sometimes waits forever for an asynchronous request whose client has disconnected.
        server = TestServer.start(CONTROLLER, "server.http2.enabled=true", "server.shutdown=immediate");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @RestController
    static class Controller {

        /** Hands the test one future per request, which completes with the cause of the request's cancellation. */
        private final BlockingQueue<CompletableFuture<Throwable>> requests = new SynchronousQueue<>();

        private void begin() throws InterruptedException {
            CompletableFuture<Throwable> cancelled = new CompletableFuture<>();
            Context.current().onCancel(cancelled::complete);
            requests.put(cancelled);
        }

        @GetMapping("/stream")
        void stream(HttpServletResponse response) throws Exception {
            begin();
            writeForever(response.getOutputStream());
        }

        @GetMapping("/writer")
        void writer(HttpServletResponse response) throws Exception {
            begin();
            PrintWriter writer = response.getWriter();
            while (!writer.checkError()) {
                writer.println("more");
            }
        }

        @GetMapping("/body")
        StreamingResponseBody body() {
            return out -> {
                try {
                    begin();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
                writeForever(out);
            };
        }

        @GetMapping("/events")
        SseEmitter events() throws Exception {
            SseEmitter emitter = new SseEmitter(0L);
            begin();
            Thread.ofVirtual().start(() -> {
                try {
                    while (true) {
                        emitter.send("more");
                    }
                } catch (IOException | IllegalStateException e) {
                    // IllegalStateException means that the container detected the disconnect first.
                    emitter.completeWithError(e);
                }
            });
            return emitter;
        }

        private static void writeForever(OutputStream out) throws IOException {
            while (true) {
                out.write(new byte[1000]);
                out.flush();
            }
        }

        @GetMapping("/deferred")
        DeferredResult<String> deferred() throws Exception {
            begin();
            return new DeferredResult<>(0L);
        }

        @GetMapping("/late")
        DeferredResult<String> late() throws Exception {
            begin();
            return new DeferredResult<>(1L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/stream", "/writer", "/body", "/events"})
    void a_failed_write_cancels_the_request(String path) throws Exception {
        CompletableFuture<Throwable> cancelled;
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            client.setSoLinger(true, 0);
            client.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            cancelled = CONTROLLER.requests.take();
        }
        assertThat(cancelled.get()).isInstanceOf(DisconnectedClientException.class);
    }

    @Test
    void an_http2_stream_reset_cancels_an_asynchronous_request() throws Exception {
        try (HttpClient client = connect()) {
            CompletableFuture<?> response = client.sendAsync(request("/deferred"), BodyHandlers.discarding());
            CompletableFuture<Throwable> cancelled = CONTROLLER.requests.take();
            response.cancel(true);

            assertThat(cancelled.get()).isInstanceOf(DisconnectedClientException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/stream", "/writer", "/body", "/events"})
    void a_failed_write_over_http2_cancels_the_request(String path) throws Exception {
        try (HttpClient client = connect()) {
            CompletableFuture<HttpResponse<InputStream>> response = client.sendAsync(request(path), BodyHandlers.ofInputStream());
            CompletableFuture<Throwable> cancelled = CONTROLLER.requests.take();
            response.get().body().close();

            assertThat(cancelled.get()).isInstanceOf(DisconnectedClientException.class);
        }
    }

    /** Returns a client that has already upgraded its connection to HTTP/2 by sending an initial request. */
    private static HttpClient connect() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        assertThat(client.send(request("/"), BodyHandlers.discarding()).version()).isEqualTo(HttpClient.Version.HTTP_2);
        return client;
    }

    @Test
    void the_async_timeout_cancels_the_request() throws Exception {
        var status = new FutureTask<>(() -> server.get("/late").statusCode());
        Thread.startVirtualThread(status);

        assertThat(CONTROLLER.requests.take().get())
                .isInstanceOf(CancelledException.class)
                .hasMessage("the asynchronous request timed out");
        assertThat(status.get()).isEqualTo(503);
    }

    private static HttpRequest request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path)).build();
    }
}
