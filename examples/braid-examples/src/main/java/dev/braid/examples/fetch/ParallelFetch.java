package dev.braid.examples.fetch;

import static io.opentelemetry.api.common.AttributeKey.stringKey;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.opentelemetry.Tracing;
import dev.braid.pipeline.Pipeline;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Fetches the pages given as arguments, first with one call and then with a pipeline, and prints their text and the recorded trace spans.
 * To run it from the root of a checkout:
 *
 * <pre>{@code
 * mvn -B install -Donly=library
 * mvn -B -q compile -Donly=example -pl :braid-examples -am
 * mvn -B -q validate exec:exec -Donly=example -pl :braid-examples -Dexec.executable="$JAVA_HOME"/bin/java \
 *     -Dexec.args="-cp %classpath dev.braid.examples.fetch.ParallelFetch introduction missing a"
 * }</pre>
 */
public final class ParallelFetch {

    private ParallelFetch() {}

    public static void main(String[] pages) throws InterruptedException {
        var spans = InMemorySpanExporter.create();
        var provider = SdkTracerProvider.builder()
                .addSpanProcessor(SimpleSpanProcessor.create(spans))
                .build();
        var sdk = OpenTelemetrySdk.builder().setTracerProvider(provider).build();
        FanOut fetches = FanOut.unlimited()
                .withName("fetch")
                .withObserver(Tracing.of(sdk));

        try {
            IO.println(call(fetches, List.of(pages)));
        } catch (IOException e) {
            IO.println("call failed: " + e.getMessage());
        }
        try {
            IO.println(pipeline(fetches, List.of(pages)));
        } catch (FanOutException e) { // wraps the IOException
            IO.println("pipeline failed: " + e.getCause());
        }
        for (SpanData span : spans.getFinishedSpanItems()) {
            var outcome = span.getAttributes().get(stringKey("braid.task.outcome"));
            IO.println("%s %-9s %s".formatted(
                    span.getStatus().getStatusCode(), Objects.toString(outcome, ""), span.getName()));
        }
    }

    static List<String> call(FanOut fetches, List<String> pages)
            throws IOException, InterruptedException {
        return fetches.map(pages, ParallelFetch::fetch);
    }

    static List<String> pipeline(FanOut fetches, List<String> pages)
            throws InterruptedException {
        return Pipeline.from(pages).parallel(fetches, ParallelFetch::fetch).toList();
    }

    private static String fetch(String page) throws IOException, InterruptedException {
        Context.sleep(Duration.ofMillis(10L * page.length())); // simulates a request
        if (page.equals("missing")) {
            throw new IOException("no such page");
        }
        return "text of " + page;
    }
}
