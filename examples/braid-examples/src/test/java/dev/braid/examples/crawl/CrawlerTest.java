package dev.braid.examples.crawl;

import static dev.braid.test.BraidAssertions.assertNothingLeaks;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.examples.StoppedClock;
import dev.braid.examples.crawl.Crawler.Page;
import dev.braid.examples.crawl.HangingSite.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CrawlerTest {

    private static final int NO_PAGE_LIMIT = 1_000_000;

    private static final Duration A_LONG_TIME = Duration.ofDays(1);

    /** The crawler's policy with a much shorter backoff. */
    private static final FanOut QUICK =
            Crawler.CRAWL.withRetry(Retry.times(3).backoff(ofMillis(1), 2).jitter(0.5).on(IOException.class));

    /** The crawler's policy without backoff, so that only deadlines and timeouts schedule timers. */
    private static final FanOut NO_BACKOFF = Crawler.CRAWL.withRetry(Retry.times(3).on(IOException.class));

    /** Runs a crawl, asserts that Braid leaks no threads or timers, and waits for the HTTP client's threads to exit. */
    private static SortedMap<URI, Outcome<Page>> crawl(FanOut policy, int maxPages, List<URI> starts) throws Exception {
        SortedMap<URI, Outcome<Page>> report = new TreeMap<>();
        Set<Thread> before = clientThreads();
        assertNothingLeaks(() -> report.putAll(Crawler.crawl(policy, maxPages, starts)));
        for (Thread thread : clientThreads()) {
            if (!before.contains(thread)) {
                thread.join();
            }
        }
        return report;
    }

    private static Set<Thread> clientThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("HttpClient-"))
                .collect(Collectors.toSet());
    }

    @Test
    void the_crawler_finds_a_thousand_pages_without_redundant_requests() throws Exception {
        int size = 1_000;
        try (var web = new Web(size)) {
            SortedMap<URI, Outcome<Page>> report = crawl(QUICK.withPropagator(CrawlerTest::linger), NO_PAGE_LIMIT, web.starts());

            assertThat(report.keySet()).containsExactlyElementsOf(
                    IntStream.range(0, size).mapToObj(web::page).sorted().toList());
            for (int page = 0; page < size; page++) {
                Web.Kind kind = Web.Kind.of(page);
                String name = kind + " page " + page;
                Outcome<Page> outcome = of(report, web.page(page));
                assertThat(outcome.attempts()).as(name).isEqualTo(kind.visits);
                assertThat(web.visits(page)).as(name).isEqualTo(kind.visits);
                switch (kind) {
                    case GOOD, FLAKY, SLOW -> assertThat(pageOf(outcome)).as(name).isEqualTo(new Page(200, web.links(page)));
                    case DEAD -> assertThat(pageOf(outcome)).as(name).isEqualTo(new Page(404, List.of()));
                    case BROKEN -> assertThat(failureOf(outcome)).as(name).isInstanceOf(IOException.class).hasMessage("status 500");
                }
            }
            assertThat(web.maxConcurrentRequests()).allSatisfy(peak -> assertThat(peak).isBetween(1, 4));
            assertThat(web.running()).isZero();
        }
    }

    /** Yields the forking thread at every fork, so that other tasks have a chance to find the same link concurrently. */
    private static Propagator.Snapshot linger() {
        for (int turns = 0; turns < 20; turns++) {
            Thread.yield();
        }
        return () -> () -> {};
    }

    @Test
    void the_crawler_stops_at_the_page_limit() throws Exception {
        try (var web = new Web(100)) {
            SortedMap<URI, Outcome<Page>> report = crawl(QUICK.withPropagator(CrawlerTest::linger), 10, web.starts());

            assertThat(report).hasSize(10);
            assertThat(IntStream.range(0, 100).filter(page -> web.visits(page) > 0).mapToObj(web::page))
                    .containsExactlyInAnyOrderElementsOf(report.keySet());
        }
    }

    /**
     * The hanging site has more pages than a form such as {@code map} can defer by default. A scope can defer any number of forks, so the
     * crawler still reaches the healthy sites.
     */
    @Test
    void an_unresponsive_site_does_not_delay_other_sites() throws Exception {
        try (var web = new Web(20);
                var hanging = new HangingSite(Response.NOTHING)) {
            List<URI> starts = Stream.concat(
                            IntStream.range(0, 500).mapToObj(hanging::page), web.starts().stream())
                    .toList();
            var clock = new StoppedClock();
            var done = new PageCounter(20);
            Thread background = inBackground(() -> {
                done.await();
                clock.advance(ofMinutes(5));
            });

            // The crawl returns at its deadline, which the background thread triggers once all healthy pages have been fetched.
            clock.run(() -> crawl(NO_BACKOFF.withTaskTimeout(A_LONG_TIME).withObserver(done), NO_PAGE_LIMIT, starts));

            background.join();
        }
    }

    @Test
    void P1_P9_a_crawl_that_reaches_its_deadline_returns_partial_results_and_leaves_nothing_running() throws Exception {
        try (var web = new Web(20);
                var hanging = new HangingSite(Response.NOTHING)) {
            List<URI> unreached = IntStream.range(0, 6).mapToObj(hanging::page).toList();
            var clock = new StoppedClock();
            var done = new PageCounter(20);
            Thread background = inBackground(() -> {
                done.await();
                hanging.asked.acquire(4); // the per-site concurrency limit lets only four of the six requests start
                clock.advance(ofMinutes(5));
            });
            SortedMap<URI, Outcome<Page>> report = new TreeMap<>();

            clock.run(() -> report.putAll(crawl(
                    NO_BACKOFF.withTaskTimeout(A_LONG_TIME).withObserver(done),
                    NO_PAGE_LIMIT,
                    Stream.concat(unreached.stream(), web.starts().stream()).toList())));

            background.join();
            hanging.closed.acquire(4);
            assertThat(hanging.asked.availablePermits()).isZero();
            assertThat(report).hasSize(26);
            for (int page = 0; page < 20; page++) {
                assertThat(pageOf(of(report, web.page(page))).status()).isEqualTo(200);
            }
            List<Outcome<Page>> cancelled = unreached.stream().map(page -> of(report, page)).toList();
            assertThat(cancelled).allSatisfy(outcome -> assertThat(causeOf(outcome)).isInstanceOf(DeadlineExceededException.class));
            assertThat(cancelled.stream().map(Outcome::attempts)).containsExactly(1, 1, 1, 1, 0, 0);
            assertThat(Crawler.line(unreached.getFirst(), cancelled.getFirst()))
                    .isEqualTo("---  " + unreached.getFirst() + "  not reached in time");
        }
    }

    /** Counts the fetched pages. */
    private static final class PageCounter implements Observer {

        private final CountDownLatch latch;

        PageCounter(int pages) {
            latch = new CountDownLatch(pages);
        }

        @Override
        public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
            if (outcome instanceof Outcome.Success<?>) {
                latch.countDown();
            }
        }

        void await() throws InterruptedException {
            latch.await();
        }
    }

    /** Runs {@code block} on a new virtual thread. */
    private static Thread inBackground(TaskRunnable<Exception> block) {
        return Thread.ofVirtual().start(() -> {
            try {
                block.run();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** The request timeout does not cover a stalled body ({@link Response#PARTIAL_BODY}), so the task timeout must abort the request. */
    @ParameterizedTest
    @EnumSource
    void the_task_timeout_aborts_a_hanging_request(Response response) throws Exception {
        try (var hanging = new HangingSite(response)) {
            var clock = new StoppedClock();
            Thread background = inBackground(() -> {
                hanging.asked.acquire();
                clock.advance(ofSeconds(30));
            });
            SortedMap<URI, Outcome<Page>> report = new TreeMap<>();

            clock.run(() -> report.putAll(crawl(Crawler.CRAWL, NO_PAGE_LIMIT, List.of(hanging.page(0)))));

            background.join();
            hanging.closed.acquire();
            assertThat(failureOf(of(report, hanging.page(0)))).isInstanceOf(TaskTimeoutException.class);
        }
    }

    @Test
    void the_request_timeout_is_capped_by_the_task_timeout() throws Exception {
        try (var hanging = new HangingSite(Response.NOTHING)) {
            SortedMap<URI, Outcome<Page>> report = new TreeMap<>();

            // Braid's clock is stopped, so only the HTTP client's own timeout can abort the request.
            new StoppedClock().run(() ->
                    report.putAll(crawl(NO_BACKOFF.withTaskTimeout(ofMillis(50)), NO_PAGE_LIMIT, List.of(hanging.page(0)))));

            Outcome<Page> outcome = of(report, hanging.page(0));
            assertThat(failureOf(outcome)).isInstanceOf(HttpTimeoutException.class);
            assertThat(outcome.attempts()).isEqualTo(4);
        }
    }

    @Test
    void P1_P5_interrupting_the_caller_closes_all_connections() throws Exception {
        try (var hanging = new HangingSite(Response.NOTHING)) {
            Thread caller = Thread.currentThread();
            Thread background = inBackground(() -> {
                hanging.asked.acquire(3);
                caller.interrupt();
            });

            assertThatThrownBy(() -> crawl(NO_BACKOFF, NO_PAGE_LIMIT, IntStream.range(0, 3).mapToObj(hanging::page).toList()))
                    .isInstanceOf(InterruptedException.class);

            background.join();
            hanging.closed.acquire(3);
        }
    }

    /** Verifies the claim in {@link Crawler}'s Javadoc that an interrupt closes the connection, even while the client stays open. */
    @ParameterizedTest
    @EnumSource
    void P5_cancelling_a_request_closes_its_connection(Response response) throws Exception {
        try (var hanging = new HangingSite(response);
                HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(hanging.page(0)).build();
            var failure = new IllegalStateException("enough");

            assertThatThrownBy(() -> FanOut.unlimited().all(
                            () -> client.send(request, BodyHandlers.ofString()),
                            () -> {
                                hanging.asked.acquire();
                                throw failure;
                            },
                            (received, never) -> received))
                    .isSameAs(failure);

            hanging.closed.acquire();
        }
    }

    @Test
    void an_unreachable_site_is_retried_with_backoff_and_reported_as_failed() throws Exception {
        URI nobody;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            nobody = URI.create("http://127.0.0.1:" + socket.getLocalPort());
        }
        var clock = new StoppedClock();
        Thread background = inBackground(() -> {
            for (int retry = 1; retry <= 3; retry++) {
                clock.advanceToNext(ofSeconds(5)); // fires only the backoff timer; the deadline and task timeout are due later
            }
        });
        SortedMap<URI, Outcome<Page>> report = new TreeMap<>();

        clock.run(() -> report.putAll(crawl(Crawler.CRAWL, NO_PAGE_LIMIT, List.of(nobody))));

        background.join();
        URI page = nobody.resolve("/");
        assertThat(report.keySet()).containsExactly(page);
        assertThat(failureOf(of(report, page))).isInstanceOf(ConnectException.class);
        assertThat(Crawler.line(page, of(report, page))).startsWith("---  " + page + "  failed: ").endsWith(", attempts: 4");
        assertThat(Duration.ofNanos(clock.nanoTime()))
                .as("elapsed time (200 + 400 + 800 ms of backoff, with jitter)")
                .isBetween(ofMillis(700), ofMillis(2_100));
    }

    @Test
    void link_extraction_resolves_relative_urls_and_skips_duplicate_and_malformed_links() {
        URI page = URI.create("http://localhost/a/b");

        assertThat(Crawler.links(page, """
                        <a href="c">1</a> <A class=x HREF = ' /d?e=f#g '>2</A> <a
                        href="http://elsewhere">3</a> <a href="c#again">4</a> <a href="#here">5</a> <a name="x">6</a>
                        <link href="style.css"> <a href="http://[no">7</a> <a href="mailto:a@b">8</a> <a href="../..//">9</a>"""))
                .containsExactly(
                        URI.create("http://localhost/a/c"),
                        URI.create("http://localhost/d?e=f"),
                        URI.create("http://elsewhere"),
                        URI.create("mailto:a@b"),
                        URI.create("http://localhost/../"));
    }

    @Test
    void the_outcome_of_each_page_is_printed() throws Exception {
        try (var web = new Web(5)) {
            var out = new ByteArrayOutputStream();
            String[] args = Stream.concat(Stream.of("100"), web.starts().stream().map(URI::toString)).toArray(String[]::new);

            int status = Crawler.run(args, new PrintStream(out), System.err);

            assertThat(status).isZero();
            assertThat(out.toString(StandardCharsets.UTF_8).lines()).containsExactlyElementsOf(IntStream.range(0, 5)
                    .mapToObj(page -> "200  " + web.page(page) + "  " + web.links(page).size() + " links")
                    .sorted()
                    .toList());
        }
    }

    @Test
    void the_program_prints_an_error_for_invalid_arguments() throws Exception {
        assertThat(errorOf()).isEqualTo("usage: crawl PAGES URL...\n");
        assertThat(errorOf("10")).isEqualTo("usage: crawl PAGES URL...\n");
        assertThat(errorOf("0", "http://localhost/")).isEqualTo("usage: crawl PAGES URL...\n");
        assertThat(errorOf("10", "ftp://localhost/"))
                .isEqualTo("crawl: ftp://localhost/ is not the address of a page, such as http://localhost:8080/\n");
        assertThat(errorOf("10", "http://local host/")).startsWith("crawl: ").contains("http://local host/");
    }

    @Test
    void both_crawlers_retry_a_page_that_responds_with_429() throws Exception {
        var requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            exchange.sendResponseHeaders(requests.incrementAndGet() % 2 == 1 ? 429 : 200, -1);
            exchange.close();
        });
        server.start();
        try {
            URI page = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");

            assertThat(pageOf(of(crawl(NO_BACKOFF, 1, List.of(page)), page)).status()).isEqualTo(200);
            assertThat(pageOf(of(LevelCrawler.crawl(LevelCrawler.here(), 1, page), page)).status()).isEqualTo(200);
        } finally {
            server.stop(0);
        }
    }

    private static String errorOf(String... args) throws Exception {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        assertThat(Crawler.run(args, new PrintStream(out), new PrintStream(err))).isEqualTo(2);
        assertThat(out.size()).isZero();
        return err.toString(StandardCharsets.UTF_8);
    }

    private static Outcome<Page> of(Map<URI, Outcome<Page>> report, URI page) {
        return Objects.requireNonNull(report.get(page), page.toString());
    }

    private static Page pageOf(Outcome<Page> outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Success.class);
        return ((Outcome.Success<Page>) outcome).value();
    }

    private static Throwable failureOf(Outcome<Page> outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Failure.class);
        return ((Outcome.Failure<Page>) outcome).exception();
    }

    private static Throwable causeOf(Outcome<Page> outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Cancelled.class);
        return ((Outcome.Cancelled<Page>) outcome).cause();
    }
}
