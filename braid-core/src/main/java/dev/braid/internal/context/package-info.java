/**
 * Contexts: cancellation with a cause, deadlines, listeners, and waits that end when their context is cancelled.
 *
 * <ul>
 * <li>{@link dev.braid.internal.context.ContextNode} is a context as users see it; {@code ContextTreeNode} cancels it with all below it,
 *     and {@code ContextState} holds its deadline and its end.
 * <li>{@code ContextLink} ties a context to its parent and to a timer, only while anything listens to it.
 * <li>{@link dev.braid.internal.context.CurrentContext} finds the context of the calling code.
 * <li>{@link dev.braid.internal.context.Waiter} parks a thread until it is woken or its context is cancelled.
 * <li>{@link dev.braid.internal.context.Exceptions} and {@link dev.braid.internal.context.Failures} create exceptions and attach later
 *     ones. {@code CancellationReports} tells which of them only report a cancellation, and a {@code FailureNote} names the task.
 * <li>{@code CancelPropagation} carries a cancellation down the tree; it calls the {@code CancelListener}s, users' {@code
 *     CancelAction}s last.
 * <li>{@code CancellableContextNode} is the context of {@code withCancel()}, {@code HoldingContext} that of code with a resource, {@code
 *     ContextBinding} that of {@code Context.call}.
 * <li>{@code ThreadContext}, {@code RunningTask} and {@code Shieldable} are the layers above as this one sees them.
 * <li>{@code InternalAccess} gives the layers members that a public class hides; {@code ExceptionAccess} those of exceptions.
 * <li>{@code SafeText} and {@code Durations} format users' objects and times; {@code ElementText} describes an element, without its
 *     {@code Secrets}.
 * </ul>
 */
@NullMarked
package dev.braid.internal.context;

import org.jspecify.annotations.NullMarked;
