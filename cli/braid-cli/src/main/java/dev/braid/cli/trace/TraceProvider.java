package dev.braid.cli.trace;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A service that creates the trace of a run. */
public interface TraceProvider {

    /**
     * Starts a trace.
     *
     * @param variables returns an environment variable of this process; empty if it is not set
     * @param arguments the arguments of this command
     * @throws RuntimeException if the trace cannot start; the message says why
     */
    Trace start(UnaryOperator<String> variables, List<String> arguments);

    /**
     * Starts a trace, like {@link #start(UnaryOperator, List)}.
     *
     * @param printError prints a message for the user for each way in which the trace differs from what the variables ask for
     */
    default Trace start(UnaryOperator<String> variables, List<String> arguments, Consumer<String> printError) {
        return start(variables, arguments);
    }
}
