package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Measures a Spring Boot web shop's product page, which makes one call for each of its twelve sections. */
final class ShopPages {

    static final String FUTURES = "CompletableFuture and Resilience4j";
    private static final String PLAIN = Braid.NAME + ", without telemetry";
    private static final List<Version> VERSIONS = List.of(
            new Version(Braid.NAME, "/products/7", "shop/ProductPageController"),
            new Version(FUTURES, "/futures/products/7", "comparison/FuturePageController"),
            new Version(PLAIN, "/plain/products/7", "comparison/PlainPageController"));
    private static final List<Baseline> BASELINES = List.of(new Baseline(FUTURES, List.of(PLAIN)));
    private static final int MILLIS = 2;

    private ShopPages() {}

    /** One implementation of the page. */
    private record Version(String name, String path, String controller) {}

    /** Measures one or more requests for a page. */
    private interface Measurement {
        double of(ShopProcess shop, String page) throws IOException, InterruptedException;
    }

    static Section section(Size size) {
        int pages = size.of(1_000);
        int uncounted = size.of(5_000);
        return new Section(
                "Product page",
                ("The [shop](../../../examples/braid-examples-service) runs in Spring Boot, with security, tracing and metrics. Each"
                        + " section of the page is an HTTP call that takes %d ms, with a timeout and a retry. Braid also records a span"
                        + " and metrics for each section, propagates the MDC and feeds the live dashboard. The variant without telemetry"
                        + " does the same work as the version with futures. The line counts cover the controllers.").formatted(MILLIS),
                List.of(
                        row("page-latency", "ms per page", BASELINES, uncounted, millisPerPage(pages, _ -> System.nanoTime())),
                        row("page-cpu", "ms of CPU time per page", BASELINES, uncounted, millisPerPage(pages, ShopProcess::cpuNanos)),
                        row("page-spans", "spans per page", List.of(), 1, (shop, page) -> {
                            long first = shop.spans();
                            long second = shop.spans();
                            shop.get(page);
                            return shop.spans() - second - (second - first); // subtract the spans created by querying the count
                        }),
                        new Row("page-lines", "a page of 12 calls", "lines", Turns.ONE, ShopPages::lines)));
    }

    /** Returns a measurement of the mean time per page request, according to the given nanosecond clock. */
    private static Measurement millisPerPage(int pages, ToLongFunction<ShopProcess> clock) {
        return (shop, page) -> {
            long start = clock.applyAsLong(shop);
            for (int i = 0; i < pages; i++) {
                shop.get(page);
            }
            return (clock.applyAsLong(shop) - start) / 1e6 / pages;
        };
    }

    /**
     * Returns a row that starts the shop and measures each version of the page.
     *
     * @param uncounted the number of warmup requests per version; the JIT compiler needs thousands
     */
    private static Row row(String id, String unit, List<Baseline> baselines, int uncounted, Measurement measurement) {
        return new Row(
                id,
                "a page of 12 calls",
                unit,
                Turns.ONE,
                () -> {
                    ShopProcess shop = ShopProcess.start(MILLIS);
                    warmUp(shop, uncounted);
                    return VERSIONS.stream()
                            .map(version -> new Candidate(version.name, () -> measurement.of(shop, version.path)))
                            .toList();
                },
                baselines);
    }

    private static void warmUp(ShopProcess shop, int pages) {
        try {
            for (int i = 0; i < pages; i++) {
                for (Version version : VERSIONS) {
                    shop.get(version.path);
                }
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("the shop does not answer", e);
        }
    }

    private static List<Candidate> lines() {
        return VERSIONS.stream().map(version -> new Candidate(version.name, () -> linesOf(version.controller))).toList();
    }

    /** Counts the lines of code in a class, excluding blank lines, Javadoc, imports and the package declaration. */
    private static double linesOf(String type) {
        Path source = Path.of(System.getProperty("braid.benchmarks.home", "testing/braid-benchmarks"),
                "../../examples/braid-examples-service/src/main/java/dev/braid/examples", type + ".java");
        try (Stream<String> lines = Files.lines(source)) {
            return lines.map(String::strip).filter(line -> !line.isEmpty() && !line.matches("(import|package|/\\*\\*|\\*).*")).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
