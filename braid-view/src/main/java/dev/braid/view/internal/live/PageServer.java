package dev.braid.view.internal.live;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.braid.view.internal.live.LineStore.Entry;
import dev.braid.view.internal.page.Page;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.LongPredicate;

/** Serves the page and its lines to browsers on this machine. Each request has a virtual thread, so a slow browser holds up nothing. */
public final class PageServer implements AutoCloseable {

    /** A silent connection gets a comment this often, which finds out whether the browser is still there. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(10);

    private static final int LAST_SECONDS = 1;
    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final LineStore lines;
    private final LongPredicate canceller;
    private final Runnable onSocket;
    private final HttpServer server;
    private final AccessRules access;

    /**
     * Starts a server.
     *
     * @param port 0 for any free one
     * @param canceller cancels a run by its id; returns whether that was in progress
     * @param onSocket called after a socket was opened
     * @throws IOException if the port cannot be used; the message says why
     */
    public PageServer(int port, LineStore lines, LongPredicate canceller, Runnable onSocket) throws IOException {
        this.lines = lines;
        this.canceller = canceller;
        this.onSocket = onSocket;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
        onSocket.run();
        this.access = new AccessRules(server.getAddress().getPort());
        server.setExecutor(Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("braid-page-", 0).factory()));
        server.createContext("/", this::handle);
        startAsDaemon();
    }

    /** The server's own thread inherits from the starting one that it does not keep the program running. */
    private void startAsDaemon() throws IOException {
        Thread starter = Thread.ofPlatform().daemon().start(server::start);
        try {
            starter.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while starting the live dashboard");
        }
    }

    /** Returns the address of the page. Whoever has it can see the runs and cancel them. */
    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/?" + access.query());
    }

    private void handle(HttpExchange exchange) throws IOException {
        onSocket.run();
        try (exchange) {
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            exchange.getResponseHeaders().set("X-Frame-Options", "DENY");
            if (!access.allow(exchange)) {
                send(exchange, FORBIDDEN, "text/plain", "Access denied. Use the full URL that the program printed, including its token.\n");
                return;
            }
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
            if (request.equals("GET /")) {
                send(exchange, OK, "text/html", Page.liveHtml());
            } else if (request.equals("GET /events")) {
                sendLines(exchange);
            } else if (request.matches("POST /cancel/\\d{1,18}")) {
                boolean isCancelled = canceller.test(Long.parseLong(request.substring(request.lastIndexOf('/') + 1)));
                send(exchange, OK, "text/plain", isCancelled ? "cancelled\n" : "not in progress\n");
            } else {
                send(exchange, NOT_FOUND, "text/plain", "Not found.\n");
            }
        }
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    /** Sends lines as server-sent events until the browser leaves or the server is closed. */
    private void sendLines(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(OK, 0);
        OutputStream out = exchange.getResponseBody();
        long last = lastNumber(exchange.getRequestHeaders().getFirst("Last-Event-ID"));
        try {
            for (List<Entry> next = lines.read(last, HEARTBEAT); !next.isEmpty() || !lines.isClosed(); next = lines.read(last, HEARTBEAT)) {
                var events = new StringBuilder(next.isEmpty() ? ":\n\n" : "");
                for (Entry entry : next) {
                    events.append("id: ").append(entry.number()).append("\ndata: ").append(entry.text()).append("\n\n");
                    last = entry.number();
                }
                out.write(events.toString().getBytes(StandardCharsets.UTF_8));
                out.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // closed
        }
    }

    private static long lastNumber(String header) {
        return header != null && header.matches("\\d{1,18}") ? Long.parseLong(header) : 0;
    }

    /** Ends all connections, after a moment in which browsers receive the last lines. */
    @Override
    public void close() {
        lines.close();
        server.stop(LAST_SECONDS);
    }
}
