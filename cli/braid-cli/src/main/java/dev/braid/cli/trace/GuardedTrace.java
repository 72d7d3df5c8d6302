package dev.braid.cli.trace;

import dev.braid.Context;
import dev.braid.FanOut;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Prevents tracing failures from affecting the run. Reports the first exception and ignores the rest. */
final class GuardedTrace implements Trace {

    private final Trace trace;
    private final Consumer<String> printError;

    /** Whether an exception was reported; set by the thread that reports it. */
    private final AtomicBoolean isReported = new AtomicBoolean();

    GuardedTrace(Trace trace, Consumer<String> printError) {
        this.trace = trace;
        this.printError = printError;
    }

    @Override
    public boolean isEnabled() {
        return trace.isEnabled();
    }

    @Override
    public FanOut observe(FanOut policy, String timeoutReason) {
        return callGuarded(() -> trace.observe(policy, timeoutReason), policy);
    }

    @Override
    public Map<String, String> childVariables() {
        return callGuarded(trace::childVariables, Map.of());
    }

    @Override
    public void processEnded(EndedProcess process) {
        callGuarded(() -> {
            trace.processEnded(process);
            return true;
        }, false);
    }

    @Override
    public Optional<String> runEnded(EndedRun run, Context until) {
        return callGuarded(() -> trace.runEnded(run, until), Optional.empty());
    }

    private <T> T callGuarded(Supplier<T> action, T fallback) {
        try {
            return action.get();
        } catch (RuntimeException | LinkageError e) {
            if (isReported.compareAndSet(false, true)) {
                printError.accept("braid run: the trace is incomplete: " + e);
            }
            return fallback;
        }
    }
}
