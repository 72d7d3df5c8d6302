package dev.braid.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.fixtures.jvm.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the code in docs/observability/visualizing.md. It needs its own JVM, because it uses the working directory and environment. */
@Tag("slow")
class ViewExamplesTest {

    private static final String URL = "https://example.org/a";

    static final class Crawler {

        static final FanOut CRAWL = FanOut.limit(64)
                .withName("crawl")
                .withTaskNames(url -> url)
                .withObserver(Progress.toTerminal())
                .withObserver(Report.toFile(Path.of("crawl.html")));

        public static void main(String[] args) throws Exception {
            new Crawler().crawl(List.of(URI.create(URL)));
        }

        void crawl(List<URI> urls) throws IOException, InterruptedException {
            try (LivePage page = LivePage.open()) {
                System.err.println(page.address());
                CRAWL.withObserver(page).forEach(urls, this::fetch);
            }
        }

        /** Simulates a download that lasts until the test closes standard input. */
        void fetch(URI url) throws IOException {
            System.in.transferTo(System.out);
        }
    }

    @Test
    void a_crawl_appears_in_the_dashboard_the_progress_line_and_the_report(@TempDir Path directory) throws Exception {
        ProcessBuilder command = ChildJvm.shortLived().command(Crawler.class).directory(directory.toFile());
        command.environment().put("CI", "true");
        Process crawler = command.start();
        try (BufferedReader output = crawler.inputReader(UTF_8)) {
            try (BufferedReader events = eventsOf(URI.create(nextLineWith("?token=", output)))) {
                assertThat(nextLineWith(URL, events)).contains("\"running\"");
            }
            assertThat(nextLineWith("1 running", output)).contains("crawl: ", "0/1 done");
            crawler.getOutputStream().close();

            assertThat(crawler.waitFor()).isZero();
            assertThat(directory.resolve("crawl.html")).content(UTF_8).contains("\"name\":\"crawl\"", URL, "\"succeeded\":1");
        } finally {
            crawler.destroyForcibly().waitFor();
        }
    }

    private static BufferedReader eventsOf(URI dashboard) throws IOException {
        URI events = dashboard.resolve("/events?" + dashboard.getRawQuery());
        return new BufferedReader(new InputStreamReader(events.toURL().openConnection(Proxy.NO_PROXY).getInputStream(), UTF_8));
    }

    private static String nextLineWith(String text, BufferedReader lines) throws IOException {
        List<String> skipped = new ArrayList<>();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.contains(text)) {
                return line;
            }
            skipped.add(line);
        }
        throw new AssertionError("No line contains " + text + ":\n" + String.join("\n", skipped));
    }
}
