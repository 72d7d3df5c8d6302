package dev.braid.examples.fetch;

import static io.opentelemetry.api.common.AttributeKey.longKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.examples.Snippet;
import dev.braid.opentelemetry.Tracing;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the {@code map} and pipeline variants in virtual time, where a page with a longer name always takes longer to fetch. */
class ParallelFetchTest {

    private static final int SCHEDULES = 20;
    private static final Path GO_PAGE = Path.of("../../docs/migrating/go.md");

    enum Form {
        CALL,
        PIPELINE;

        List<String> fetchAll(FanOut fetches, List<String> pages) throws IOException, InterruptedException {
            return switch (this) {
                case CALL -> ParallelFetch.call(fetches, pages);
                case PIPELINE -> ParallelFetch.pipeline(fetches, pages);
            };
        }
    }

    /** The properties of a task's span that the tests check. */
    private record TaskSpan(@Nullable Long index, StatusCode status, @Nullable String outcome) {}

    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    private final FanOut fetches = FanOut.unlimited()
            .withName("fetch")
            .withObserver(Tracing.of(OpenTelemetrySdk.builder()
                    .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(spans)).build())
                    .build()));

    @ParameterizedTest
    @EnumSource
    void results_are_in_input_order_and_each_task_span_is_a_child_of_the_run_span(Form form) throws Exception {
        VirtualTime.explore(SCHEDULES, () -> {
            spans.reset();

            assertThat(form.fetchAll(fetches, List.of("introduction", "index", "a")))
                    .containsExactly("text of introduction", "text of index", "text of a");

            assertThat(runSpan().getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
            assertThat(taskSpans()).containsExactlyInAnyOrder(
                    new TaskSpan(0L, StatusCode.UNSET, "success"),
                    new TaskSpan(1L, StatusCode.UNSET, "success"),
                    new TaskSpan(2L, StatusCode.UNSET, "success"));
        });
    }

    @ParameterizedTest
    @EnumSource
    void a_missing_page_fails_the_run_but_cancelled_spans_are_not_marked_as_errors(Form form) throws Exception {
        VirtualTime.explore(SCHEDULES, () -> {
            spans.reset();

            Throwable thrown = catchThrowable(() -> form.fetchAll(fetches, List.of("introduction", "missing", "a")));

            assertThat(thrown instanceof FanOutException wrapper ? wrapper.getCause() : thrown)
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessage("no such page");
            assertThat(runSpan().getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
            assertThat(taskSpans()).containsExactlyInAnyOrder(
                    new TaskSpan(0L, StatusCode.UNSET, "cancelled"),
                    new TaskSpan(1L, StatusCode.ERROR, "failure"),
                    new TaskSpan(2L, StatusCode.UNSET, "success"));
        });
    }

    @VirtualTimeTest(schedules = SCHEDULES)
    void the_program_prints_the_output_shown_in_the_go_migration_guide() throws Exception {
        String shown = Snippet.of(GO_PAGE).getFirst().printed();

        var printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            ParallelFetch.main(new String[] {"introduction", "missing", "a"});
        } finally {
            System.setOut(out);
        }

        // Tasks that finish at the same time may be printed in any order.
        assertThat(printed.toString(StandardCharsets.UTF_8).lines())
                .containsExactlyInAnyOrderElementsOf(shown.lines().toList());
    }

    @Test
    void the_first_go_block_in_the_migration_guide_is_an_excerpt_of_the_go_program() throws IOException {
        String page = Files.readString(GO_PAGE);
        String fence = "```go\n";
        int start = page.indexOf(fence) + fence.length();
        String excerpt = page.substring(start, page.indexOf("```", start));

        assertThat(excerpt).startsWith("func fetchAll(").isSubstringOf(Files.readString(Path.of("src/main/go/fetch.go")));
    }

    private SpanData runSpan() {
        List<SpanData> runs = spans.getFinishedSpanItems().stream().filter(span -> span.getName().equals("fetch")).toList();
        assertThat(runs).singleElement().extracting(SpanData::getParentSpanId).isEqualTo(SpanId.getInvalid());
        return runs.getFirst();
    }

    private List<TaskSpan> taskSpans() {
        List<SpanData> tasks = spans.getFinishedSpanItems().stream().filter(span -> span.getName().equals("fetch task")).toList();
        assertThat(tasks).extracting(SpanData::getParentSpanId).containsOnly(runSpan().getSpanId());
        return tasks.stream()
                .map(span -> new TaskSpan(
                        span.getAttributes().get(longKey("braid.task.index")),
                        span.getStatus().getStatusCode(),
                        span.getAttributes().get(stringKey("braid.task.outcome"))))
                .toList();
    }
}
