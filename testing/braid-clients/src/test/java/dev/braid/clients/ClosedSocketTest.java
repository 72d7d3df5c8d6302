package dev.braid.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.clients.program.JedisPrograms;
import dev.braid.clients.server.LoopbackServer;
import dev.braid.clients.server.Resp;
import dev.braid.clients.server.Script;
import dev.braid.clients.server.WireProtocol;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.junit.jupiter.api.Test;

/** Tests calls whose cleanup code fails because the interrupt has already closed the socket. */
class ClosedSocketTest {

    private final Script script = new Script();

    @Test
    void P2_a_cancelled_apache_download_adds_no_suppressed_exception_to_the_real_failure() throws Exception {
        WireProtocol stallingBody = (socket, _) -> {
            socket.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        };
        var reading = new CountDownLatch(1);
        try (var server = new LoopbackServer(stallingBody, script); var client = HttpClients.createDefault()) {
            assertNothingSuppressed(reading::await, () -> client.execute(new HttpGet(server.uri()), response -> {
                reading.countDown();
                try (InputStream body = response.getEntity().getContent()) {
                    return body.readAllBytes();
                }
            }));
        }
    }

    @Test
    void P2_a_cancelled_blocking_jedis_command_adds_no_suppressed_exception_to_the_real_failure() throws Exception {
        try (var server = new LoopbackServer(new Resp(), script); var client = JedisPrograms.client(server.uri())) {
            assertNothingSuppressed(script::awaitRequest, () -> client.blpop(0, "key"));
        }
    }

    private static void assertNothingSuppressed(TaskRunnable<Exception> awaitCall, TaskRunnable<Exception> call) {
        var failure = new IllegalStateException("the real failure");
        TaskRunnable<Exception> failing = () -> {
            awaitCall.run();
            throw failure;
        };

        assertThatThrownBy(() -> FanOut.unlimited().forEach(List.of(call, failing), TaskRunnable::run)).isSameAs(failure);

        assertThat(failure.getSuppressed()).noneMatch(Exception.class::isInstance);
    }
}
