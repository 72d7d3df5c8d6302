package dev.braid;

import dev.braid.internal.form.Forms;
import dev.braid.internal.form.PartsRun;
import dev.braid.internal.form.ScopeRun;
import dev.braid.internal.plan.Policy;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The forms of {@link FanOut} for calls of different functions: one, a fixed few, or any number forked in a scope. */
public sealed interface CallForms extends TaskForms permits FanOut {

    /**
     * Runs {@code block} as a single task, with the retries, timeouts, permits and other options of this policy, and returns its result.
     * Blocking. Options that concern several tasks have no effect: concurrency limits, including those {@linkplain FanOut#withLimitPer per
     * key}, and tolerated failures.
     *
     * @throws X the exception that the block threw on its last attempt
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
     * Runs {@code block} on the calling thread, with a {@link Scope} that forks tasks, and returns its result when all of them have
     * finished, whether or not the block joined them. Blocking, fail-fast. If the block throws, the tasks are cancelled and joined before
     * its exception is thrown.
     *
     * @throws X the exception that the block threw, or the first failure of a fork, unless the block caught it from a join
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
     * Runs {@code block} on the calling thread. The block declares the {@link Parts} of an answer and assembles them. The parts run in
     * parallel; some of them may be missing at the {@linkplain FanOut#withTimeout deadline}. Blocking. Tolerated failures have no effect,
     * because each part is required or optional. Parts are not elements either, so {@link FanOut#withLimitPer} and
     * {@link FanOut#handlingUnstarted} do not apply.
     *
     * @throws X the first failure of a required part, or the exception that the block threw
     * @throws DeadlineExceededException if a required part missed the deadline
     */
    default <R extends @Nullable Object, X extends Exception> R parts(PartsFunction<? extends R, X> block) throws X, InterruptedException {
        return PartsRun.<R>call(Policy.planOf(this), Objects.requireNonNull(block, "block"));
    }

    /**
     * Runs both calls and combines their results. Blocking, fail-fast. The caller runs the combiner when both have finished.
     *
     * @throws X1 if the first call was the first to fail
     * @throws X2 if the second call was the first to fail
     * @throws Y the exception that the combiner threw
     */
    default <A extends @Nullable Object, B extends @Nullable Object, R extends @Nullable Object, X1 extends Exception, X2 extends Exception, Y extends Exception> R all(
            TaskCallable<? extends A, ? extends X1> a,
            TaskCallable<? extends B, ? extends X2> b,
            Combiner.Of2<? super A, ? super B, ? extends R, ? extends Y> combiner)
            throws X1, X2, Y, InterruptedException {
        Objects.requireNonNull(combiner, "combiner");
        List<?> results = Forms.all(Policy.planOf(this), Arrays.asList(a, b));
        return combiner.apply(Forms.<A>resultAt(results, 0), Forms.<B>resultAt(results, 1));
    }

    /** Like {@link #all(TaskCallable, TaskCallable, Combiner.Of2)}, for three calls. */
    default <A extends @Nullable Object, B extends @Nullable Object, C extends @Nullable Object, R extends @Nullable Object, X1 extends Exception, X2 extends Exception, X3 extends Exception, Y extends Exception> R all(
            TaskCallable<? extends A, ? extends X1> a,
            TaskCallable<? extends B, ? extends X2> b,
            TaskCallable<? extends C, ? extends X3> c,
            Combiner.Of3<? super A, ? super B, ? super C, ? extends R, ? extends Y> combiner)
            throws X1, X2, X3, Y, InterruptedException {
        Objects.requireNonNull(combiner, "combiner");
        List<?> results = Forms.all(Policy.planOf(this), Arrays.asList(a, b, c));
        return combiner.apply(Forms.<A>resultAt(results, 0), Forms.<B>resultAt(results, 1), Forms.<C>resultAt(results, 2));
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
        List<?> results = Forms.all(Policy.planOf(this), Arrays.asList(a, b, c, d));
        return combiner.apply(
                Forms.<A>resultAt(results, 0),
                Forms.<B>resultAt(results, 1),
                Forms.<C>resultAt(results, 2),
                Forms.<D>resultAt(results, 3));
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
        List<?> results = Forms.all(Policy.planOf(this), Arrays.asList(a, b, c, d, e));
        return combiner.apply(
                Forms.<A>resultAt(results, 0),
                Forms.<B>resultAt(results, 1),
                Forms.<C>resultAt(results, 2),
                Forms.<D>resultAt(results, 3),
                Forms.<E>resultAt(results, 4));
    }

    /**
     * Runs both calls, returns the result of the first to succeed, and cancels the other. Blocking. If both fail, the first failure is
     * thrown.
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
