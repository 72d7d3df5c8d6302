package dev.braid;

import dev.braid.internal.form.Forms;
import dev.braid.internal.form.PartsRun;
import dev.braid.internal.form.ScopeRun;
import dev.braid.internal.plan.Policy;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The {@link FanOut} methods that run individual calls: a single call, a fixed number of calls, or any number forked in a scope. */
public sealed interface CallForms extends TaskForms permits FanOut {

    /**
     * Runs {@code block} as a single task, waits for it, and returns its result. This policy's retries, timeouts, permits and other options
     * apply. Concurrency limits, {@linkplain FanOut#withLimitPer per-key limits} and failure tolerance have no effect, because there is
     * only one task.
     *
     * @throws X the exception that the block threw on its last attempt
     * @throws DeadlineExceededException if the deadline of this policy or of the enclosing context passes first
     * @throws CancelledException if the enclosing context is cancelled for another reason
     * @throws InterruptedException if the caller is interrupted; all tasks have finished by then
     */
    default <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        return Forms.<R>call(Policy.planOf(this), "call", Objects.requireNonNull(block, "block"));
    }

    /** Like {@link #call}, without a result. */
    default <X extends Exception> void run(TaskRunnable<X> block) throws X, InterruptedException {
        Objects.requireNonNull(block, "block");
        Forms.<@Nullable Object>call(Policy.planOf(this), "run", () -> {
            block.run();
            return null;
        });
    }

    /**
     * Runs {@code block} on the calling thread with a new {@link Scope}, and returns the block's result. Waits for all forked tasks to
     * finish, whether or not the block joined them. The first failure cancels the remaining tasks. If the block throws, the tasks are
     * cancelled and joined before the exception is rethrown.
     *
     * @throws X the exception that the block threw, or the first failure of a fork, unless a join threw that failure and the block caught
     *     it
     */
    default <R extends @Nullable Object, X extends Exception> R scope(ScopeFunction<? extends R, X> block)
            throws X, InterruptedException {
        return ScopeRun.<X>of("scope", Policy.planOf(this)).<R>call(Objects.requireNonNull(block, "block"));
    }

    /** Like {@link #scope}, without a result. */
    default <X extends Exception> void scopeRun(ScopeConsumer<X> block) throws X, InterruptedException {
        Objects.requireNonNull(block, "block");
        ScopeRun.<X>of("scopeRun", Policy.planOf(this)).<@Nullable Object>call(scope -> {
            block.accept(scope);
            return null;
        });
    }

    /**
     * Builds a response from required and optional {@link Parts}. The block runs on the calling thread, starts the parts and combines their
     * results. The parts run concurrently, and optional parts are left out if they fail or miss the {@linkplain FanOut#withTimeout
     * deadline}. This method waits for all parts to finish.
     *
     * <p>Failure tolerance has no effect, because each part is either required or optional. Parts have no elements, so
     * {@linkplain FanOut#withLimitPer per-key limits} and {@link FanOut#handlingUnstarted} do not apply either.
     *
     * @throws X the first failure of a required part, or the exception that the block threw
     * @throws DeadlineExceededException if a required part missed the deadline
     */
    default <R extends @Nullable Object, X extends Exception> R parts(PartsFunction<? extends R, X> block) throws X, InterruptedException {
        return PartsRun.<R>call(Policy.planOf(this), Objects.requireNonNull(block, "block"));
    }

    /**
     * Runs two calls concurrently, waits for both, and combines their results on the calling thread. If either call fails, the other is
     * cancelled.
     *
     * @throws X1 if {@code a} fails first
     * @throws X2 if {@code b} fails first
     * @throws Y if {@code combiner} fails
     * @throws DeadlineExceededException if the deadline of this policy or of the enclosing context passes first
     * @throws CancelledException if the enclosing context is cancelled for another reason
     * @throws InterruptedException if the caller is interrupted; all tasks have finished by then
     */
    default <A extends @Nullable Object, B extends @Nullable Object, R extends @Nullable Object, X1 extends Exception, X2 extends Exception, Y extends Exception> R all(
            TaskCallable<? extends A, ? extends X1> a,
            TaskCallable<? extends B, ? extends X2> b,
            Combiner.Of2<? super A, ? super B, ? extends R, ? extends Y> combiner)
            throws X1, X2, Y, InterruptedException {
        Objects.requireNonNull(combiner, "combiner");
        return Forms.<R>all(Policy.planOf(this), Arrays.asList(a, b), results -> combiner.apply(
                Forms.<A>resultAt(results, 0), Forms.<B>resultAt(results, 1)));
    }

    /** Like {@link #all(TaskCallable, TaskCallable, Combiner.Of2)}, for three calls. */
    default <A extends @Nullable Object, B extends @Nullable Object, C extends @Nullable Object, R extends @Nullable Object, X1 extends Exception, X2 extends Exception, X3 extends Exception, Y extends Exception> R all(
            TaskCallable<? extends A, ? extends X1> a,
            TaskCallable<? extends B, ? extends X2> b,
            TaskCallable<? extends C, ? extends X3> c,
            Combiner.Of3<? super A, ? super B, ? super C, ? extends R, ? extends Y> combiner)
            throws X1, X2, X3, Y, InterruptedException {
        Objects.requireNonNull(combiner, "combiner");
        return Forms.<R>all(Policy.planOf(this), Arrays.asList(a, b, c), results -> combiner.apply(
                Forms.<A>resultAt(results, 0), Forms.<B>resultAt(results, 1), Forms.<C>resultAt(results, 2)));
    }

    /** Like {@link #all(TaskCallable, TaskCallable, Combiner.Of2)}, for four calls. */
    default <A extends @Nullable Object, B extends @Nullable Object, C extends @Nullable Object, D extends @Nullable Object, R extends @Nullable Object, X1 extends Exception, X2 extends Exception, X3 extends Exception, X4 extends Exception, Y extends Exception> R all(
            TaskCallable<? extends A, ? extends X1> a,
            TaskCallable<? extends B, ? extends X2> b,
            TaskCallable<? extends C, ? extends X3> c,
            TaskCallable<? extends D, ? extends X4> d,
            Combiner.Of4<? super A, ? super B, ? super C, ? super D, ? extends R, ? extends Y> combiner)
            throws X1, X2, X3, X4, Y, InterruptedException {
        Objects.requireNonNull(combiner, "combiner");
        return Forms.<R>all(Policy.planOf(this), Arrays.asList(a, b, c, d), results -> combiner.apply(
                Forms.<A>resultAt(results, 0),
                Forms.<B>resultAt(results, 1),
                Forms.<C>resultAt(results, 2),
                Forms.<D>resultAt(results, 3)));
    }

    /** Like {@link #all(TaskCallable, TaskCallable, Combiner.Of2)}, for five calls. */
    default <A extends @Nullable Object, B extends @Nullable Object, C extends @Nullable Object, D extends @Nullable Object, E extends @Nullable Object, R extends @Nullable Object, X1 extends Exception, X2 extends Exception, X3 extends Exception, X4 extends Exception, X5 extends Exception, Y extends Exception> R all(
            TaskCallable<? extends A, ? extends X1> a,
            TaskCallable<? extends B, ? extends X2> b,
            TaskCallable<? extends C, ? extends X3> c,
            TaskCallable<? extends D, ? extends X4> d,
            TaskCallable<? extends E, ? extends X5> e,
            Combiner.Of5<? super A, ? super B, ? super C, ? super D, ? super E, ? extends R, ? extends Y> combiner)
            throws X1, X2, X3, X4, X5, Y, InterruptedException {
        Objects.requireNonNull(combiner, "combiner");
        return Forms.<R>all(Policy.planOf(this), Arrays.asList(a, b, c, d, e), results -> combiner.apply(
                Forms.<A>resultAt(results, 0),
                Forms.<B>resultAt(results, 1),
                Forms.<C>resultAt(results, 2),
                Forms.<D>resultAt(results, 3),
                Forms.<E>resultAt(results, 4)));
    }

    /**
     * Runs two calls concurrently and returns the first successful result. The other call is cancelled, and this method waits for it to
     * finish. If both calls fail, the first failure is thrown.
     */
    default <R extends @Nullable Object, X1 extends Exception, X2 extends Exception> R race(
            TaskCallable<? extends R, ? extends X1> a,
            TaskCallable<? extends R, ? extends X2> b)
            throws X1, X2, InterruptedException {
        return Forms.<R>race(Policy.planOf(this), Arrays.asList(a, b));
    }

    /** Like {@link #race(TaskCallable, TaskCallable)}, for three calls. */
    default <R extends @Nullable Object, X1 extends Exception, X2 extends Exception, X3 extends Exception> R race(
            TaskCallable<? extends R, ? extends X1> a,
            TaskCallable<? extends R, ? extends X2> b,
            TaskCallable<? extends R, ? extends X3> c)
            throws X1, X2, X3, InterruptedException {
        return Forms.<R>race(Policy.planOf(this), Arrays.asList(a, b, c));
    }

    /** Like {@link #race(TaskCallable, TaskCallable)}, for four calls. */
    default <R extends @Nullable Object, X1 extends Exception, X2 extends Exception, X3 extends Exception, X4 extends Exception> R race(
            TaskCallable<? extends R, ? extends X1> a,
            TaskCallable<? extends R, ? extends X2> b,
            TaskCallable<? extends R, ? extends X3> c,
            TaskCallable<? extends R, ? extends X4> d)
            throws X1, X2, X3, X4, InterruptedException {
        return Forms.<R>race(Policy.planOf(this), Arrays.asList(a, b, c, d));
    }

    /** Like {@link #race(TaskCallable, TaskCallable)}, for five calls. */
    default <R extends @Nullable Object, X1 extends Exception, X2 extends Exception, X3 extends Exception, X4 extends Exception, X5 extends Exception> R race(
            TaskCallable<? extends R, ? extends X1> a,
            TaskCallable<? extends R, ? extends X2> b,
            TaskCallable<? extends R, ? extends X3> c,
            TaskCallable<? extends R, ? extends X4> d,
            TaskCallable<? extends R, ? extends X5> e)
            throws X1, X2, X3, X4, X5, InterruptedException {
        return Forms.<R>race(Policy.planOf(this), Arrays.asList(a, b, c, d, e));
    }
}
