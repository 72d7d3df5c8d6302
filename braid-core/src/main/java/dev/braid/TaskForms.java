package dev.braid;

import dev.braid.internal.form.Forms;
import dev.braid.internal.form.MapForms;
import dev.braid.internal.form.ResultMap;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.run.TaskInput;
import dev.braid.internal.stream.StreamForm;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The forms of {@link FanOut} for many tasks and one function. Each takes its tasks from a collection, an iterator, a stream or a map.
 *
 * <p>An iterator or a stream is read by the run's threads, not by the calling thread, to which a transaction or a session may be bound. If
 * query rows belong to the caller's transaction, read them into lists on the calling thread, and process one list at a time.
 */
public sealed interface TaskForms permits CallForms {

    /**
     * Runs {@code function} on each task and returns the results in input order, in an unmodifiable list. Blocking, fail-fast.
     *
     * @throws X the first failure of {@code function}
     */
    default <T, R extends @Nullable Object, X extends Exception> List<R> map(
            Collection<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return Forms.map(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #map(Collection, TaskFunction)}, for tasks from an iterator. */
    default <T, R extends @Nullable Object, X extends Exception> List<R> map(
            Iterator<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return Forms.map(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #map(Collection, TaskFunction)}, for tasks from a stream, which is read by the run's threads, not by the caller. */
    default <T, R extends @Nullable Object, X extends Exception> List<R> map(
            Stream<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return Forms.map(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /**
     * Like {@link #map(Collection, TaskFunction)}, for tasks in a map. The results have the same keys in the same order, and are looked up
     * by that map's rule: by identity, with a comparator, or ignoring case. A key added to the map after the call is never found.
     *
     * <p>A wrapper such as {@code unmodifiableMap} hides its rule, and so may a third-party map. Wrapped sorted maps and maps that ignore
     * case are still recognized. To follow any other rule, the results keep a reference to the map, and search it in linear time for a key
     * that it contains and they do not. A concurrent map is never searched.
     */
    default <K, T, R extends @Nullable Object, X extends Exception> Map<K, R> map(
            Map<? extends K, ? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return ResultMap.of(tasks, MapForms.<K, T, R>map(Policy.planOf(this), TaskInput.ofEntries(tasks), function));
    }

    /**
     * Runs {@code consumer} on each task. Blocking, fail-fast.
     *
     * @throws X the first failure of {@code consumer}
     */
    default <T, X extends Exception> void forEach(Collection<? extends T> tasks, TaskConsumer<? super T, X> consumer)
            throws X, InterruptedException {
        Forms.forEach(Policy.planOf(this), TaskInput.<T>of(tasks), consumer);
    }

    /** Like {@link #forEach(Collection, TaskConsumer)}, for tasks from an iterator. Memory use does not grow with their number. */
    default <T, X extends Exception> void forEach(Iterator<? extends T> tasks, TaskConsumer<? super T, X> consumer)
            throws X, InterruptedException {
        Forms.forEach(Policy.planOf(this), TaskInput.<T>of(tasks), consumer);
    }

    /**
     * Like {@link #forEach(Collection, TaskConsumer)}, for tasks from a stream. Memory use does not grow with their number. The run's
     * threads read the stream, so its rows cannot belong to the caller's transaction.
     */
    default <T, X extends Exception> void forEach(Stream<? extends T> tasks, TaskConsumer<? super T, X> consumer)
            throws X, InterruptedException {
        Forms.forEach(Policy.planOf(this), TaskInput.<T>of(tasks), consumer);
    }

    /** Like {@link #forEach(Collection, TaskConsumer)}, for tasks in a map. */
    default <K, T, X extends Exception> void forEach(
            Map<? extends K, ? extends T> tasks, TaskConsumer<? super T, X> consumer)
            throws X, InterruptedException {
        MapForms.<K, T>forEach(Policy.planOf(this), TaskInput.ofEntries(tasks), consumer);
    }

    /**
     * Runs {@code function} on each task and returns the outcomes in input order, in an unmodifiable list. Blocking, settling. A deadline,
     * an interrupt, a cancelled context or an iterator that throws aborts the whole call: that exception is thrown, with the failures so
     * far suppressed in it.
     */
    default <T, R extends @Nullable Object> List<Outcome<R>> outcomes(
            Collection<? extends T> tasks, TaskFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        return Forms.outcomes(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #outcomes(Collection, TaskFunction)}, for tasks from an iterator. */
    default <T, R extends @Nullable Object> List<Outcome<R>> outcomes(
            Iterator<? extends T> tasks, TaskFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        return Forms.outcomes(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #outcomes(Collection, TaskFunction)}, for tasks from a stream. */
    default <T, R extends @Nullable Object> List<Outcome<R>> outcomes(
            Stream<? extends T> tasks, TaskFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        return Forms.outcomes(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #outcomes(Collection, TaskFunction)}, for tasks in a map. The outcomes have the same keys in the same order. */
    default <K, T, R extends @Nullable Object> Map<K, Outcome<R>> outcomes(
            Map<? extends K, ? extends T> tasks, TaskFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        List<Map.Entry<K, T>> entries = TaskInput.entries(tasks);
        return ResultMap.byIndex(tasks, entries, MapForms.<K, T, R>outcomes(Policy.planOf(this), TaskInput.of(entries), function));
    }

    /**
     * Runs {@code function} on the tasks until one succeeds, cancels the others, and returns its result. Blocking. Failures are thrown only
     * when all tasks have failed.
     *
     * @throws IllegalArgumentException if there is no task
     * @throws X the first failure, if all tasks have failed
     */
    default <T, R extends @Nullable Object, X extends Exception> R firstSuccess(
            Collection<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return Forms.<T, R>firstSuccess(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #firstSuccess(Collection, TaskFunction)}, for tasks from an iterator. */
    default <T, R extends @Nullable Object, X extends Exception> R firstSuccess(
            Iterator<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return Forms.<T, R>firstSuccess(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #firstSuccess(Collection, TaskFunction)}, for tasks from a stream. */
    default <T, R extends @Nullable Object, X extends Exception> R firstSuccess(
            Stream<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return Forms.<T, R>firstSuccess(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #firstSuccess(Collection, TaskFunction)}, for tasks in a map. The result is returned with its key. */
    default <K, T, R extends @Nullable Object, X extends Exception> Map.Entry<K, R> firstSuccess(
            Map<? extends K, ? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return MapForms.<K, T, R>firstSuccess(Policy.planOf(this), TaskInput.ofEntries(tasks), function);
    }

    /**
     * Runs {@code function} on the tasks until {@code k} have succeeded, cancels the others, and returns the results in completion order,
     * in an unmodifiable list. Blocking. As soon as {@code k} successes are impossible, the rest are cancelled and the first failure is
     * thrown.
     *
     * @throws IllegalArgumentException if {@code k} is less than 1, or there are fewer than {@code k} tasks
     * @throws X the first failure, if too many tasks have failed
     */
    default <T, R extends @Nullable Object, X extends Exception> List<R> quorum(
            int k, Collection<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return Forms.quorum(Policy.planOf(this), k, TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #quorum(int, Collection, TaskFunction)}, for tasks from an iterator. */
    default <T, R extends @Nullable Object, X extends Exception> List<R> quorum(
            int k, Iterator<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return Forms.quorum(Policy.planOf(this), k, TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #quorum(int, Collection, TaskFunction)}, for tasks from a stream. */
    default <T, R extends @Nullable Object, X extends Exception> List<R> quorum(
            int k, Stream<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return Forms.quorum(Policy.planOf(this), k, TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #quorum(int, Collection, TaskFunction)}, for tasks in a map. The results keep their keys and are in completion order. */
    default <K, T, R extends @Nullable Object, X extends Exception> Map<K, R> quorum(
            int k, Map<? extends K, ? extends T> tasks, TaskFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return ResultMap.of(tasks, MapForms.<K, T, R>quorum(Policy.planOf(this), k, TaskInput.ofEntries(tasks), function));
    }

    /**
     * Runs {@code function} on each task and passes the results to {@code collector} in input order. Blocking, fail-fast. Each result is
     * passed on as soon as all earlier ones have been, and is not kept; at most a {@linkplain FanOut#withWindow window} of results is
     * buffered behind a slow task. The run's threads call the collector's accumulator, one thread at a time; if it throws, the run fails
     * with that exception. A slow accumulator does not take a slot: as many tasks as the concurrency limit allows still run.
     *
     * <p>No task starts while the window is full, so a few slow tasks can make this form several times slower than {@code map}
     * (head-of-line blocking). To avoid that, set the window to the concurrency limit times the ratio of a slow task's duration to a
     * typical one's. Alternatively, use {@code map} if all results fit in memory, or {@code stream} if their order does not matter.
     *
     * @throws X the first failure of {@code function}
     */
    default <T, R extends @Nullable Object, C extends @Nullable Object, X extends Exception> C collect(
            Collection<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function, Collector<? super R, ?, ? extends C> collector)
            throws X, InterruptedException {
        return Forms.<T, R, C>collect(Policy.planOf(this), TaskInput.<T>of(tasks), function, collector);
    }

    /**
     * Like {@link #collect(Collection, TaskFunction, Collector)}, for tasks from an iterator. Memory use does not grow with their number.
     */
    default <T, R extends @Nullable Object, C extends @Nullable Object, X extends Exception> C collect(
            Iterator<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function, Collector<? super R, ?, ? extends C> collector)
            throws X, InterruptedException {
        return Forms.<T, R, C>collect(Policy.planOf(this), TaskInput.<T>of(tasks), function, collector);
    }

    /** Like {@link #collect(Collection, TaskFunction, Collector)}, for tasks from a stream. Memory use does not grow with their number. */
    default <T, R extends @Nullable Object, C extends @Nullable Object, X extends Exception> C collect(
            Stream<? extends T> tasks, TaskFunction<? super T, ? extends R, X> function, Collector<? super R, ?, ? extends C> collector)
            throws X, InterruptedException {
        return Forms.<T, R, C>collect(Policy.planOf(this), TaskInput.<T>of(tasks), function, collector);
    }

    /** Like {@link #collect(Collection, TaskFunction, Collector)}, for tasks in a map. The collector receives each result with its key. */
    default <K, T, R extends @Nullable Object, C extends @Nullable Object, X extends Exception> C collect(
            Map<? extends K, ? extends T> tasks,
            TaskFunction<? super T, ? extends R, X> function,
            Collector<? super Map.Entry<K, R>, ?, ? extends C> collector)
            throws X, InterruptedException {
        return MapForms.<K, T, R, C>collect(Policy.planOf(this), TaskInput.ofEntries(tasks), function, collector);
    }

    /**
     * Returns a stream of the results of {@code function} on each task, in completion order. Lazy: the first read starts the run, in the
     * context of this call, and no task starts while a {@linkplain FanOut#withWindow window} of results waits to be read.
     *
     * <p>Reading is blocking and fail-fast. The first failure is thrown after the results that came before it; a checked exception is
     * thrown as the cause of a {@link FanOutException}. So is an interrupt of the reader, whose thread stays interrupted. Once a stream has
     * been read to its end, its run has finished.
     *
     * <p>Open it in try-with-resources: closing it cancels the running tasks and joins them. If a stream is garbage-collected before it was
     * read to its end or closed, its tasks are cancelled some time later, and the leak is logged.
     */
    default <T, R extends @Nullable Object> Stream<R> stream(
            Collection<? extends T> tasks, TaskFunction<? super T, ? extends R, ?> function) {
        return StreamForm.stream(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #stream(Collection, TaskFunction)}, for tasks from an iterator. */
    default <T, R extends @Nullable Object> Stream<R> stream(
            Iterator<? extends T> tasks, TaskFunction<? super T, ? extends R, ?> function) {
        return StreamForm.stream(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #stream(Collection, TaskFunction)}, for tasks from a stream. */
    default <T, R extends @Nullable Object> Stream<R> stream(
            Stream<? extends T> tasks, TaskFunction<? super T, ? extends R, ?> function) {
        return StreamForm.stream(Policy.planOf(this), TaskInput.<T>of(tasks), function);
    }

    /** Like {@link #stream(Collection, TaskFunction)}, for tasks in a map. Each result comes with its key. */
    default <K, T, R extends @Nullable Object, X extends Exception> Stream<Map.Entry<K, R>> stream(
            Map<? extends K, ? extends T> tasks, TaskFunction<? super T, ? extends R, X> function) {
        return StreamForm.<K, T, R>streamEntries(Policy.planOf(this), TaskInput.ofEntries(tasks), function);
    }
}
