package dev.braid;

import dev.braid.internal.form.ScopeRun;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A structured concurrency scope, for tasks that have different types or are not known in advance. {@link FanOut#scope} passes a scope to a
 * block of your code, and does not return or throw until all tasks forked in the scope have finished.
 *
 * <pre>{@code
 * Reply reply = CALLS.scope((Scope<IOException> scope) -> {
 *     Fork<User> user = scope.fork(() -> findUser(id));
 *     Fork<Order> order = scope.fork(() -> fetchOrder(id));
 *     scope.join();
 *     return new Reply(user.get(), order.get());
 * });
 * }</pre>
 *
 * <p><b>Forking.</b> The block and any of the scope's tasks can fork, even from within nested runs and scopes. In a crawler, for example,
 * the task that reads a page can fork a task for each link. Forks start in the order in which they were created, unless a
 * {@linkplain FanOut#withLimitPer per-key limit} defers them. The concurrency limit applies to running forks, so if one fork waits for
 * another, the limit must allow both to run.
 *
 * <p>Your own threads can also fork if they {@linkplain Context#run run} in the scope's context, but the scope does not wait for those
 * threads. A fork that races with the closing of the scope is cancelled, and forking in a closed scope throws an exception.
 *
 * <p><b>Failures.</b> The first failure that the policy does not {@linkplain FanOut#tolerating tolerate} cancels the other tasks, and
 * {@link #join()} rethrows it unchanged. Unless the block catches the failure when a join throws it, the scope throws the failure after the
 * block returns. Either way, the scope remains cancelled, and tasks that are forked later never start.
 *
 * <p><b>Cancellation.</b> The block and the tasks run in the scope's context, so they can see the first failure through
 * {@link Context#current()}. When a fork fails or the deadline passes, Braid's blocking calls in the block (channels, permits, runs and
 * {@link Context#sleep}) are aborted, and the scope throws the cause. Other blocking calls, such as HTTP requests, continue unless the
 * policy {@linkplain FanOut#interruptingBlock() interrupts the block}.
 *
 * <p>The deadline covers the whole block. If the block returns late, the scope throws and {@linkplain FanOut#handlingDiscarded discards}
 * unread results, even if every fork has succeeded in time. So return the results from the block, and commit them after the scope has
 * closed.
 *
 * <p><b>Memory.</b> Each queued fork takes about 90 bytes, so a loop that forks millions of short tasks can fill the heap. Instead, pass an
 * iterator to {@link FanOut#forEach(java.util.Iterator, TaskConsumer) forEach}, which pulls elements as threads become free. Finished forks
 * take no memory unless you keep references to them.
 *
 * <p>The rules for threads, termination and interrupts described in {@link FanOut} also apply to scopes. A scope reuses threads only while
 * there is work to do: a thread exits as soon as it finds no fork to run. With {@link FanOut#threadPerTask() threadPerTask()} or hedging,
 * every fork gets a new thread.
 *
 * @param <X> the type of exception that tasks may throw in addition to {@link InterruptedException}. To allow checked exceptions, declare
 *     the type of the lambda parameter as shown above
 */
public sealed interface Scope<X extends Exception> permits ScopeRun {

    /**
     * Forks {@code call} as a task in this scope, without blocking. If the scope is already cancelled, the task never runs and the returned
     * fork is {@linkplain Fork.State#CANCELLED cancelled}.
     *
     * @throws IllegalStateException if the scope is closed, or if called from outside its block and its tasks
     */
    <R extends @Nullable Object> Fork<R> fork(TaskCallable<? extends R, ? extends X> call);

    /**
     * Like {@link #fork(TaskCallable)}, but applies {@code function} to {@code task}. Options that inspect a task's element, such as
     * {@link FanOut#withLimitPer}, receive {@code task}.
     */
    <T, R extends @Nullable Object> Fork<R> fork(T task, TaskFunction<? super T, ? extends R, ? extends X> function);

    /** Like {@link #fork(TaskCallable)}, without a result. */
    Fork<Void> forkRun(TaskRunnable<? extends X> block);

    /** Like {@link #fork(Object, TaskFunction)}, without a result. */
    <T> Fork<Void> forkRun(T task, TaskConsumer<? super T, ? extends X> consumer);

    /**
     * Returns a new queue that delivers the results of its forks in completion order. The block can fork more tasks while it reads the
     * results.
     */
    <R extends @Nullable Object> CompletionQueue<R, X> completionQueue();

    /**
     * Waits for all forks to finish, including any that are created during the wait. If this method returns normally, every fork has
     * succeeded, unless the policy tolerates failures or allows partial results. You can fork more tasks afterward.
     *
     * <p>A join never leaves a fork running, so it ignores the deadline of a context that the block has entered. To give the forks a
     * limited time to finish, as in a graceful shutdown, cancel the scope when that time is up:
     *
     * <pre>{@code
     * try (var _ = Context.current().withTimeout(ofSeconds(5)).onCancel(scope::cancel)) {
     *     scope.joinOutcomes(List.of());
     * }
     * }</pre>
     *
     * @throws X the first exception that a fork threw; the other forks have been cancelled and have finished by then
     * @throws CancelledException if this scope or an enclosing context was {@linkplain #cancel cancelled}
     * @throws DeadlineExceededException if the deadline passed, unless the policy returns {@linkplain FanOut#withPartialOnDeadline()
     *     partial results}
     * @throws InterruptedException if the caller was interrupted; the forks have been cancelled and have finished by then
     * @throws IllegalStateException if called outside the scope's block, since a task would wait for itself
     */
    void join() throws X, InterruptedException;

    /**
     * Waits for all forks to finish and returns the outcomes of {@code forks}, in the same order. Unlike {@link #join()}, this method does
     * not throw when one of these forks fails or {@link #cancel} is called. The first failure still cancels the other forks, unless the
     * policy {@linkplain FanOut#toleratingAll() tolerates} it.
     *
     * <p>The collection is not read until all forks have finished, so tasks may add to it, provided that they do so one at a time.
     *
     * @throws IllegalArgumentException if {@code forks} contains a fork from another scope
     * @throws IllegalStateException if called outside the scope's block, or if {@code forks} contains a fork that is still running because
     *     one of your own threads created it during the join
     * @throws CancelledException if an enclosing context was cancelled
     * @throws DeadlineExceededException if the deadline passed, unless the policy returns {@linkplain FanOut#withPartialOnDeadline()
     *     partial results}
     * @throws InterruptedException if the caller was interrupted; the forks have been cancelled and have finished by then
     */
    <R extends @Nullable Object> List<Outcome<R>> joinOutcomes(Collection<? extends Fork<? extends R>> forks)
            throws InterruptedException;

    /**
     * Cancels the remaining forks, typically because their results are no longer needed. The block can still return normally, and the scope
     * does not throw because of this cancellation. This method is idempotent, does not block, and can be called from any thread. Only the
     * first cause is recorded.
     *
     * <p>A fork that calls this method cancels itself too, so any exception that it throws afterward is dropped. Do not call this method in
     * a fork's {@code finally} block. Call it only after a success, because a failure cancels the other forks anyway.
     *
     * @return whether this call cancelled the scope
     */
    boolean cancel(Throwable cause);
}
