package dev.braid.cli.otlp;

import dev.braid.FanOut;
import dev.braid.cli.trace.EndedProcess;
import dev.braid.cli.trace.EndedRun;
import dev.braid.cli.trace.Trace;
import dev.braid.opentelemetry.Tracing;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.ReadableSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Traces a run with OpenTelemetry's SDK. */
final class OtlpTrace implements Trace {

    /**
     * How many lines always have a span. Half as many failures of further lines have one too, and so do the slowest lines and a sample.
     * Together they fit into the SDK's queue.
     */
    static final int TASK_SPANS = 10_000;

    static final String NAME = "braid run";

    private static final String COMMAND_ARGS = "BRAID_TRACE_COMMAND_ARGS";

    /** The maximum length of a command in a span, because thousands of spans may wait to be sent. */
    private static final int MAX_COMMAND_LENGTH = 1_000;

    private final Sdk sdk;
    private final EnvironmentCarrier carrier;
    private final List<String> arguments;

    /** Whether spans contain the text of commands, which may include secrets. */
    private final boolean includesCommand;

    private final RunObserver observer;

    OtlpTrace(Sdk sdk, UnaryOperator<String> variables, List<String> arguments) {
        this.sdk = sdk;
        this.carrier = new EnvironmentCarrier(sdk.openTelemetry().getPropagators().getTextMapPropagator());
        this.arguments = arguments;
        this.includesCommand = variables.apply(COMMAND_ARGS).strip().equalsIgnoreCase("true");
        Tracing tracing = Tracing.of(sdk.openTelemetry())
                .withTaskSpans(TASK_SPANS)
                .withErrorTypes(CommandFailure::type)
                .withTaskKind(SpanKind.CLIENT); // the semantic conventions use this kind for the caller of a program
        this.observer = new RunObserver(tracing, carrier.read(variables));
    }

    @Override
    public boolean isEnabled() {
        return true;
    }

    @Override
    public FanOut observe(FanOut policy, String timeoutReason) {
        observer.setTimeoutReason(timeoutReason);
        return policy.withName(NAME).withObserver(observer);
    }

    /** Uses the context of the run while the line has no span: asking for the span's id would create one for each of a million lines. */
    @Override
    public Map<String, String> childVariables() {
        Context current = Context.current();
        boolean hasSpan = Span.current() instanceof ReadableSpan;
        return carrier.write(hasSpan ? current : sdk.root().get().map(current::with).orElse(current));
    }

    @Override
    public void processEnded(EndedProcess process) {
        EndedProcess reported = includesCommand ? process : process.withoutCommand();
        observer.processEnded(reported); // first, so that the outcome is known even if an attribute cannot be set
        Span.current().setAllAttributes(attributes(reported));
    }

    private static Attributes attributes(EndedProcess process) {
        AttributesBuilder attributes = Attributes.builder().put(AttributeNames.LINE, process.lineNumber());
        if (!process.command().isEmpty()) {
            attributes.put(AttributeNames.COMMAND_ARGS, truncate(process.command()));
        }
        process.started().ifPresent(started -> attributes
                .put(AttributeNames.EXECUTABLE_NAME, started.file().substring(started.file().lastIndexOf('/') + 1))
                .put(AttributeNames.EXECUTABLE_PATH, absolutePath(started.file()))
                .put(AttributeNames.PID, (long) started.pid()));
        process.status().ifPresent(status -> attributes.put(AttributeNames.EXIT_CODE, (long) status));
        process.signal().ifPresent(signal -> attributes.put(AttributeNames.SIGNAL, signal));
        return attributes.build();
    }

    /** Works on text, because {@link java.nio.file.Path} cannot represent every name in every locale. */
    static String absolutePath(String file) {
        if (file.startsWith("/")) {
            return file;
        }
        String relative = file.replaceFirst("^(\\./+)+", "");
        return System.getProperty("user.dir") + "/" + relative;
    }

    /** Returns the command, cut off at the maximum length. */
    static List<String> truncate(List<String> command) {
        List<String> shown = new ArrayList<>();
        int remaining = MAX_COMMAND_LENGTH;
        for (String argument : command) {
            if (argument.length() > remaining || shown.size() == MAX_COMMAND_LENGTH) {
                shown.add(Truncator.keepStart(argument, remaining) + "…");
                break;
            }
            shown.add(argument);
            remaining -= argument.length();
        }
        return shown;
    }

    @Override
    public Optional<String> runEnded(EndedRun run, dev.braid.Context until) {
        sdk.root().get().ifPresent(span -> {
            span.setAllAttributes(Attributes.builder()
                    .put(AttributeNames.EXECUTABLE_NAME, "braid")
                    .put(AttributeNames.PID, ProcessHandle.current().pid())
                    .put(AttributeNames.EXIT_CODE, (long) run.status())
                    .build());
            if (includesCommand) {
                List<String> command = new ArrayList<>(List.of("braid", "run"));
                command.addAll(arguments);
                span.setAttribute(AttributeNames.COMMAND_ARGS, truncate(command));
            }
        });
        observer.runEnded(includesCommand ? run : run.withoutCommand(), sdk.root().get());
        return sdk.flush(until).map(complaint -> NAME + ": " + complaint);
    }
}
