package dev.braid.cli.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer.End;
import dev.braid.cli.trace.EndedProcess.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when tracing is enabled, and that tracing failures do not affect the run. */
class TraceLoaderTest {

    private static final EndedProcess ENDED_PROCESS =
            new EndedProcess(1, List.of("true"), Optional.empty(), OptionalInt.of(0), Optional.empty(), Result.SUCCESS, Optional.empty());
    private static final EndedRun ENDED_RUN = new EndedRun(0, End.COMPLETED, "", 1, 0, 0, OptionalLong.of(0), Optional.empty());

    private final List<String> messages = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiterString = "->", value = {
        "''                                                                            -> false",
        "OTEL_SERVICE_NAME=x                                                           -> false",
        "TRACEPARENT=00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01           -> false",
        "OTEL_EXPORTER_OTLP_ENDPOINT=http://localhost:4318                             -> true",
        "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=http://localhost:4318/v1/traces            -> true",
        "OTEL_TRACES_EXPORTER=otlp                                                     -> true",
        "OTEL_TRACES_EXPORTER=none                                                     -> false",
        "OTEL_TRACES_EXPORTER=none OTEL_EXPORTER_OTLP_ENDPOINT=http://localhost:4318   -> false",
        "OTEL_TRACES_EXPORTER=otlp OTEL_SDK_DISABLED=true                              -> false",
        "OTEL_TRACES_EXPORTER=otlp OTEL_SDK_DISABLED=false                             -> true",
    })
    void a_run_is_traced_if_the_environment_sets_an_endpoint_or_exporter(String environment, boolean isWanted) {
        assertThat(TraceLoader.isWanted(variables(environment))).isEqualTo(isWanted);
    }

    @Test
    void missing_tracing_classes_are_reported_and_the_run_is_not_traced() {
        Trace trace = TraceLoader.load(variables("OTEL_TRACES_EXPORTER=otlp"), List.of(), messages::add);

        assertThat(trace).isSameAs(Trace.NONE);
        assertThat(messages).singleElement().asString().startsWith("braid run: tracing is disabled: the required module is not installed");
    }

    @Test
    void the_error_message_includes_the_chain_of_causes() {
        var cause = new IllegalStateException("no such sampler: dice", new ClassNotFoundException());

        assertThat(TraceLoader.reason(new IllegalArgumentException("Unexpected configuration error", cause)))
                .isEqualTo("Unexpected configuration error: no such sampler: dice: java.lang.ClassNotFoundException");
        assertThat(TraceLoader.reason(new IllegalArgumentException(cause)))
                .isEqualTo("java.lang.IllegalStateException: no such sampler: dice: java.lang.ClassNotFoundException");
    }

    @Test
    void nothing_is_traced_by_default() {
        FanOut policy = FanOut.limit(2);

        assertThat(TraceLoader.load(variables(""), List.of(), messages::add)).isSameAs(Trace.NONE);
        assertThat(Trace.NONE.observe(policy, "")).isSameAs(policy);
        assertThat(Trace.NONE.childVariables()).isEmpty();
        assertThat(Trace.NONE.runEnded(ENDED_RUN, Context.current())).isEmpty();
        assertThat(messages).isEmpty();
    }

    @Test
    void tracing_exceptions_are_reported_once_and_do_not_affect_the_run() {
        Trace trace = new GuardedTrace(new ThrowingTrace(), messages::add);
        FanOut policy = FanOut.limit(2);

        assertThat(trace.observe(policy, "")).isSameAs(policy);
        assertThat(trace.childVariables()).isEmpty();
        trace.processEnded(ENDED_PROCESS);
        assertThat(trace.runEnded(ENDED_RUN, Context.current())).isEmpty();
        assertThat(messages).containsExactly("braid run: the trace is incomplete: java.lang.IllegalStateException: on");
    }

    private static UnaryOperator<String> variables(String environment) {
        Map<String, String> values = new HashMap<>();
        for (String variable : environment.split(" ")) {
            if (variable.contains("=")) {
                values.put(variable.substring(0, variable.indexOf('=')), variable.substring(variable.indexOf('=') + 1));
            }
        }
        return name -> values.getOrDefault(name, "");
    }

    private static final class ThrowingTrace implements Trace {

        @Override
        public boolean isEnabled() {
            return true;
        }

        @Override
        public FanOut observe(FanOut policy, String timedOut) {
            throw new IllegalStateException("on");
        }

        @Override
        public Map<String, String> childVariables() {
            throw new IllegalStateException("variables");
        }

        @Override
        public void processEnded(EndedProcess process) {
            throw new IllegalStateException("ended");
        }

        @Override
        public Optional<String> runEnded(EndedRun run, Context until) {
            throw new NoClassDefFoundError("end");
        }
    }
}
