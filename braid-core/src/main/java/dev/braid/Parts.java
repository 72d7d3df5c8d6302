package dev.braid;

import dev.braid.internal.form.PartFork;
import dev.braid.internal.form.PartsRun;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a response from required and optional parts that are fetched concurrently. An optional part that fails or is too slow can be
 * replaced with a fallback, so the response degrades gracefully. {@link FanOut#parts} passes an instance to a block of your code.
 *
 * <pre>{@code
 * static final FanOut PAGE = FanOut.unlimited().withName("page").withTimeout(ofMillis(800));
 *
 * Page page(long id) throws IOException, InterruptedException {
 *     return PAGE.parts(page -> {
 *         var product = page.required("product", () -> products.get(id));
 *         var reviews = page.optional("reviews", () -> reviewService.of(id));
 *         return new Page(product.get(), reviews.or(List.of()), page.missing());
 *     });
 * }
 * }</pre>
 *
 * <p>Each part is a task and starts immediately. {@code get}, {@code or} and {@code missing} block until the parts they need have finished.
 *
 * <p><b>Dependencies.</b> A part may itself wait for another part. The wait counts against deadlines, but not against the part's
 * {@linkplain FanOut#withTaskTimeout task timeout} or hedge delay, so read the context's remaining time only after the wait. The wait
 * throws an {@link IllegalStateException} if parts wait for each other, or if waiting parts occupy the whole concurrency limit. It does not
 * throw if one of those parts will give up: a part whose own deadline is earlier than the call's, or an optional part with a task timeout,
 * which then starts running again. Where a deadlock is possible but not certain, for example in a hedge or a nested call, the task timeout
 * keeps running too.
 *
 * <p>Part names must be unique. If one part starts another, the new part can keep running after the attempt that started it has finished.
 * So if a part starts parts of its own and may be retried or hedged, call {@code parts} again inside that part.
 *
 * <p><b>Failures.</b> If a required part fails, all other parts are cancelled. The exception is thrown by the next method that waits for a
 * part, or when the block exits. A {@code try} around {@link #required} therefore catches nothing: put the {@code try} around the whole
 * call. If an optional part fails, it is reported as missing, except that an {@link Error} fails the whole call. Observers and traces see
 * every failure. If required parts throw different checked exceptions, the call declares their common supertype.
 *
 * <p><b>Logging.</b> The failure of an optional part is logged as a warning when the call finishes, unless the block or a part has called
 * {@link Optional#outcome()}. Failures with the same exception classes and the same origin are logged at most once a minute for each part,
 * and for at most five parts. A part that was cancelled, for example at the call's deadline, has not failed.
 *
 * <p><b>Deadlines.</b> Parts that are still running at the deadline are cancelled. If all required parts have succeeded by then, the call
 * returns a response without the cancelled parts.
 *
 * <p><b>Returning early.</b> The call waits for all parts, even if the block has not retrieved their results, because parts may have side
 * effects. A block that no longer needs its optional parts should call {@link #cancelOptional()} before it returns.
 *
 * <p><b>Rate limits.</b> When a slow dependency recovers, the parts that waited for it resume at the pace of their {@link Rate}s. In a part
 * with a rate, {@code get}, {@code or} and {@code outcome} may therefore also wait for that rate. That wait costs no extra token, and
 * counts only against deadlines. It ignores {@linkplain Rate#pause pauses} and {@linkplain Rate#remaining reported quotas}, which apply
 * when an attempt starts. The part holds its permits meanwhile.
 *
 * <p>Braid cannot see when a part calls its service, so <b>read other parts first,</b> and combine results in the block. Parts that call a
 * service before and after their reads can together exceed its quota for a moment. So can parts whose function waits for another part in
 * some attempts but skips that read in others. For a strict quota, apply the rate after the reads, in a nested call.
 *
 * <p><b>Permits.</b> If one part waits for another and none of the call's {@link Permits} are free, the waiting part lends its permits to
 * the other, so the two cannot deadlock. Permits that only the part's own policy has are released during the wait, or merely lent if the
 * part waits in a nested call that holds permits. Unless it is cancelled, the part resumes only when it has its permits back. Acquire
 * connections and locks only after the wait, because no permit covers them during the wait, and the permits may go to parts that need them.
 * Permits acquired with {@link Permits#call} are not lent.
 */
public sealed interface Parts permits PartsRun {

    /**
     * Starts a required part. If it fails or misses the deadline, the whole call fails. This applies even to a part that another part
     * starts after the block has returned.
     *
     * @param name identifies the part in messages
     * @throws X never; it is declared so that the compiler can infer what the whole call may throw
     */
    <R extends @Nullable Object, X extends Exception> Required<R> required(String name, TaskCallable<? extends R, X> call) throws X;

    /**
     * Like {@link #required(String, TaskCallable)}, with a policy for this part. The options that {@code policy} sets, such as a task
     * timeout or retries, replace those of the whole call, and the others stay in effect. Deadlines, permits, rate limits, propagated
     * values, observers and discard actions add up instead. A pool or rate that both policies have is charged once, at the part's cost.
     * A margin that both have is subtracted once. Options that have no effect on {@link FanOut#call} have none here.
     *
     * <p>The part fails with a {@link DeadlineExceededException} if the deadline of {@code policy} passes before that of the whole call.
     * Observers see the part as one task of the whole call, and its attempts in a nested run. That run has the name of {@code policy} or,
     * if it has none of its own, a name such as {@code page part}.
     *
     * @throws X never; it is declared so that the compiler can infer what the whole call may throw
     * @throws IllegalArgumentException if both policies have the same pool of permits, at different costs
     */
    <R extends @Nullable Object, X extends Exception> Required<R> required(String name, FanOut policy, TaskCallable<? extends R, X> call)
            throws X;

    /**
     * Starts a part that may fail or miss the deadline.
     *
     * @param name identifies the part in messages and in {@link #missing()}
     */
    <R extends @Nullable Object> Optional<R> optional(String name, TaskCallable<? extends R, ?> call);

    /** Like {@link #optional(String, TaskCallable)}, with a {@linkplain #required(String, FanOut, TaskCallable) policy for this part}. */
    <R extends @Nullable Object> Optional<R> optional(String name, FanOut policy, TaskCallable<? extends R, ?> call);

    /**
     * Waits for all optional parts, including any that start in the meantime. Returns the names of the optional parts that have no result,
     * in the order in which they started. Does not wait for required parts, which may start further optional parts. Only the block may call
     * this method.
     */
    List<String> missing() throws InterruptedException;

    /**
     * Cancels the optional parts that are still running or have not started. They are then reported as missing, unless they return a result
     * anyway. Required parts continue, and so do parts that start later. This method does not wait, but the enclosing call still joins all
     * parts before it returns.
     *
     * <pre>{@code
     * if (product.get().isSoldOut()) {
     *     page.cancelOptional();
     *     return Page.soldOut();
     * }
     * }</pre>
     *
     * <p>When the call finishes, results that neither the block nor a part has retrieved are {@linkplain FanOut#handlingDiscarded
     * discarded}.
     *
     * @throws IllegalStateException if the caller is neither the block nor a part, or the call has finished
     */
    void cancelOptional();

    /** A handle to a required part. */
    sealed interface Required<R extends @Nullable Object> permits PartFork {

        /**
         * Waits for the part and returns its result.
         *
         * @throws DeadlineExceededException if the part missed the deadline
         */
        R get() throws InterruptedException;
    }

    /** A handle to an optional part. */
    sealed interface Optional<R extends @Nullable Object> permits PartFork {

        /** Waits for the part and returns its result, or {@code substitute} if the part failed or missed the deadline. */
        R or(R substitute) throws InterruptedException;

        /** Waits for the part and returns its outcome. If the part is missing, the outcome tells you why, and nothing is logged. */
        Outcome<R> outcome() throws InterruptedException;
    }
}
