package dev.braid.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.braid.DeadlineExceededException;
import dev.braid.TaskFunction;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits the manual's programs as a user would, adding a real client, a retry or a tenant, and checks that their results stay correct. */
class AdaptedSnippetsTest {

    private static final String CRAWLER_ADDITIONS = """
            void main() throws Exception {
                FanOut.unlimited().withRetry(Retry.times(1).on(IOException.class)).run(this::crawl);
            }

            List<String> fetch(String page) throws IOException {
                try (InputStream in = URI.create("http://127.0.0.1:PORT" + page).toURL().openStream()) {
                    return new String(in.readAllBytes()).lines().toList();
                }
            }
            """;

    /** Requests 500 pages per second, five times what the permits serve at 200 ms each, and prints the distinct response times. */
    private static final String PAGES_UNDER_LOAD = """
            void main() throws Exception {
                IO.print(new TreeSet<>(FanOut.unlimited().map(IntStream.range(0, 200).boxed().toList(), i -> {
                    Duration start = Duration.ofMillis(2 * i);
                    Context.sleep(start);
                    page();
                    return dev.braid.test.VirtualTime.elapsed().minus(start);
                })));
            }
            """;

    private final StoppedClock clock = new StoppedClock();

    @TempDir
    Path directory;

    /** Three failures exhaust the page's own retries, so the whole crawl is retried. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void the_crawler_with_retries_finds_the_same_pages_as_a_loop(int failures) throws Exception {
        Set<String> expected = new TreeSet<>();
        for (Queue<String> queue = new ArrayDeque<>(List.of("/")); !queue.isEmpty(); ) {
            String page = queue.remove();
            if (expected.add(page)) {
                queue.addAll(linksOn(page));
            }
        }
        var requests = new AtomicInteger();

        String printed = crawl(page -> page.equals("/b") && requests.incrementAndGet() <= failures ? 429 : 200);

        assertThat(expected).hasSize(121);
        assertThat(printed.strip()).isEqualTo(expected.toString());
    }

    @Test
    void the_crawler_fails_if_a_page_stays_unavailable() {
        assertThatThrownBy(() -> crawl(page -> page.equals("/b") ? 503 : 200)).rootCause().hasMessageContaining("503");
    }

    @Test
    void the_crawler_fails_at_its_deadline_instead_of_listing_pages_that_it_has_not_visited() {
        assertThatThrownBy(() -> crawl(page -> {
            if (page.equals("/b")) {
                clock.advance(ofMinutes(1));
            }
            return 200;
        })).hasCauseInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void the_export_lists_fetches_and_writes_as_the_callers_tenant() throws Exception {
        String code = edited("pipelines.md", "Exporting a paged API", Map.of(
                "cursor < 150", "cursor < (Tenant.current().equals(\"acme\") ? 100 : 0)",
                "\",shipped\"", "\",\" + Tenant.current()",
                "write(line", "write(line + \",\" + Tenant.current()"));

        String printed = run("import dev.braid.examples.Tenant;" + code,
                main -> VirtualTime.call(() -> Tenant.callAs("acme", () -> SnippetsTest.printedBy(main))));

        assertThat(printed).contains("last line: 149,acme,acme");
    }

    @Test
    void a_hung_reviews_service_delays_no_page_beyond_the_timeout_of_its_part() throws Exception {
        String code = edited("guide.md", "Optional results and fallbacks", Map.of(
                "void main()", "void page()",
                "IO.println(page);", "",
                "fetchReviews() throws IOException", "fetchReviews() throws InterruptedException",
                "throw new IOException(\"HTTP 503\");", "Context.sleep(Duration.ofDays(1)); return List.of();"));

        String printed = run(code + PAGES_UNDER_LOAD, main -> VirtualTime.call(() -> SnippetsTest.printedBy(main)));

        assertThat(printed).isEqualTo("[PT0.2S]");
    }

    /** Runs the guide's crawler against a server that responds to each page with the given status. */
    private String crawl(ToIntFunction<String> status) throws Exception {
        String code = edited("guide.md", "Recursive tasks", Map.of(
                "FanOut.limit(8)", "FanOut.limit(8).withRetry(Retry.times(2))",
                "links.getOrDefault(page, List.of())", "fetch(page)",
                "void main()", "void crawl()"));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                String page = exchange.getRequestURI().getPath();
                exchange.sendResponseHeaders(status.applyAsInt(page), 0);
                exchange.getResponseBody().write(String.join("\n", linksOn(page)).getBytes(UTF_8));
            }
        });
        server.start();
        try {
            return run(code + CRAWLER_ADDITIONS.replace("PORT", String.valueOf(server.getAddress().getPort())),
                    main -> clock.call(() -> SnippetsTest.printedBy(main)));
        } finally {
            server.stop(0);
        }
    }

    private static List<String> linksOn(String page) {
        return page.length() < 5 ? List.of(page + "a", page + "b", page + "c") : List.of("/");
    }

    static String edited(String page, String heading, Map<String, String> replacements) throws IOException {
        String code = Snippet.of(Manual.ROOT.resolve("docs").resolve(page)).stream()
                .filter(snippet -> snippet.name().contains(heading))
                .findFirst()
                .orElseThrow()
                .code();
        for (var replacement : replacements.entrySet()) {
            assertThat(code).containsOnlyOnce(replacement.getKey());
            code = code.replace(replacement.getKey(), replacement.getValue());
        }
        return code;
    }

    private String run(String code, TaskFunction<Class<?>, String, Exception> launcher) throws Exception {
        SnippetsTest.compile(new Snippet("adapted", code, ""), directory);
        try (var classes = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            return launcher.apply(classes.loadClass("Main"));
        }
    }
}
