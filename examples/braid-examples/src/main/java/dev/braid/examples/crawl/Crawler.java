package dev.braid.examples.crawl;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.Scope;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Serializable;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A web crawler that follows links within the sites of its start pages, and visits each page once. Each page is fetched by a task, which
 * forks a new task for each link. A failed fetch is retried, and reported as a failure if the retries run out. If the deadline passes, the
 * crawler reports the results so far.
 *
 * <p>Notes on {@link HttpClient}:
 * <ul>
 * <li>When {@code send} is interrupted, it aborts the request and closes the connection (or the HTTP/2 stream). A cancelled task therefore
 *     stops immediately, without needing {@link Context#onCancel}.
 * <li>In JDK 25, {@link HttpRequest.Builder#timeout} covers only the response headers. The task timeout also covers a stalled body.
 * <li>{@code close} waits for requests in flight, but all requests have finished by the time the scope returns.
 * </ul>
 *
 * <p>The crawler uses a regular expression rather than an HTML parser, so it also finds links in comments, and does not decode entities.
 *
 * <p>{@code java dev.braid.examples.crawl.Crawler PAGES URL...} visits at most {@code PAGES} pages and prints the outcomes, sorted by URL.
 */
public final class Crawler {

    static final FanOut CRAWL = FanOut.limit(64)
            .withName("crawl")
            .withLimitPer(Crawler::site, 4)
            .withRetry(Retry.times(3).backoff(ofMillis(200), 2).jitter(0.5).on(IOException.class))
            .withTaskTimeout(ofSeconds(30))
            .withTimeout(ofMinutes(5))
            .toleratingAll()
            .withPartialOnDeadline();

    private static final Duration CONNECT_TIMEOUT = ofSeconds(10);
    private static final Duration REQUEST_TIMEOUT = ofSeconds(20);

    private static final Pattern LINK = Pattern.compile("<a\\s[^>]*?href\\s*=\\s*[\"']([^\"'#]+)", Pattern.CASE_INSENSITIVE);

    /** The HTTP status and links of a fetched page. */
    record Page(int status, List<URI> links) implements Serializable {}

    private final Scope<IOException> scope;
    private final HttpClient client;
    private final Set<URI> sites;
    private final int maxPages;
    private final SortedMap<URI, Fork<Page>> visits = new TreeMap<>(); // guarded by this while tasks run

    private Crawler(Scope<IOException> scope, HttpClient client, Set<URI> sites, int maxPages) {
        this.scope = scope;
        this.client = client;
        this.sites = sites;
        this.maxPages = maxPages;
    }

    /** Crawls at most {@code maxPages} pages, beginning with {@code starts}, and returns their outcomes sorted by URL. */
    static SortedMap<URI, Outcome<Page>> crawl(FanOut policy, int maxPages, List<URI> starts)
            throws IOException, InterruptedException {
        Set<URI> sites = starts.stream().map(Crawler::site).collect(Collectors.toSet());
        try (HttpClient client = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).build()) {
            return policy.scope((Scope<IOException> scope) -> {
                var crawler = new Crawler(scope, client, sites, maxPages);
                starts.forEach(crawler::visit);
                return crawler.report();
            });
        }
    }

    /** Forks a task to fetch a page, unless the page is already visited, off-site or over the page limit. Tasks call this concurrently. */
    private synchronized void visit(URI link) {
        URI page = "".equals(link.getPath()) ? site(link) : link; // http://localhost is the same page as http://localhost/
        if (visits.size() < maxPages && sites.contains(site(page)) && !visits.containsKey(page)) {
            visits.put(page, scope.fork(page, this::fetch));
        }
    }

    private Page fetch(URI page) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(page)
                .timeout(Context.current().remainingAtMost(REQUEST_TIMEOUT).plusMillis(1))
                .build();
        HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
        if (response.statusCode() == 429 || response.statusCode() >= 500) {
            throw new IOException("status " + response.statusCode()); // these errors may be transient, so trigger a retry
        }
        List<URI> links = response.statusCode() == 200 ? links(page, response.body()) : List.of();
        links.forEach(this::visit);
        return new Page(response.statusCode(), links);
    }

    /** Returns the links on a page, without duplicates. */
    static List<URI> links(URI page, String html) {
        return LINK.matcher(html)
                .results()
                .flatMap(link -> resolve(page, link.group(1).strip()))
                .distinct()
                .toList();
    }

    private static Stream<URI> resolve(URI page, String link) {
        try {
            return Stream.of(page.resolve(link));
        } catch (IllegalArgumentException e) {
            return Stream.empty(); // skip malformed URLs
        }
    }

    /** Returns the root URL that identifies a page's site. */
    private static URI site(URI page) {
        return page.resolve("/");
    }

    /** Waits for all tasks, or until the deadline, and returns the outcomes. */
    private SortedMap<URI, Outcome<Page>> report() throws InterruptedException {
        scope.joinOutcomes(visits.values());
        SortedMap<URI, Outcome<Page>> report = new TreeMap<>();
        visits.forEach((page, visit) -> report.put(page, visit.outcome()));
        return report;
    }

    /** Prints the outcome of each page, or an error message if the arguments are invalid. */
    public static void main(String[] args) throws IOException, InterruptedException {
        System.exit(run(args, System.out, System.err));
    }

    static int run(String[] args, PrintStream out, PrintStream err) throws IOException, InterruptedException {
        if (args.length < 2 || !args[0].matches("[1-9]\\d{0,8}")) {
            err.println("usage: crawl PAGES URL...");
            return 2;
        }
        List<URI> starts;
        try {
            starts = Arrays.stream(args).skip(1).map(Crawler::start).toList();
        } catch (IllegalArgumentException e) {
            err.println("crawl: " + e.getMessage());
            return 2;
        }
        SortedMap<URI, Outcome<Page>> report = crawl(CRAWL, Integer.parseInt(args[0]), starts);
        report.forEach((page, outcome) -> out.println(line(page, outcome)));
        return report.values().stream().allMatch(Outcome.Success.class::isInstance) ? 0 : 1;
    }

    private static URI start(String address) {
        URI page = URI.create(address);
        if (page.getHost() == null || !address.matches("(?i)https?:.*")) {
            throw new IllegalArgumentException(address + " is not the address of a page, such as http://localhost:8080/");
        }
        return page;
    }

    static String line(URI page, Outcome<Page> outcome) {
        return switch (outcome) {
            case Outcome.Success(Page(int status, var links), _) -> status + "  " + page + "  " + links.size() + " links";
            case Outcome.Failure(var exception, int attempts) -> "---  " + page + "  failed: " + exception + ", attempts: " + attempts;
            case Outcome.Cancelled<Page> _ -> "---  " + page + "  not reached in time";
        };
    }
}
