package dev.braid.examples.crawl;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three local websites that serve numbered, interlinked pages and count the requests they receive. */
final class Web implements AutoCloseable {

    static final int SITES = 3;

    /** The behavior of a page. Every page can be reached without going through a failing or slow page. */
    enum Kind {
        GOOD(1),

        /** Fails twice, then succeeds. */
        FLAKY(3),

        /** Always fails. */
        BROKEN(4),

        /** Responds with status 404. */
        DEAD(1),

        /** Delays its response until only slow pages remain to be served. */
        SLOW(1);

        /** The number of requests that the page should receive from a crawler that retries three times. */
        final int visits;

        Kind(int visits) {
            this.visits = visits;
        }

        static Kind of(int page) {
            if (page >= 500 && page % 100 < 3) {
                return List.of(BROKEN, DEAD, SLOW).get(page % 100);
            }
            return page % 10 == 7 ? FLAKY : GOOD;
        }
    }

    private final class Site {

        private final HttpServer server;
        private final AtomicInteger activeRequests = new AtomicInteger();
        private final AtomicInteger maxRequests = new AtomicInteger();

        Site() throws IOException {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.setExecutor(threads);
            server.createContext("/", this::respond);
            server.start();
        }

        private void respond(HttpExchange exchange) throws IOException {
            maxRequests.accumulateAndGet(activeRequests.incrementAndGet(), Math::max);
            for (int turns = 0; turns < 100; turns++) {
                Thread.yield(); // makes requests overlap, to expose a violation of the concurrency limit
            }
            int page = Integer.parseInt(exchange.getRequestURI().getPath().substring("/page/".length()));
            Kind kind = Kind.of(page);
            int visit = visits.incrementAndGet(page);
            if (kind == Kind.SLOW) {
                await(others);
            } else if (visit == kind.visits) {
                others.countDown();
            }
            int status = status(kind, visit);
            byte[] body = html(page).getBytes(StandardCharsets.UTF_8);
            // Decrement before responding, because the client may send its next request immediately.
            activeRequests.decrementAndGet();
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        }

        private URI root() {
            return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
        }
    }

    private final int size;
    private final AtomicIntegerArray visits;
    private final CountDownLatch others;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Site> sites = new ArrayList<>();

    Web(int size) throws IOException {
        this.size = size;
        visits = new AtomicIntegerArray(size);
        others = new CountDownLatch((int) IntStream.range(0, size).filter(page -> Kind.of(page) != Kind.SLOW).count());
        for (int i = 0; i < SITES; i++) {
            sites.add(new Site());
        }
    }

    /** Returns the URL of a page. Consecutive pages are on different sites. */
    URI page(int page) {
        return sites.get(page % SITES).root().resolve("/page/" + page);
    }

    /** Returns the first page of each site. */
    List<URI> starts() {
        return IntStream.range(0, SITES).mapToObj(this::page).toList();
    }

    /** Returns the number of requests for a page. */
    int visits(int page) {
        return visits.get(page);
    }

    /** Returns each site's peak number of concurrent requests. */
    List<Integer> maxConcurrentRequests() {
        return sites.stream().map(site -> site.maxRequests.get()).toList();
    }

    /** Returns the number of requests in flight. */
    int running() {
        return sites.stream().mapToInt(site -> site.activeRequests.get()).sum();
    }

    /**
     * Returns the links on a page. It links to up to 16 later pages, so that several tasks discover each page concurrently. It also links
     * to itself, an earlier page, an arbitrary page and two external URLs.
     */
    List<URI> links(int page) {
        Stream<URI> pages = IntStream.concat(
                        IntStream.rangeClosed(2 * page + 1, 2 * page + 16), IntStream.of(page, page / 2, (7 * page + 3) % size))
                .filter(other -> other < size)
                .mapToObj(this::page);
        return Stream.concat(pages, Stream.of(URI.create("http://127.0.0.1:1/elsewhere"), URI.create("mailto:web@localhost")))
                .distinct()
                .toList();
    }

    private String html(int page) {
        StringBuilder html = new StringBuilder("<html><body><p>Page " + page + "</p><a href='http://[no'>no link</a>");
        for (URI link : links(page)) {
            boolean near = page(page).resolve("/").equals(link.resolve("/"));
            html.append("<a class=\"next\" href=\"").append(near ? link.getPath() + "#top" : link).append("\">next</a>\n");
        }
        return html.append("</body></html>").toString();
    }

    private static int status(Kind kind, int visit) {
        return switch (kind) {
            case GOOD, SLOW -> 200;
            case FLAKY -> visit < kind.visits ? 503 : 200;
            case BROKEN -> 500;
            case DEAD -> 404;
        };
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        sites.forEach(site -> site.server.stop(0));
        threads.shutdownNow();
        threads.close();
    }
}
