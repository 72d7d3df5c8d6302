package dev.braid.cli.trace;

import dev.braid.Context;
import dev.braid.FanOut;
import java.util.Map;
import java.util.Optional;

/** Records a run and propagates the trace context to child processes. Thread-safe. */
public interface Trace {

    /** Records nothing. Child processes inherit the trace context of this process. */
    Trace NONE = new NoTrace();

    /** Returns whether anything is recorded. */
    boolean isEnabled();

    /**
     * Returns a copy of {@code policy} with an observer that records the run.
     *
     * @param timeoutReason the reason to report for jobs that the run's timeout cancels
     */
    FanOut observe(FanOut policy, String timeoutReason);

    /**
     * Returns the environment changes for the process that the current job is about to start; an empty value removes the variable. Called
     * on the job's thread.
     */
    Map<String, String> childVariables();

    /**
     * Records that the current job's process has terminated or could not be started. Called on the job's thread. If the job is retried, the
     * last attempt determines its result.
     */
    void processEnded(EndedProcess process);

    /**
     * Records the run's result and sends the remaining data. Blocks for at most a few seconds.
     *
     * @param until a context whose cancellation stops the wait early
     * @return a message about undelivered data, or empty if everything was sent
     */
    Optional<String> runEnded(EndedRun run, Context until);
}
