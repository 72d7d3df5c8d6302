package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.opentelemetry.Tracing;
import dev.braid.pipeline.Pipeline;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Scope;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Tests an application that runs under the OpenTelemetry Java agent, and therefore has no tracing bean. */
@Tag("slow")
class JavaAgentTest {

    @Test
    void P11_tasks_stay_in_the_callers_trace() throws Exception {
        Process program = ChildJvm.shortLived()
                .options(
                        "-javaagent:" + System.getProperty("braid.agent"),
                        "-Dotel.traces.exporter=none",
                        "-Dotel.metrics.exporter=none",
                        "-Dotel.logs.exporter=none",
                        // This excludes the cloud resource detectors, which use the network.
                        "-Dotel.java.enabled.resource.providers=io.opentelemetry.sdk.autoconfigure.EnvironmentResourceProvider",
                        // The other instrumentations would only slow down startup.
                        "-Dotel.instrumentation.common.default-enabled=false",
                        "-Dotel.instrumentation.opentelemetry-api.enabled=true",
                        "-Dotel.instrumentation.executors.enabled=true")
                .command(Application.class)
                .start();
        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(program.waitFor()).as(output).isZero();
    }

    static final class Application {

        private Application() {}

        static void main() throws Exception {
            try (var context = new AnnotationConfigApplicationContext(
                    BraidAutoConfiguration.class, BraidObservationAutoConfiguration.class, BraidPropagationAutoConfiguration.class)) {
                FanOut policy = context.getBean(FanOut.class).withLimit(1);
                Span request = GlobalOpenTelemetry.getTracer("shop").spanBuilder("request").startSpan();
                assertThat(request.getSpanContext().isValid()).as("the OpenTelemetry agent must be active").isTrue();

                try (Scope _ = request.makeCurrent()) {
                    assertThat(policy.map(List.of(1, 2), _ -> current())).containsOnly(current());
                    assertThat(policy.forComputing().map(List.of(1, 2), _ -> current())).containsOnly(current());
                    assertThat(upstreamSpan(policy)).isEqualTo(current());
                    checkOwnSpans(policy.withObserver(Tracing.of(GlobalOpenTelemetry.get())));
                }
                checkExecutor(policy, request);
            }
        }

        private static void checkOwnSpans(FanOut traced) throws InterruptedException {
            assertThat(List.of(traced.call(Application::current), upstreamSpan(traced)))
                    .doesNotContain(current())
                    .extracting(SpanContext::getTraceId)
                    .containsOnly(current().getTraceId());
        }

        private static void checkExecutor(FanOut policy, Span request) throws Exception {
            var submitted = new CountDownLatch(1);
            try (ExecutorService executor = policy.executor()) {
                Future<SpanContext> inRequest;
                try (Scope _ = request.makeCurrent()) {
                    inRequest = executor.submit(() -> {
                        submitted.await();
                        return current();
                    });
                }
                Future<SpanContext> afterRequest = executor.submit(Application::current);
                submitted.countDown();

                assertThat(inRequest.get()).isEqualTo(request.getSpanContext());
                assertThat(afterRequest.get().isValid()).isFalse();
            }
        }

        private static SpanContext upstreamSpan(FanOut policy) throws InterruptedException {
            return Pipeline.of(1).map(_ -> current()).parallel(policy, span -> span).under(policy).toList().getFirst();
        }

        private static SpanContext current() {
            return Span.current().getSpanContext();
        }
    }
}
