package dev.braid.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.opentelemetry.Metrics;
import dev.braid.opentelemetry.Tracing;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the Java excerpts in docs/observability compile. The nested classes that contain them are never initialized, because that
 * would write a report to the working directory and set the global OpenTelemetry instance.
 */
class ObservabilityPagesTest {

    private static final Pattern CODE = Pattern.compile("```java\\R(.*?)```", Pattern.DOTALL);

    @ParameterizedTest
    @ValueSource(strings = {"visualizing.md", "tracing.md", "metrics.md", "troubleshooting.md"})
    void every_java_excerpt_on_a_page_is_compiled(String page) throws IOException {
        String source = normalized(Files.readString(Path.of("src/test/java/dev/braid/view/ObservabilityPagesTest.java")));

        assertThat(CODE.matcher(Files.readString(Path.of("../docs/observability", page))).results())
                .isNotEmpty()
                .allSatisfy(code -> assertThat(source).contains(normalized(code.group(1))));
    }

    /** Collapses whitespace, so that comparisons ignore line breaks and indentation. */
    private static String normalized(String code) {
        return code.strip().replaceAll("\\s+", " ");
    }

    abstract static class ViewExcerpts {

        static final FanOut CRAWL = FanOut.limit(64)
                .withName("crawl")
                .withObserver(Progress.toTerminal())
                .withObserver(Report.toFile(Path.of("crawl.html")));

        void crawlWithDashboard(List<URI> urls) throws InterruptedException {
            try (LivePage page = LivePage.open()) {
                System.err.println(page.address());
                CRAWL.withObserver(page).forEach(urls, this::fetch);
            }
        }

        abstract void fetch(URI url);
    }

    static final class TelemetryExcerpts {

        static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(Tracing.of(GlobalOpenTelemetry.get()));

        FanOut policyWithMetrics(OpenTelemetry openTelemetry, Permits connections) {
            var metrics = Metrics.of(openTelemetry);      // or new MicrometerMetrics(registry)
            FanOut crawl = FanOut.limit(64).withName("crawl").withObserver(metrics);
            metrics.watch("connections", connections);    // monitors a Permits pool
            return crawl;
        }

        void listRuns() {
            FanOut.running().forEach(System.out::println);
        }
    }
}
