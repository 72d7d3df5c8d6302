/**
 * Contexts: cancellation with a cause, deadlines, listeners, and blocking calls that abort when their context is cancelled.
 *
 * <ul>
 * <li>{@link dev.braid.internal.context.ContextNode} implements a context's public API. {@code ContextTreeNode} cancels a context and its
 *     descendants, and {@code ContextState} holds the deadline and terminal state.
 * <li>{@code ContextLink} ties a context to its parent and to a timer, but only while the context has listeners or running tasks.
 * <li>{@link dev.braid.internal.context.CurrentContext} finds the context of the calling code.
 * <li>{@link dev.braid.internal.context.Waiter} parks a thread until it is woken or its context is cancelled.
 * <li>{@link dev.braid.internal.context.Exceptions} and {@link dev.braid.internal.context.Failures} create exceptions and attach later
 *     failures to them. {@code CancellationReports} determines which exceptions merely report a cancellation, and a {@code FailureNote}
 *     identifies the task.
 * <li>{@code CancelPropagation} propagates a cancellation down the tree and calls the {@code CancelListener}s, with user
 *     {@code CancelAction}s last.
 * <li>{@code CancellableContextNode} implements {@code withCancel()}, {@code HoldingContext} is the context of code that holds a resource,
 *     and {@code ContextBinding} implements {@code Context.call}.
 * <li>{@link dev.braid.internal.context.StateCapture} decides what a call propagates, and {@code CapturedState} installs it around user
 *     code. {@code ContextPropagators}, {@code DefaultPropagation} and {@code InheritedPropagation} add to the policy's
 *     {@code Propagation}.
 * <li>{@code ThreadContext}, {@code RunningTask} and {@code Shieldable} are this layer's interfaces to the layers above.
 * <li>{@code InternalAccess} exposes hidden members of public classes to the internal layers; {@code ExceptionAccess} does the same for
 *     exceptions.
 * </ul>
 */
@NullMarked
package dev.braid.internal.context;

import org.jspecify.annotations.NullMarked;
