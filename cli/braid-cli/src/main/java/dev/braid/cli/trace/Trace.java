package dev.braid.cli.trace;

import dev.braid.Context;
import dev.braid.FanOut;
import java.util.Map;
import java.util.Optional;

/** Records a run and propagates the trace context to child processes. Safe for use by many threads. */
public interface Trace {

    /** Records nothing. Child processes inherit the trace context of this process. */
    Trace NONE = new NoTrace();

    /** Returns whether anything is recorded. */
    boolean isEnabled();

    /**
     * Returns the policy of the run with an observer that records it.
     *
     * @param timeoutReason why lines were cancelled, if the run's time-out cancels them
     */
    FanOut observe(FanOut policy, String timeoutReason);

    /**
     * Returns changes to the environment for a child process of the current task, which is about to start; an empty value removes the
     * variable. Called on the task's thread.
     */
    Map<String, String> childVariables();

    /**
     * Records that the current task's process has ended or could not be started. Called on the task's thread; the last of several attempts
     * counts.
     */
    void processEnded(EndedProcess process);

    /**
     * Records the end of the run and sends the remaining data. Blocking, for a few seconds at most.
     *
     * @param until ends the sending early when it is cancelled
     * @return a message about data that could not be sent; empty if all was sent
     */
    Optional<String> runEnded(EndedRun run, Context until);
}
