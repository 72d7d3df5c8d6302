package dev.braid.context;

import static dev.braid.support.Simulation.inManySchedules;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Scope;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StageAwaitTest {

    private static final FanOut CALLS = FanOut.unlimited().withTimeout(ofSeconds(2));

    @Test
    void await_returns_the_result_of_any_CompletionStage() {
        inManySchedules(simulation -> {
            var call = new CompletableFuture<String>();
            simulation.noteAt(1, () -> call.complete("lamp"));

            assertThat(CALLS.call(() -> Context.await(call.minimalCompletionStage()))).isEqualTo("lamp");
        });
    }

    @Test
    void await_wraps_a_failure_in_an_ExecutionException() {
        var failure = new IOException("refused");

        assertThatThrownBy(() -> Context.await(CompletableFuture.failedStage(failure).thenApply(String::valueOf)))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isSameAs(failure);
    }

    @ParameterizedTest
    @ValueSource(strings = {"task", "task without interrupts", "context", "block"})
    void the_stage_is_cancelled_at_the_deadline(String place) {
        inManySchedules(simulation -> {
            var call = new CompletableFuture<String>();

            assertThatThrownBy(() -> {
                switch (place) {
                    case "task" -> CALLS.call(() -> Context.await(call));
                    case "task without interrupts" -> CALLS.withoutInterrupts().call(() -> Context.await(call));
                    case "context" -> Context.current().withTimeout(ofSeconds(2)).call(() -> Context.await(call));
                    default -> CALLS.scope((Scope<Exception> _) -> Context.await(call));
                }
            }).isInstanceOf(DeadlineExceededException.class);

            assertThat(call).isCancelled();
            assertThat(simulation.seconds()).isEqualTo(2);
        });
    }

    @Test
    void P5_await_in_a_shield_waits_for_the_result_despite_the_deadline() {
        inManySchedules(simulation -> {
            var call = new CompletableFuture<String>();
            simulation.noteAt(4, () -> call.complete("lamp"));

            assertThatThrownBy(() -> CALLS.call(() -> Context.shielded().call(() -> Context.await(call))))
                    .isInstanceOf(DeadlineExceededException.class);

            assertThat(call).isCompletedWithValue("lamp");
        });
    }

    @Test
    void a_result_that_beats_the_cancellation_is_returned_and_the_interrupt_is_kept() throws Exception {
        var call = new CompletableFuture<String>() {
            @Override
            public boolean cancel(boolean interrupt) {
                complete("lamp");
                return false;
            }
        };
        Thread.currentThread().interrupt();

        assertThat(Context.await(call)).isEqualTo("lamp");
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void cancelling_an_awaited_http_request_closes_its_connection() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getLocalPort())).build();
            var call = client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
            try (Socket exchange = server.accept()) {
                exchange.setSoTimeout(120_000);
                assertThat(exchange.getInputStream().readNBytes(4)).asString().isEqualTo("GET ");
                CancellableContext context = Context.current().withCancel();

                assertThatThrownBy(() -> context.call(() -> FanOut.unlimited().call(() -> {
                    context.cancel();
                    return Context.await(call);
                }))).isInstanceOf(CancelledException.class);

                assertThat(exchange.getInputStream().readAllBytes())
                        .as("the rest of the request, read until the connection closed").isNotEmpty();
            }
        }
    }
}
