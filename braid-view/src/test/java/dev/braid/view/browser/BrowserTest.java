package dev.braid.view.browser;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.VirtualTime;
import dev.braid.view.EmbeddedPage;
import dev.braid.view.LivePage;
import dev.braid.view.Report;
import dev.braid.view.Trace;
import dev.braid.view.internal.file.PrivateFile;
import dev.braid.view.internal.file.ReportReader;
import dev.braid.view.internal.file.ReportWriter;
import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.model.FakeProcessFailure;
import dev.braid.view.internal.model.Recorder;
import dev.braid.view.internal.model.Replay;
import dev.braid.view.internal.model.TaskTotal;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests reports, traces and the live dashboard in a real browser. Skipped if Node or the browser is not installed. */
@Tag("slow")
class BrowserTest {

    private static final FanOut CRAWL = FanOut.limit(8).withName("crawl").withTaskNames(task -> task);

    @TempDir
    private Path directory = Path.of("");

    @BeforeAll
    static void install() throws Exception {
        NodeTests.install();
    }

    @Test
    void a_user_can_watch_a_run_inspect_a_failure_and_cancel_the_run() {
        var more = new CountDownLatch(1);
        var last = new CountDownLatch(1);
        try (LivePage page = LivePage.open()) {
            Consumer<String> onLine = line -> {
                if (line.equals("more")) {
                    more.countDown();
                } else if (line.equals("last")) {
                    last.countDown();
                }
            };
            cancelInBrowser("live.test.js", page.address().toString(), onLine, () ->
                    CRAWL.withObserver(page).outcomes(IntStream.range(0, 500).boxed().toList(), number -> {
                        if (number >= 200) {
                            more.await();
                        }
                        if (number >= 400) {
                            last.await();
                        }
                        if (number >= 450) {
                            new CountDownLatch(1).await(); // blocks until the run is cancelled
                        }
                        if (number % 50 == 7) {
                            throw new IOException("connection refused");
                        }
                        return number;
                    }));
        }
    }

    @Test
    void the_dashboard_shows_failed_attempts_while_their_tasks_are_running() {
        var steps = new Semaphore(0);
        var failures = new AtomicInteger();
        Retry retry = Retry.times(9)
                .delayFrom(IOException.class, e -> Optional.of("busy 1".equals(e.getMessage()) ? ofMillis(1) : ofDays(1)));
        try (LivePage page = LivePage.open()) {
            Consumer<String> onLine = line -> steps.release(line.equals("step") ? 1 : 0);
            cancelInBrowser("retries.test.js", page.address().toString(), onLine, () ->
                    CRAWL.withRetry(retry).withObserver(page).outcomes(List.of("once", "twice"), name -> {
                        if (name.equals("once")) {
                            throw new IOException("denied");
                        }
                        steps.acquire();
                        throw new IOException("busy " + failures.incrementAndGet());
                    }));
        }
    }

    @Test
    void every_kind_of_live_page_notices_that_its_program_has_died() throws Exception {
        List<String> command = ChildJvm.shortLived().command(EndlessProgram.class).command();

        NodeTests.runInBrowser("lost.test.js", Map.of("PROGRAM", String.join("\n", command), "REPORTS", directory.toString()), line -> {});
    }

    /** Executes {@code run} until the browser test cancels it from the dashboard. Fails if the browser test fails. */
    private static void cancelInBrowser(String test, String address, Consumer<String> onLine, TaskRunnable<?> run) {
        CancellableContext context = Context.current().withCancel();
        CompletableFuture<Void> person = CompletableFuture.runAsync(() -> {
            try {
                NodeTests.runInBrowser(test, Map.of("PAGE", address), onLine);
            } catch (Throwable e) {
                context.cancel(e);
                throw new IllegalStateException(e);
            }
        }, Thread::startVirtualThread);

        assertThatThrownBy(() -> context.run(run)).isInstanceOf(CancelledException.class).hasMessageContaining("cancelled from the live dashboard");
        person.join();
    }

    /** A token with characters that need escaping in HTML and in query strings. */
    private static final String TOKEN = "a&b=\"c\"+<d>%41";

    @Test
    void an_application_can_serve_the_dashboard_from_its_own_server() throws Exception {
        var page = new EmbeddedPage();
        HttpServer application = serve(page);
        try {
            cancelInBrowser("polled.test.js", addressOf(application), line -> {}, () ->
                    CRAWL.withObserver(page).forEach(List.of("slow"), _ -> new CountDownLatch(1).await()));
        } finally {
            application.stop(0);
        }
    }

    /** Starts an application's web server, which serves the dashboard. */
    private static HttpServer serve(EmbeddedPage page) throws IOException {
        HttpServer application = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        application.createContext("/runs", exchange -> {
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            String response = "";
            if (request.equals("GET /runs")) {
                exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
                response = page.html(Map.of("X-Token", TOKEN));
            } else if (request.startsWith("GET /runs/lines?after=")) {
                response = page.linesAfter(Long.parseLong(request.substring(request.indexOf('=') + 1)));
            } else if (TOKEN.equals(exchange.getRequestHeaders().getFirst("X-Token"))) {
                page.cancel(Long.parseLong(request.substring("DELETE /runs/".length())));
            }
            byte[] body = response.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        application.start();
        return application;
    }

    private static String addressOf(HttpServer application) {
        return "http://127.0.0.1:" + application.getAddress().getPort() + "/runs";
    }

    /** Shows one task that never finishes in both dashboards, whose addresses it prints, and in the report that its argument names. */
    static final class EndlessProgram {

        public static void main(String[] args) throws Exception {
            var embedded = new EmbeddedPage();
            try (LivePage served = LivePage.open()) {
                System.out.println(served.address() + " " + addressOf(serve(embedded)));
                FanOut.limit(1).withObserver(served).withObserver(embedded).withObserver(Report.toFile(Path.of(args[0])))
                        .forEach(List.of("endless"), _ -> new CountDownLatch(1).await());
            }
        }
    }

    @Test
    void a_report_is_accurate_and_accessible_and_escapes_markup() throws Exception {
        Path report = directory.resolve("run.html");
        CRAWL.withObserver(Report.toFile(report)).outcomes(IntStream.range(0, 30).mapToObj(i -> "<b>item</b> " + i).toList(), item -> {
            if (item.endsWith("7")) {
                throw new IOException("<img src=x onerror=alert(1)></script>");
            }
            return item;
        });
        String text = Files.readString(report);
        Path cutOff = Files.writeString(directory.resolve("cut.html"), text.substring(0, text.lastIndexOf("\"end\"")));

        NodeTests.runInBrowser("report.test.js", Map.of("REPORT", report.toString(), "CUT_OFF", cutOff.toString()), line -> {});
    }

    @Test
    void a_report_shows_what_went_wrong_without_scrolling() throws Exception {
        record("hung", policy -> assertThatThrownBy(() -> policy.withTimeout(ofSeconds(3))
                .forEach(names("customer-%d", 100), customer -> Context.sleep(customer.endsWith("57") ? ofDays(1) : ofMillis(10)))));
        record("causes", policy -> policy.outcomes(IntStream.range(0, 100).boxed().toList(), number -> {
            if (work(number, 10) % 5 < 2) {
                throw new IllegalArgumentException("row " + number + " of " + new UUID(number, 7) + " has no key");
            }
            return number == 99 ? failDeep(200) : number;
        }));
        record("stage", policy -> Pipeline.from(names("photo-%d", 200))
                .parallel(policy.withName("download"), photo -> work(photo, 5))
                .parallel(policy.withName("resize"), photo -> work(photo, 50))
                .parallel(policy.withName("upload"), photo -> work(photo, 10))
                .toList());
        record("stalled", policy -> Pipeline.range(0, 400)
                .parallel(policy.withLimit(8).withName("fetch"), page -> work(page, page % 40 == 0 ? 1_000 : 10))
                .under(policy.withName("crawl"))
                .count());
        record("lossy", BrowserTest::importRows);
        Retry polling = Retry.times(1).onResult(_ -> true).returningLastResult();
        record("unchecked", policy -> policy.withRetry(polling).map(List.of(503), status -> work(status, 10)));
        Set<String> tried = ConcurrentHashMap.newKeySet();
        List<String> pages = Stream.of("news", "shop", "wiki").flatMap(site -> names("https://" + site + ".example/%d", 10).stream()).toList();
        record("retried", policy -> policy.withRetry(Retry.times(1)).forEach(pages, page -> {
            if (work(page, 10).contains("shop") && tried.add(page)) {
                throw new IOException("status 503");
            }
        }));
        record("runs", policy -> {
            for (String order : names("order-%d", 500)) {
                policy.withName("quotes").outcomes(List.of(order), _ -> failIf(work(order, 1).matches(".*[16]7"), new IOException("no answer for " + order)));
            }
        });
        record("many", policy -> policy.outcomes(
                IntStream.range(0, 150_000).boxed().toList(), number -> work(number, 1) % 997 == 0 ? failDeep(0) : number));
        record("queued", policy -> assertThatThrownBy(() -> policy.withPermits(Permits.of(1).withName("</script><b>database</b>"))
                .withTimeout(ofSeconds(1))
                .forEach(names("query-%d", 4), query -> work(query, 900))));
        recordExactText();
        recordStoppedRuns();
        recordComparison();
        recordReplays();
        reportWriter("empty");

        NodeTests.runInBrowser("troubles.test.js", Map.of("REPORTS", directory.toString()), line -> {});
    }

    /** Imports 400 rows and loses 7 of them: 5 are malformed, and 2 exhaust their retries because the service stays busy. */
    private static void importRows(FanOut policy) throws InterruptedException {
        Retry whileBusy = Retry.times(2).onResult(Integer.valueOf(503)::equals).returningLastResult();
        FanOut enrich = policy.withName("enrich").withPermits(Permits.adaptive(8, 16)).withRetry(whileBusy);
        Pipeline.range(0, 400)
                .map(row -> Integer.valueOf(row % 80 == 5 ? "<b>n/a</b>" : row.toString()))
                .named("parse")
                .parallel(enrich, row -> work(row % 200 == 7 ? 503 : row, 10))
                .dropFailed(_ -> {})
                .under(policy.withName("import"))
                .count();
    }

    private void recordExactText() throws Exception {
        List<String> messages = List.of("\"disk is full\"", "\"denied\"", "{\"error\":\"busy\"}", "{\"error\":\"gone\"}");
        record("quoted", policy -> policy.outcomes(
                names("%d", 8), number -> failIf(true, new IOException(messages.get(Integer.parseInt(number) % 4)))));
        record("accents", policy -> policy.outcomes(List.of("cafe\u0301", "th\u00e9", "tea"),
                name -> failIf(name.equals("tea"), new IOException("no cre\u0300me"))));
        record("spaces", policy -> policy.withName("my   run").outcomes(List.of("a   b", "c"),
                name -> failIf(!work(name, 10).equals("c"), new FakeProcessFailure("no   such", "load   it"))));
    }

    private void recordStoppedRuns() throws Exception {
        record("stopped", policy -> assertThatThrownBy(() -> policy.withLimit(1)
                .forEach(List.of("first", "second", "third"), _ -> failIf(true, new IOException("down")))));
        // The tasks fail at once. When the last one cancels the run, the others have had 3, 3, 2 and 1 attempts.
        Map<String, Duration> backoffs = Map.of("busy", ofSeconds(4), "locked", ofSeconds(6), "denied", ofSeconds(60));
        Retry retry = Retry.times(9).jitter(0).delayFrom(IOException.class, e -> Optional.ofNullable(backoffs.get(e.getMessage())));
        record("backoff", policy -> {
            CancellableContext context = Context.current().withCancel();
            assertThatThrownBy(() -> context.run(() -> policy.withLimit(5).withRetry(retry)
                    .forEach(List.of("busy-a", "busy-b", "locked-c", "denied-d", "stop"), name -> {
                        failIf(name.contains("-"), new IOException(name.replaceFirst("-.*", "")));
                        work(name, 10_000);
                        context.cancel(new CancelledException("stopped"));
                        work(name, 1);
                    }))).isInstanceOf(CancelledException.class);
        });
    }

    private void recordComparison() throws Exception {
        record("old", policy -> policy.map(List.of("breaks", "slows", "goes"), name -> work(name, 10)));
        record("new", policy -> policy.outcomes(
                List.of("breaks", "slows"), name -> failIf(work(name, 100).equals("breaks"), new FakeProcessFailure("no", "load 'a  b'"))));
        ReportWriter page = reportWriter("compared");
        for (String name : List.of("old.html", "new.html")) {
            try (InputStream in = Files.newInputStream(directory.resolve(name))) {
                page.beginCompared(name);
                new ReportReader(in).writeTo(page);
            }
        }
    }

    /** Writes the reports that only the command produces. */
    private void recordReplays() throws IOException {
        var run = new Observer.Run(1, "braid run", OptionalInt.empty(), OptionalLong.empty());
        var replay = new Replay(new RunLog(reportWriter("unknown"), Duration.ZERO, 0, () -> 0), run, 0);
        for (String name : List.of("1", "2")) {
            replay.addEnded(Long.parseLong(name), name, "", 0, 0, new Outcome.Success<>(name, 1), ofMillis(1));
        }
        replay.end("unknown", "the JSON lines list 2 of 3 jobs", new Replay.Counts(2, 0, 0, new TaskTotal(0, false)), ofMillis(1));

        ReportWriter resumed = reportWriter("resumed");
        Files.readAllLines(Path.of("src/test/page/resumed.ndjson")).forEach(line -> resumed.add(1, line));
        resumed.end(1);
    }

    private interface Program {

        void run(FanOut policy) throws Exception;
    }

    /** Writes the report of a program that runs in virtual time. */
    private void record(String name, Program program) throws Exception {
        ReportWriter page = reportWriter(name);
        VirtualTime.run(() -> {
            LongSupplier clock = () -> VirtualTime.elapsed().toNanos();
            var recorder = new Recorder(ofDays(1), List.of(new RunLog(page, ofSeconds(1), 0, clock)), clock);
            program.run(FanOut.limit(4).withTaskNames(task -> task).withObserver(recorder).withObserver(draining(recorder)));
        });
    }

    /** Keeps the backlog small. A large one would wake the recorder's own thread, which cannot read the virtual clock. */
    private static Observer draining(Recorder recorder) {
        return new Observer() {
            @Override
            public void taskStarted(Task task) {
                if (task.index() % 5_000 == 4_999) {
                    recorder.update();
                }
            }
        };
    }

    private ReportWriter reportWriter(String name) throws IOException {
        return new ReportWriter(PrivateFile.replace(directory.resolve(name + ".html")), failure -> {});
    }

    private static List<String> names(String format, int count) {
        return IntStream.range(0, count).mapToObj(format::formatted).toList();
    }

    private static <T> T work(T element, int millis) throws InterruptedException {
        Context.sleep(ofMillis(millis));
        return element;
    }

    private static String failIf(boolean fails, Exception failure) throws Exception {
        if (fails) {
            throw failure;
        }
        return "";
    }

    private static int failDeep(int depth) {
        if (depth > 0) {
            return failDeep(depth - 1);
        }
        throw new IllegalStateException("could not store", new TimeoutException("too many connections"));
    }

    @Test
    void speedscope_can_open_a_trace() throws Exception {
        Path trace = directory.resolve("run.json");
        CRAWL.withRetry(Retry.times(1).backoff(Duration.ofNanos(1))).withObserver(Trace.toFile(trace)).outcomes(names("%d", 500), _ -> {
            throw new IOException("down");
        });
        String text = Files.readString(trace);
        assertThat(text).endsWith("}\n]\n");
        Path cutOff = Files.writeString(directory.resolve("cut.json"), text.substring(0, text.length() - 3));

        NodeTests.runInBrowser("trace.test.js", Map.of("TRACE", trace.toString(), "CUT_OFF_TRACE", cutOff.toString()), line -> {});
    }
}
