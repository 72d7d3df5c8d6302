package dev.braid.cli.trace;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A service that creates the trace of a run. */
public interface TraceProvider {

    /**
     * Starts a trace.
     *
     * @param variables looks up an environment variable, returning an empty string if it is not set
     * @param arguments the arguments of this command
     * @throws RuntimeException if the trace cannot be started; the message gives the reason
     */
    Trace start(UnaryOperator<String> variables, List<String> arguments);

    /**
     * Starts a trace, like {@link #start(UnaryOperator, List)}.
     *
     * @param printError warns the user about each variable that cannot be honored
     */
    default Trace start(UnaryOperator<String> variables, List<String> arguments, Consumer<String> printError) {
        return start(variables, arguments);
    }
}
