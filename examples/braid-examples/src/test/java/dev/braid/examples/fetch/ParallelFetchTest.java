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
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests both forms in virtual time, where a page with a longer name always arrives later. */
class ParallelFetchTest {

    private static final int SCHEDULES = 20;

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

    /** What a test expects of a task's span. */
    private record TaskSpan(@Nullable Long index, StatusCode status, @Nullable String outcome) {}

    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    private final FanOut fetches = FanOut.unlimited()
            .withName("fetch")
            .withObserver(Tracing.of(OpenTelemetrySdk.builder()
                    .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(spans)).build())
                    .build()));

    @ParameterizedTest
    @EnumSource
    void texts_are_in_the_order_of_the_pages_and_each_has_a_span_below_that_of_the_run(Form form) throws Exception {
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
    void a_missing_page_is_the_failure_and_the_span_of_the_page_that_it_cancels_is_neutral(Form form) throws Exception {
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
    void the_program_prints_what_the_page_on_go_shows() throws Exception {
        String shown = Snippet.of(Path.of("../../docs/migrating/go.md")).getFirst().printed();

        var printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            ParallelFetch.main(new String[] {"introduction", "missing", "a"});
        } finally {
            System.setOut(out);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8).lines()) // tasks that end together have no order
                .containsExactlyInAnyOrderElementsOf(shown.lines().toList());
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
