package dev.braid.examples.race;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 server that responds only when the test tells it to, and detects when a client disconnects. It uses raw sockets, because the
 * JDK's HTTP server does not report closed connections.
 */
final class RaceServer implements AutoCloseable {

    /** The timeout for events that normally happen immediately. It is generous because the machine may be busy. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int BACKLOG = 10_000;

    private final ServerSocket listener;
    private final Thread acceptor = Thread.ofVirtual().unstarted(this::accept);

    /** Contains one thread for each open connection. */
    private final Set<Thread> connections = ConcurrentHashMap.newKeySet();

    private final ConcurrentMap<String, BlockingQueue<HeldRequest>> arrived = new ConcurrentHashMap<>();

    private RaceServer(ServerSocket listener) {
        this.listener = listener;
    }

    static RaceServer start() throws IOException {
        var server = new RaceServer(new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress()));
        server.acceptor.start();
        return server;
    }

    URI uri(String target) {
        return at(listener.getLocalPort(), target);
    }

    static URI at(int port, String target) {
        return URI.create("http://" + InetAddress.getLoopbackAddress().getHostAddress() + ":" + port + target);
    }

    /** Waits for the next request with this path and query. */
    HeldRequest next(String target) throws InterruptedException {
        HeldRequest next = queue(target).poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("no request for " + target + "; received so far: " + arrived.keySet());
        }
        return next;
    }

    private BlockingQueue<HeldRequest> queue(String target) {
        return arrived.computeIfAbsent(target, _ -> new LinkedBlockingQueue<>());
    }

    private void accept() {
        try {
            while (true) {
                Socket connection = listener.accept();
                Thread thread = Thread.ofVirtual().unstarted(() -> serve(connection));
                connections.add(thread);
                thread.start();
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(Socket connection) {
        @Nullable HeldRequest last = null;
        try (connection) {
            InputStream in = new BufferedInputStream(connection.getInputStream(), 512);
            for (HeldRequest next = HeldRequest.read(connection, in); next != null; next = HeldRequest.read(connection, in)) {
                last = next;
                queue(next.target()).add(next);
            }
        } catch (IOException e) {
            // A connection reset also means that the client has disconnected.
        } finally {
            if (last != null) {
                last.abandon();
            }
            connections.remove(Thread.currentThread());
        }
    }

    /** Stops listening, and asserts that the clients have closed all connections. Close the clients first. */
    @Override
    public void close() throws IOException {
        listener.close();
        for (Thread connection : connections) {
            assertThat(ended(connection)).as("the client must close its connection").isTrue();
        }
    }

    private static boolean ended(Thread thread) {
        try {
            return thread.join(TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
