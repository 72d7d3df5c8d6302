package dev.braid.cli.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests reading a trace context from environment variables and passing it on to a child process. */
class EnvironmentCarrierTest {

    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String CALLER = "b7ad6b7169203331";
    private static final String JOB = "00f067aa0ba902b7";
    private static final String PARENT = "00-" + TRACE + "-" + CALLER + "-01";

    @Test
    void P11_baggage_is_read_but_not_written_because_children_inherit_it() {
        EnvironmentCarrier carrier = carrier("tracecontext,baggage");
        Map<String, String> variables = Map.of("TRACEPARENT", PARENT, "BAGGAGE", "tenant=acme");

        Context context = carrier.read(name -> variables.getOrDefault(name, ""));

        assertThat(Baggage.fromContext(context).getEntryValue("tenant")).isEqualTo("acme");
        assertThat(carrier.write(context)).isEqualTo(Map.of("TRACEPARENT", PARENT, "TRACESTATE", ""));
    }

    /** In the table, T is the trace ID, C is the caller's span ID, and J is the job's span ID. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "tracecontext     | TRACEPARENT=00-T-C-01                               | TRACEPARENT=00-T-J-01",
        "b3               | B3=T-C-1                                            | B3=T-J-1",
        "b3               | X_B3_TRACEID=T X_B3_SPANID=C X_B3_SAMPLED=1         | B3=T-J-1",
        "b3multi          | X_B3_TRACEID=T X_B3_SPANID=C X_B3_SAMPLED=1         | X_B3_TRACEID=T X_B3_SPANID=J X_B3_SAMPLED=1",
        "b3multi          | B3=T-C-1                                            | X_B3_TRACEID=T X_B3_SPANID=J X_B3_SAMPLED=1",
        "jaeger,baggage   | UBER_TRACE_ID=T:C:0:1 BAGGAGE=tenant=acme           | UBER_TRACE_ID=T:J:0:1",
        "b3,tracecontext  | TRACEPARENT=00-T-C-01                               | TRACEPARENT=00-T-J-01 B3=T-J-1",
    })
    void P11_a_child_process_receives_the_job_span_in_the_configured_format(String propagators, String before, String after) {
        EnvironmentCarrier carrier = carrier(propagators);
        Map<String, String> variables = variables(before, CALLER);

        Context context = carrier.read(name -> variables.getOrDefault(name, ""));
        SpanContext caller = Span.fromContext(context).getSpanContext();
        SpanContext job = SpanContext.create(TRACE, JOB, TraceFlags.getSampled(), TraceState.getDefault());
        Map<String, String> childEnv = new HashMap<>(variables);
        childEnv.putAll(carrier.write(context.with(Span.wrap(job))));
        childEnv.values().removeIf(String::isEmpty);

        assertThat(caller.getTraceId() + "-" + caller.getSpanId()).isEqualTo(TRACE + "-" + CALLER);
        assertThat(childEnv).containsAllEntriesOf(variables(after, JOB));
        assertThat(Span.fromContext(carrier.read(name -> childEnv.getOrDefault(name, ""))).getSpanContext().getSpanId()).isEqualTo(JOB);
        assertThat(childEnv).doesNotContainKey("UBERCTX_TENANT");
    }

    private static EnvironmentCarrier carrier(String propagators) {
        return new EnvironmentCarrier(AutoConfiguredOpenTelemetrySdk.builder()
                .addPropertiesSupplier(() -> Map.of("otel.sdk.disabled", "true", "otel.propagators", propagators))
                .build()
                .getOpenTelemetrySdk()
                .getPropagators()
                .getTextMapPropagator());
    }

    private static Map<String, String> variables(String text, String span) {
        Map<String, String> variables = new HashMap<>();
        for (String variable : text.split(" ")) {
            String[] parts = variable.split("=", 2);
            String value = Pattern.compile("\\b[TCJ]\\b").matcher(parts[1]).replaceAll(id -> id.group().equals("T") ? TRACE : span);
            variables.put(parts[0], value);
        }
        return variables;
    }
}
