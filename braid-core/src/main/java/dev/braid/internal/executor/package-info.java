/**
 * The executor of a policy, {@link dev.braid.internal.executor.FanOutExecutor}.
 *
 * <p>Each task is a {@code SubmittedTask}: a {@code CallableTask}, which has a {@code TaskFuture}, or a {@code CommandTask} from
 * {@code execute}. The {@code SubmissionGate} admits the task and adds it to the {@code SubmissionQueue} of a {@code QueueRun}. That run
 * executes all tasks under the policy's limits, and its {@code TaskFanIn} completes them. {@code TaskPolicy} applies the rest of the policy
 * to each task individually. An {@code Invocation} is one call of {@code invokeAll} or {@code invokeAny}. If a permit queue is bounded, the
 * {@code LoadShedder} rejects commands that would overflow that queue. {@code BlockedSubmitters} tracks the threads that wait for queue
 * capacity.
 */
@NullMarked
package dev.braid.internal.executor;

import org.jspecify.annotations.NullMarked;
