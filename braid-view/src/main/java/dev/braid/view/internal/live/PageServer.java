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

/** Serves the live dashboard to local browsers. Each request runs on its own virtual thread, so a slow browser blocks nothing else. */
public final class PageServer implements AutoCloseable {

    /** How often a heartbeat is sent on an idle connection, to detect that the browser has disconnected. */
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
     * @param port the local port, or 0 for any free port
     * @param canceller cancels the run with the given ID and returns whether the run was active
     * @param onSocket called after a socket has been opened
     * @throws IOException if the port cannot be bound; the message explains why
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

    /** Starts the server from a daemon thread, so that the server's thread is a daemon too and does not keep the JVM alive. */
    private void startAsDaemon() throws IOException {
        Thread starter = Thread.ofPlatform().daemon().start(server::start);
        try {
            starter.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while starting the live dashboard");
        }
    }

    /** Returns the dashboard's URL. Anyone on this machine who knows it can view and cancel runs. */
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

    /** Sends lines as server-sent events until the browser disconnects or the server is closed. */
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
            Thread.currentThread().interrupt();
        }
    }

    private static long lastNumber(String header) {
        return header != null && header.matches("\\d{1,18}") ? Long.parseLong(header) : 0;
    }

    /** Closes all connections after a short delay that lets browsers receive the last lines. */
    @Override
    public void close() {
        lines.close();
        server.stop(LAST_SECONDS);
    }
}
