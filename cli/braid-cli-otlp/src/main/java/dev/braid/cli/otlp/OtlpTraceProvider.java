package dev.braid.cli.otlp;

import dev.braid.cli.trace.Trace;
import dev.braid.cli.trace.TraceProvider;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Creates traces with OpenTelemetry's SDK as configured by the environment. */
public final class OtlpTraceProvider implements TraceProvider {

    @Override
    public Trace start(UnaryOperator<String> variables, List<String> arguments) {
        return start(variables, arguments, _ -> {});
    }

    @Override
    public Trace start(UnaryOperator<String> variables, List<String> arguments, Consumer<String> printError) {
        return new OtlpTrace(Sdk.start(message -> printError.accept(OtlpTrace.NAME + ": " + message)), variables, arguments);
    }
}
