package dev.braid.examples.crawl;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.examples.crawl.Crawler.Page;
import dev.braid.hazelcast.HazelcastEngine;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A breadth-first web crawler. It visits the start page, then all pages linked from there, and so on. Each level is one fan-out, which runs
 * locally or on a cluster.
 *
 * <p>{@code java dev.braid.examples.crawl.LevelCrawler here|HOST:PORT LEVELS URL} prints the outcomes, sorted by URL. {@code HOST:PORT} is
 * the address of a Hazelcast cluster member. All members need this class on their class path. {@code -Dsecret.file=FILE} specifies the file
 * that contains the cluster secret, and defaults to {@code cluster-secret} in the working directory.
 */
public final class LevelCrawler {

    static final FanOut CRAWL = FanOut.unlimited()
            .withName("crawl")
            .withRetry(Retry.times(3).backoff(ofMillis(200), 2).jitter(0.5).on(IOException.class))
            .withTaskTimeout(ofSeconds(30));

    private static final HttpClient CLIENT = HttpClient.newHttpClient(); // each JVM creates its own client

    private LevelCrawler() {}

    /** Visits the pages of one level. */
    @FunctionalInterface
    interface Visitor {
        Map<URI, Outcome<Page>> visit(Map<URI, URI> pages) throws InterruptedException;
    }

    static Visitor here() {
        return pages -> CRAWL.outcomes(pages, LevelCrawler::fetch);
    }

    static Visitor on(Engine cluster) {
        return pages -> CRAWL.on(cluster).outcomes(pages, LevelCrawler::fetch);
    }

    /** Crawls the pages on the same host that are at most {@code levels - 1} links away from {@code start}, and returns their outcomes. */
    static SortedMap<URI, Outcome<Page>> crawl(Visitor visitor, int levels, URI start) throws InterruptedException {
        SortedMap<URI, Outcome<Page>> visited = new TreeMap<>();
        Set<URI> level = Set.of(start);
        for (int left = levels; left > 0 && !level.isEmpty(); left--) {
            visited.putAll(visitor.visit(FanOut.keyed(level)));
            level = newLinks(visited, start.getHost());
        }
        return visited;
    }

    private static Set<URI> newLinks(SortedMap<URI, Outcome<Page>> visited, String host) {
        Set<URI> links = new TreeSet<>();
        for (Outcome<Page> outcome : visited.values()) {
            if (outcome instanceof Outcome.Success(Page(_, Collection<URI> found), _)) {
                found.stream().filter(link -> host.equals(link.getHost()) && !visited.containsKey(link)).forEach(links::add);
            }
        }
        return links;
    }

    private static Page fetch(URI page) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(page).timeout(Context.current().remainingAtMost(ofSeconds(20)).plusMillis(1)).build();
        HttpResponse<String> response = CLIENT.send(request, BodyHandlers.ofString());
        if (response.statusCode() == 429 || response.statusCode() >= 500) {
            throw new IOException("status " + response.statusCode()); // these errors may be transient, so trigger a retry
        }
        return new Page(response.statusCode(), Crawler.links(page, response.body()));
    }

    /** Prints the outcome of each page. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length != 3 || !args[1].matches("[1-9]\\d{0,3}")) {
            System.err.println("usage: levelcrawl here|HOST:PORT LEVELS URL");
            System.exit(2);
        }
        int levels = Integer.parseInt(args[1]);
        URI start = URI.create(args[2]);
        if (args[0].equals("here")) {
            print(crawl(here(), levels, start));
            return;
        }
        ClusterSecret secret = ClusterSecret.read(Path.of(System.getProperty("secret.file", "cluster-secret")));
        try (HazelcastEngine cluster = HazelcastEngine.connect(secret, args[0])) {
            print(crawl(on(cluster), levels, start));
        }
    }

    private static void print(SortedMap<URI, Outcome<Page>> pages) {
        pages.forEach((page, outcome) -> System.out.println(Crawler.line(page, outcome)));
    }
}
