package dev.braid;

import dev.braid.internal.form.ForkQueue;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the results of {@link Scope} forks in completion order. The scope's block reads the results in a loop, and can fork more tasks
 * as it goes. The loop exits once all of the queue's forks have finished and their results have been read.
 *
 * <pre>{@code
 * List<Page> pages = new ArrayList<>();
 * CRAWL.scopeRun((Scope<IOException> scope) -> {
 *     CompletionQueue<Page, IOException> fetched = scope.completionQueue();
 *     fetched.fork("/", this::fetch);
 *     while (fetched.hasNext()) {
 *         Page page = fetched.next();
 *         pages.add(page);
 *         newLinks(page).forEach(link -> fetched.fork(link, this::fetch));
 *     }
 * });
 * }</pre>
 *
 * <p>Like {@link Scope#join()}, the queue throws the first failure, and skips failures that the policy {@linkplain FanOut#tolerating
 * tolerates}. A failure, a cancellation, an interrupt or the deadline aborts the loop even if results are still queued. If the policy
 * allows {@linkplain FanOut#withPartialOnDeadline() partial results}, the deadline does not abort the loop. Instead, the loop exits
 * normally after the last result.
 *
 * @param <R> the result type; results may be null
 * @param <X> the type of exception that the scope's tasks may throw
 */
public sealed interface CompletionQueue<R extends @Nullable Object, X extends Exception> permits ForkQueue {

    /** Forks a task, like {@link Scope#fork(TaskCallable)}. The block and all tasks of the scope may call this method. */
    void fork(TaskCallable<? extends R, ? extends X> call);

    /** Forks a task, like {@link Scope#fork(Object, TaskFunction)}. */
    <T> void fork(T task, TaskFunction<? super T, ? extends R, ? extends X> function);

    /**
     * Waits until another result is available or all forks of this queue have finished. Returns whether a result is available. Only the
     * scope's block may call this method.
     *
     * @throws X the first failure of any fork, even a fork outside this queue; the other forks have been cancelled and have finished by
     *     then
     * @throws CancelledException if the scope or an enclosing context was cancelled
     * @throws DeadlineExceededException if the deadline passed, unless the policy returns partial results
     * @throws InterruptedException if the caller was interrupted; the forks have been cancelled and have finished by then
     */
    boolean hasNext() throws X, InterruptedException;

    /**
     * Returns the next result. Waits like {@link #hasNext()}, and throws the same exceptions.
     *
     * @throws java.util.NoSuchElementException if all forks have finished and all their results have been returned
     */
    R next() throws X, InterruptedException;
}
