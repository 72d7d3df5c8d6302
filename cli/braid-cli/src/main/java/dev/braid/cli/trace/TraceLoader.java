package dev.braid.cli.trace;

import dev.braid.cli.os.JarFolder;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Loads the tracing module if the OpenTelemetry environment variables enable tracing. The launcher specifies the module's directory. The
 * module has its own class loader, so it adds nothing to the startup time of untraced runs.
 */
public final class TraceLoader {

    private TraceLoader() {}

    /**
     * Starts the trace of a run.
     *
     * @param variables looks up an environment variable, returning an empty string if it is not set
     * @param arguments the arguments of this command
     * @param printError warns the user if tracing fails or a variable cannot be honored
     */
    public static Trace load(UnaryOperator<String> variables, List<String> arguments, Consumer<String> printError) {
        if (!isWanted(variables)) {
            return Trace.NONE;
        }
        try {
            return new GuardedTrace(JarFolder.load(TraceProvider.class, "trace").start(variables, arguments, printError), printError);
        } catch (IOException | RuntimeException | LinkageError e) {
            printError.accept("braid run: tracing is disabled: " + reason(e));
            return Trace.NONE;
        }
    }

    /** Joins the messages of an exception and its causes, because the outermost message may be too vague on its own. */
    static String reason(Throwable thrown) {
        String reason = thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
        for (Throwable cause = thrown.getCause(); cause != null; cause = cause.getCause()) {
            String more = cause.getMessage() == null ? cause.toString() : cause.getMessage();
            if (!reason.contains(more)) {
                reason += ": " + more;
            }
        }
        return reason;
    }

    static boolean isWanted(UnaryOperator<String> variables) {
        String exporter = variables.apply("OTEL_TRACES_EXPORTER").strip();
        boolean hasEndpoint = !variables.apply("OTEL_EXPORTER_OTLP_ENDPOINT").isBlank()
                || !variables.apply("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT").isBlank();
        return (exporter.isEmpty() ? hasEndpoint : !exporter.equals("none"))
                && !variables.apply("OTEL_SDK_DISABLED").strip().equalsIgnoreCase("true");
    }
}
