package dev.braid.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files that {@link Report} and {@link Trace} write. */
class ReportTest {

    private static final FanOut CRAWL = FanOut.limit(4).withName("crawl");

    @TempDir
    private Path directory = Path.of("");

    private Path file = Path.of("");

    @BeforeEach
    void setUp() {
        file = directory.resolve("run");
    }

    private String text() throws IOException {
        return Files.readString(file);
    }

    private static int count(String text, String part) {
        return text.split(part, -1).length - 1;
    }

    @Test
    void a_report_is_complete_when_the_call_returns() throws Exception {
        FanOut policy = CRAWL.withObserver(Report.toFile(file));
        assertThat(text()).startsWith("<!doctype html>").contains("Content-Security-Policy", "{\"braid\":1,");

        policy.map(List.of("a", "b"), String::length);
        assertThat(text()).contains("\"succeeded\":2").endsWith("</script>\n");

        policy.map(List.of("c"), String::length);
        assertThat(text()).contains("\"succeeded\":1").endsWith("</script>\n");
    }

    @Test
    void a_report_shows_the_names_that_the_policy_gives_to_tasks() throws Exception {
        record Order(String id, String card) {}

        CRAWL.withTaskNames(Order::id).withObserver(Report.toFile(file)).map(List.of(new Order("tea-129", "4111")), Order::card);

        assertThat(text()).contains("tea-129").doesNotContain("4111");
    }

    @Test
    void a_trace_records_all_tasks_when_it_is_wrapped_in_a_delegating_observer() throws Exception {
        Observer trace = Trace.toFile(file);
        Observer around = new Observer() {
            @Override
            public OfRun observe(Run run) {
                OfRun traced = trace.observe(run);
                return new OfRun() {
                    @Override
                    public OfTask taskStarted(Task task, Object element, Supplier<String> text) {
                        return traced.taskStarted(task, element, text);
                    }

                    @Override
                    public void ended(Summary summary) {
                        traced.ended(summary);
                    }
                };
            }
        };

        CRAWL.withObserver(around).map(List.of("a", "b"), String::length);

        assertThat(count(text(), "\"cat\":\"task\"")).isEqualTo(2);
    }

    @Test
    void pipeline_stages_are_recorded_as_separate_runs_in_pipeline_order() throws Exception {
        Report report = Report.toFile(file);
        FanOut parse = FanOut.limit(2).withName("parse").withObserver(report);

        Pipeline.from(List.of("a", "b", "c")).parallel(CRAWL.withObserver(report), page -> page).parallel(parse, String::length).toList();

        assertThat(calledAt("crawl")).isLessThan(calledAt("parse"));
        assertThat(count(text(), "\"succeeded\":3")).isEqualTo(2);
    }

    private long calledAt(String run) throws IOException {
        return Pattern.compile("\"called\":(\\d+),\"name\":\"" + run + "\"").matcher(text()).results().mapToLong(found -> Long.parseLong(found.group(1))).sum();
    }

    @Test
    void a_trace_is_complete_when_the_call_returns() throws Exception {
        FanOut policy = CRAWL.withObserver(Trace.toFile(file));
        assertThat(text()).isEqualTo("[\n\n]\n");

        policy.map(List.of("a", "b"), String::length);
        policy.map(List.of("c"), String::length);

        assertThat(text()).startsWith("[\n{").endsWith("}\n]\n");
        assertThat(count(text(), "\"cat\":\"task\"")).isEqualTo(3);
        assertThat(text().lines().filter(line -> line.startsWith("{")).toList()).hasSize(text().split(",\n").length);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void a_report_is_readable_only_by_its_owner_even_if_it_overwrites_an_existing_file() throws Exception {
        Files.writeString(file, "old content that is longer than any page".repeat(10_000));

        Report.toFile(file);

        assertThat(Files.getPosixFilePermissions(file)).hasToString("[OWNER_READ, OWNER_WRITE]");
        assertThat(text()).doesNotContain("old content");
    }

    @Test
    void a_report_of_10_000_files_is_smaller_than_a_megabyte() throws Exception {
        List<String> names = IntStream.range(0, 10_000)
                .mapToObj(i -> "./braid-core/src/main/java/dev/braid/internal/package" + i / 20 + "/SomeClassOfThisPackage" + i % 20 + ".java")
                .toList();

        CRAWL.withObserver(Report.toFile(file)).map(names, String::length);

        assertThat(Files.size(file)).isLessThan(1_000_000);
    }

    @Test
    void the_error_for_an_unwritable_file_includes_its_path() {
        Path missing = directory.resolve("missing/run.html");

        assertThatThrownBy(() -> Report.toFile(missing))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessage("Report.toFile(" + missing + "): " + missing + ": the parent directory does not exist");
        assertThatThrownBy(() -> Trace.toFile(directory))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageStartingWith("Trace.toFile(" + directory + "): ");
    }
}
