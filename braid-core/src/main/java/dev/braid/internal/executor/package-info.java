/**
 * The executor of a policy, {@link dev.braid.internal.executor.FanOutExecutor}.
 *
 * <p>Each task is a {@code SubmittedTask}: a {@code CallableTask}, which has a {@code TaskFuture}, or a {@code CommandTask} from {@code
 * execute}. The {@code SubmissionGate} lets it in, and adds it to the {@code SubmissionQueue} of a {@code QueueRun}. That runs all tasks
 * under the policy's limits, and its {@code TaskFanIn} ends them. {@code TaskPolicy} applies the rest of the policy to each task by itself.
 * An {@code Invocation} is one call of {@code invokeAll} or {@code invokeAny}.
 */
@NullMarked
package dev.braid.internal.executor;

import org.jspecify.annotations.NullMarked;
