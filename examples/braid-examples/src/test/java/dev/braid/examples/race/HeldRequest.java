package dev.braid.examples.race;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A request that the server holds until the test responds to it or the client disconnects. */
final class HeldRequest {

    private enum State {
        HELD,
        RESPONDED,
        ABANDONED
    }

    private final Socket connection;
    private final String target;
    private final String body;

    /**
     * The state changes only once. Either the responding thread sets RESPONDED, or the connection's thread sets ABANDONED when the client
     * disconnects.
     */
    private final AtomicReference<State> state = new AtomicReference<>(State.HELD);

    private final CountDownLatch abandoned = new CountDownLatch(1);

    private HeldRequest(Socket connection, String target, String body) {
        this.connection = connection;
        this.target = target;
        this.body = body;
    }

    /** Reads the next request from a connection, or returns null if the connection is closed. */
    static @Nullable HeldRequest read(Socket connection, InputStream in) throws IOException {
        List<String> head = new ArrayList<>();
        for (String line = line(in); line != null && !line.isEmpty(); line = line(in)) {
            head.add(line);
        }
        if (head.isEmpty()) {
            return null;
        }
        int length = head.stream()
                .filter(line -> line.regionMatches(true, 0, "content-length:", 0, 15))
                .mapToInt(line -> Integer.parseInt(line.substring(15).strip()))
                .findAny()
                .orElse(0);
        return new HeldRequest(connection, head.getFirst().split(" ")[1], new String(in.readNBytes(length), UTF_8));
    }

    private static @Nullable String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                return null;
            }
            line.append((char) c);
        }
        return line.toString().stripTrailing();
    }

    /** Returns the request's path and query string. */
    String target() {
        return target;
    }

    String body() {
        return body;
    }

    /** Returns whether the client is still waiting for a response. */
    boolean isHeld() {
        return state.get() == State.HELD;
    }

    void respond(String content) {
        respond(200, content);
    }

    void respond(int status, String content) {
        if (!state.compareAndSet(State.HELD, State.RESPONDED)) {
            throw new AssertionError(target + " is already in state " + state);
        }
        byte[] bytes = content.getBytes(UTF_8);
        String head = "HTTP/1.1 " + status + " Said\r\nContent-Length: " + bytes.length + "\r\n\r\n";
        try {
            OutputStream out = connection.getOutputStream();
            out.write((head + content).getBytes(UTF_8));
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("could not respond to " + target, e);
        }
    }

    /** Waits until the client disconnects without having received a response. */
    void awaitAbandoned() throws InterruptedException {
        boolean inTime = abandoned.await(RaceServer.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(inTime).as("the client must abandon the request for %s (state: %s)", target, state).isTrue();
    }

    /** Called when the connection is closed. */
    void abandon() {
        if (state.compareAndSet(State.HELD, State.ABANDONED)) {
            abandoned.countDown();
        }
    }
}
