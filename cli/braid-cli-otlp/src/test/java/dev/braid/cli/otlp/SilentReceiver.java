package dev.braid.cli.otlp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Accepts connections and never answers. Scripts can wait for the first connection. */
final class SilentReceiver implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final Path folder = Files.createTempDirectory("braid-test-");
    private final Path called = folder.resolve("called");

    SilentReceiver() throws IOException {
        Thread.ofVirtual().start(this::accept);
    }

    private void accept() {
        try (Socket _ = server.accept()) {
            Files.createFile(called);
            server.accept(); // no further connection, or one for logs; blocks until the socket is closed
        } catch (IOException e) {
            // closed
        }
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    /** Returns variables that send only spans to this receiver, and only at the end of a run. */
    Map<String, String> variables() {
        return Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT", endpoint(), "OTEL_LOGS_EXPORTER", "none", "OTEL_BSP_SCHEDULE_DELAY", "3600000");
    }

    /** Returns a shell command that ends after the first connection, or when the process {@code $p} has ended. */
    String untilCalled() {
        return "while [ ! -e " + called + " ] && kill -0 $p; do sleep 0.05; done";
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.deleteIfExists(called);
        Files.delete(folder);
    }
}
