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
     * The number of jobs that always get a span. After that, spans are created only for failed jobs (up to half this number), the slowest
     * jobs and a sample of the rest. The total fits in the SDK's queue.
     */
    static final int TASK_SPANS = 10_000;

    static final String NAME = "braid run";

    private static final String COMMAND_ARGS = "BRAID_TRACE_COMMAND_ARGS";

    /** Limits the length of the command in a span, because thousands of spans may be queued for export. */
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

    /**
     * Propagates the run's span if the job has no span yet. Asking for the job's span ID would force a span to be created for every job,
     * and there may be millions.
     */
    @Override
    public Map<String, String> childVariables() {
        Context current = Context.current();
        boolean hasSpan = Span.current() instanceof ReadableSpan;
        return carrier.write(hasSpan ? current : sdk.root().get().map(current::with).orElse(current));
    }

    @Override
    public void processEnded(EndedProcess process) {
        EndedProcess reported = includesCommand ? process : process.withoutCommand();
        // Record the outcome first, so that it is not lost if setting an attribute fails.
        observer.processEnded(reported);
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

    /** Resolves the path as a string, because {@link java.nio.file.Path} cannot represent every file name in every locale. */
    static String absolutePath(String file) {
        if (file.startsWith("/")) {
            return file;
        }
        String relative = file.replaceFirst("^(\\./+)+", "");
        return System.getProperty("user.dir") + "/" + relative;
    }

    /** Truncates the command to {@link #MAX_COMMAND_LENGTH} characters. */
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
