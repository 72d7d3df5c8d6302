package dev.braid.errors;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An interrupt closes a virtual thread's socket, so a client's cleanup then fails with "Socket closed". That is not a real failure. */
class ClosedSocketNoiseTest {

    @AutoClose
    private final ServerSocket silentServer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    @AutoClose
    private final Socket socket = new Socket(silentServer.getInetAddress(), silentServer.getLocalPort());

    private final CountDownLatch started = new CountDownLatch(1);

    ClosedSocketNoiseTest() throws IOException {}

    static Stream<FanOut> policies() {
        FanOut plain = FanOut.unlimited();
        return Stream.of(
                plain,
                plain.withRetry(Retry.times(1)),
                plain.withTaskTimeout(ofHours(1)),
                plain.withPermits(Permits.of(2)),
                plain.withHedge(ofHours(1)));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P2_a_failure_to_drain_a_socket_is_not_reported_if_the_interrupt_closed_the_socket(FanOut policy) {
        assertThat(failuresOfCancelled(policy, ClosedSocketNoiseTest::readAndDrain)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P2_a_closed_socket_error_is_not_reported_even_if_it_hides_the_exception_from_the_interrupt(FanOut policy) {
        assertThat(failuresOfCancelled(policy, _ -> readAndResetTimeout())).isEmpty();
    }

    @Test
    void P2_a_closed_socket_error_is_not_reported_even_if_the_client_clears_the_interrupt() {
        assertThat(failuresOfCancelled(FanOut.unlimited(), in -> {
            try (Closeable _ = Thread::interrupted) {
                readAndDrain(in);
            }
        })).isEmpty();
    }

    @Test
    void P2_a_closed_socket_error_from_an_interrupted_iterator_is_not_reported() {
        Stream<Integer> input = Stream.iterate(0, _ -> {
            started.countDown();
            return readAndResetTimeout();
        });

        assertThat(laterFailures(catchThrowable(() -> FanOut.unlimited().forEach(input, _ -> failOnceStarted())))).isEmpty();
    }

    @Test
    void P2_a_Jedis_broken_connection_error_caused_by_the_interrupt_is_not_reported() {
        assertThat(failuresOfCancelled(FanOut.unlimited(), in -> {
            try (Closeable _ = () -> {
                throw new IllegalStateException("Attempting to read from a broken connection.");
            }) {
                in.readAllBytes();
            }
        })).isEmpty();
    }

    @Test
    void P2_an_unrelated_failure_is_still_reported_after_the_interrupt_has_closed_the_socket() {
        var reset = new SocketException("Connection reset");

        assertThat(failuresOfCancelled(FanOut.unlimited(), in -> {
            try (Closeable _ = () -> {
                throw reset;
            }) {
                readAndDrain(in);
            }
        })).containsExactly(reset);
    }

    @Test
    void P2_a_closed_socket_error_is_reported_if_the_task_closed_the_socket_too_early() {
        assertThat(failuresOfCancelled(FanOut.unlimited(), in -> {
            try (Closeable _ = in::readAllBytes; in) {
                new CountDownLatch(1).await();
            }
        })).singleElement().isInstanceOf(SocketException.class);
    }

    @Test
    void P2_a_closed_socket_error_is_reported_if_Braid_did_not_interrupt_the_task() {
        assertThat(failuresOfCancelled(FanOut.unlimited().withoutInterrupts(), in -> {
            try (Closeable _ = in::readAllBytes; in) {
                Context.sleep(ofHours(1));
            }
        })).singleElement().isInstanceOf(SocketException.class);
    }

    @Test
    void P2_a_closed_socket_error_inside_a_shield_is_reported_even_though_an_interrupt_is_pending() {
        assertThat(failuresOfCancelled(FanOut.unlimited(), in -> {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            in.close();
            Context.shielded().call(in::readAllBytes);
        })).singleElement().isInstanceOf(SocketException.class);
    }

    /** Behaves like Apache HttpClient, which reads the rest of a response body when the body's stream is closed. */
    private static void readAndDrain(InputStream in) throws IOException {
        try (Closeable _ = in::readAllBytes) {
            in.readAllBytes();
        }
    }

    /** Behaves like a blocking command in Jedis. */
    private int readAndResetTimeout() {
        try {
            try {
                return socket.getInputStream().read();
            } finally {
                socket.setSoTimeout(0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Throwable> failuresOfCancelled(FanOut policy, TaskConsumer<InputStream, Exception> client) {
        return laterFailures(catchThrowable(() -> policy.forEach(List.of(true, false), fails -> {
            if (fails) {
                failOnceStarted();
            }
            started.countDown();
            client.accept(socket.getInputStream());
        })));
    }

    private void failOnceStarted() throws InterruptedException {
        started.await();
        throw new AssertionError("first failure");
    }

    private static List<Throwable> laterFailures(Throwable thrown) {
        assertThat(thrown).hasMessage("first failure");
        return Stream.of(thrown.getSuppressed()).filter(Exception.class::isInstance).toList();
    }
}
