package dev.braid.cli.otlp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A server that accepts connections but never responds. Scripts can wait for its first connection. */
final class SilentReceiver implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final Path directory = Files.createTempDirectory("braid-test-");
    private final Path called = directory.resolve("called");

    SilentReceiver() throws IOException {
        Thread.ofVirtual().start(this::accept);
    }

    private void accept() {
        try (Socket _ = server.accept()) {
            Files.createFile(called);
            // Keep the first connection open until the server is closed or a log exporter connects.
            server.accept();
        } catch (IOException e) {
            // The test has closed the server.
        }
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    /** Returns environment variables that make the command export only spans to this receiver, and only when the run finishes. */
    Map<String, String> variables() {
        return Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT", endpoint(), "OTEL_LOGS_EXPORTER", "none", "OTEL_BSP_SCHEDULE_DELAY", "3600000");
    }

    /** Returns a shell command that waits until the first connection arrives or the process {@code $p} exits. */
    String untilCalled() {
        return "while [ ! -e " + called + " ] && kill -0 $p; do sleep 0.05; done";
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.deleteIfExists(called);
        Files.delete(directory);
    }
}
