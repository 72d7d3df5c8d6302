package dev.braid.engine;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.internal.form.Forms;
import dev.braid.internal.form.MapForms;
import dev.braid.internal.form.ResultMap;
import dev.braid.internal.remote.RemoteAccess;
import dev.braid.internal.remote.RemoteForms;
import dev.braid.internal.remote.RemoteOptions;
import dev.braid.internal.run.TaskInput;
import dev.braid.internal.stream.StreamForm;
import dev.braid.internal.text.Durations;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A policy whose tasks run on the members of a cluster, as returned by {@link FanOut#on}. It offers the {@link FanOut} methods that apply
 * one function to many elements, with the same results, failures and ordering.
 *
 * <pre>{@code
 * List<Page> pages = CRAWL.on(cluster).map(urls, Crawler::fetch);
 * }</pre>
 *
 * <h2>Serialization</h2>
 *
 * <p>The function, the elements and the results are serialized. Each task gets its own copy of its element, but the tasks on one member
 * share a copy of the function. The objects that the function captures must therefore be thread-safe. The caller receives copies of the
 * results, and shares no memory with tasks. Anything that cannot be serialized is rejected with an {@link dev.braid.EngineException} that
 * identifies the class and the field. Where possible, this check happens before anything is sent.
 *
 * <p>The first failure to reach the caller is thrown, with its type and remote stack trace. An exception that cannot be transferred is
 * {@linkplain dev.braid.engine##exceptions replaced} with an exception that has the same message and stack trace.
 *
 * <h2>Policy options</h2>
 *
 * <p>The policy applies to the whole cluster. The concurrency limit counts the tasks assigned to members, including tasks in transit. Each
 * member runs at most one task per slot for each call. If the policy has no limit, only the slots bound concurrency. Retries, permits, rate
 * limits and observers are applied on the caller. A {@linkplain FanOut#withHedge hedge} runs on another member. Scoped values must be
 * declared with {@link #withScopedValue}. The state that a propagator captures must be serializable, unless the propagator is merely
 * inherited from an enclosing call or another stage, in which case it is omitted. An observer's serializable state, such as a trace
 * context, is propagated too.
 *
 * <p>A deadline is sent as the remaining time, so clock skew does not matter. A task timeout is measured on the member.
 *
 * <p>Set a concurrency limit if elements or results are large, because the caller keeps
 * {@linkplain dev.braid.engine##resource-use many tasks in flight}.
 *
 * <h2>At-least-once execution</h2>
 *
 * <p><b>Tasks must be idempotent.</b> A task is rerun elsewhere if its member is lost. The same happens if the caller cannot
 * deserialize the task's result because a class is missing or has a different version. The task fails after three unreadable results, or
 * after three to six member crashes for which it is probably responsible. Each task still has exactly one outcome. See
 * {@link RemoteTask#attempt()}.
 *
 * <h2>Cancellation</h2>
 *
 * <p>Cancellation propagates to the tasks on the members, and the call returns when they have finished. If a member is unreachable, the
 * call waits for at most the member timeout of 12 seconds, or for the {@linkplain #withJoinTimeout join timeout} if that is shorter. The
 * member itself cancels the tasks when its lease expires, after 10 seconds without contact with the caller.
 *
 * <p>A member starts no more of the call's tasks once the cancellation arrives. Elements that no member has started in any attempt go to
 * {@link FanOut#handlingUnstarted}, or are available from {@link FanOut#unstarted} if the call throws. That includes an element that fails
 * the call because no member accepts it. <b>Elements that were sent to a member that was then lost count as started,</b> because the caller
 * cannot know whether they did. So do those whose join timeout expires.
 *
 * <p>A task on an unreachable member {@linkplain dev.braid.engine##cancellation can outlive the call}, for example if the task ignores
 * cancellation.
 *
 * <h2>Further details</h2>
 *
 * <p>The package documentation covers {@linkplain dev.braid.engine##serialization class versions and large objects},
 * {@linkplain dev.braid.engine##rate-limits rate limits}, {@linkplain dev.braid.engine##load-balancing load balancing},
 * {@linkplain dev.braid.engine##outlier-detection outlier detection} and
 * {@linkplain dev.braid.engine##member-crashes tasks that crash their members}.
 */
public final class RemoteFanOut {

    private final RemoteForms forms;

    static {
        RemoteAccess.FAN_OUT.provide(
                (policy, engine) -> new RemoteFanOut(new RemoteForms(policy, engine.cluster(), RemoteOptions.NONE)));
        RemoteAccess.FORMS.provide(fanOut -> fanOut.forms);
    }

    private RemoteFanOut(RemoteForms forms) {
        this.forms = forms;
    }

    /**
     * Returns this policy with an additional scoped value to propagate. Tasks see the binding that the caller had at the time of the call,
     * or no binding if the caller had none. The bound value must be serializable.
     *
     * <pre>{@code
     * CRAWL.on(cluster).withScopedValue(() -> Request.USER).map(urls, Crawler::fetch);
     * }</pre>
     *
     * @param key returns the constant that holds the {@link ScopedValue}; this function is called on the caller and on the members
     */
    @CheckReturnValue
    public RemoteFanOut withScopedValue(ScopedValueKey key) {
        return with(forms.options().withScopedValue(Objects.requireNonNull(key, "key")));
    }

    /**
     * Returns this policy restricted to members that also have the given {@linkplain MemberProfile#withTag tag}. If no member has all the
     * required tags for 10 seconds, the tasks fail with an {@link dev.braid.EngineException} that lists what each member lacks.
     *
     * @throws IllegalArgumentException if the tag is blank
     */
    @CheckReturnValue
    public RemoteFanOut withTag(String tag) {
        return with(forms.options().withTag(MemberProfile.requireName(tag, "RemoteFanOut.withTag")));
    }

    /**
     * Returns this policy with an additional resource requirement: each task reserves {@code amount} of the given
     * {@linkplain MemberProfile#withResource resource} on its member. The reservations of all callers together never exceed the member's
     * total, and competing calls take turns. Braid counts declared amounts and does not measure actual usage. Members whose total is too
     * small are skipped, as with {@link #withTag}.
     *
     * <p>A reservation costs one extra round trip. A waiting task queues on one member, or on two after 10 seconds, and also takes
     * resources that become free elsewhere.
     *
     * <p>A task that reserves resources cannot make cluster calls that use resources or a shared limit. Such calls could deadlock, so they
     * are rejected with an {@link IllegalStateException}.
     *
     * @throws IllegalArgumentException if the name is blank, or {@code amount} is less than 1
     */
    @CheckReturnValue
    public RemoteFanOut withResource(String name, long amount) {
        String method = "RemoteFanOut.withResource";
        return with(forms.options().withResource(MemberProfile.requireName(name, method), MemberProfile.requireAmount(name, amount, method)));
    }

    /**
     * Returns this policy with a concurrency limit that is shared by all calls, from any caller, that use the same {@code name}. This limit
     * replaces any earlier shared limit. Tasks start in arrival order whenever fewer than {@code limit} are running. Calls inside a task
     * are restricted as described in {@link #withResource}. If concurrent calls pass different limits for one name, the smaller one
     * applies, and a warning is logged. A shared limit costs one extra round trip per task.
     *
     * <p>A task counts toward the limit even before it is assigned to a member, including while it waits for resources or for the owner of
     * its key. One member keeps the count. If that member hangs, no task starts for 13 seconds. While members join or leave, or during a
     * network partition, the limit may be exceeded until all callers agree again on which member keeps the count.
     *
     * @throws IllegalArgumentException if the name is blank, or {@code limit} is less than 1
     */
    @CheckReturnValue
    public RemoteFanOut withSharedLimit(String name, int limit) {
        String method = "RemoteFanOut.withSharedLimit";
        MemberProfile.requireAmount(MemberProfile.requireName(name, method), limit, method);
        return with(forms.options().withSharedLimit(name, limit));
    }

    /**
     * Returns this policy with data affinity: each task runs on the member that owns the task's key, waiting for a slot there if necessary.
     * If the owner is drained, does not respond or cannot run the task, another member runs the task instead. Each call first asks a
     * drained owner whether it has resumed. Retries stay on the owner, and a task keeps its place there during its backoff.
     *
     * <p>The input may be sorted by key: a task is deferred if the owner of its key is full, and later tasks overtake it, as with
     * {@link FanOut#withLimitPer}. If the policy has a per-key limit, only that limit defers tasks. Braid looks ahead through an entire
     * collection. With iterators, {@code stream}, {@code collect} and pipelines, the lookahead is limited to the policy's window. For an
     * iterator, the lookahead is also limited to 32 elements per slot.
     *
     * <p>The engine decides which member owns a key. Hazelcast compares serialized keys, so {@code byte[]} keys with equal contents have
     * the same owner, unless the cluster has not assigned any partitions. In that case, and by default, the key's {@code hashCode} selects
     * the owner, and an array's hash code does not depend on its contents.
     *
     * <pre>{@code
     * TOTALS.on(cluster).withAffinity(Order::customerId).map(orders, Orders::total);
     * }</pre>
     *
     * @param key returns an element's key, or null if the task may run anywhere. This function should be fast, because the caller applies
     *     it to the elements sequentially, once each. If the function throws, or the policy has a per-key limit, the function is called for
     *     each attempt
     * @see Engine#groupByOwner
     */
    @SuppressWarnings("unchecked") // an element of the wrong type fails its task
    @CheckReturnValue
    public <T> RemoteFanOut withAffinity(Function<? super T, ? extends @Nullable Object> key) {
        return with(forms.options().withAffinity((Function<Object, ? extends @Nullable Object>) Objects.requireNonNull(key, "key")));
    }

    /**
     * Returns this policy with a limit on how long a call waits for cancelled tasks. This keeps an unresponsive member from delaying
     * {@code firstSuccess}, {@code quorum}, a hedge, a failure or a deadline. <b>Tasks may then still be running after the call has
     * returned.</b> Tasks whose termination was not confirmed in time are logged, and their results are dropped. Their
     * elements count as started.
     *
     * @param timeout how long to wait for a task after cancelling it; zero returns immediately
     * @throws IllegalArgumentException if {@code timeout} is negative
     */
    @CheckReturnValue
    public RemoteFanOut withJoinTimeout(Duration timeout) {
        if (Objects.requireNonNull(timeout, "timeout").isNegative()) {
            throw new IllegalArgumentException(
                    "RemoteFanOut.withJoinTimeout(" + timeout + "): the timeout must not be negative; use zero to return without waiting");
        }
        return with(forms.options().withJoinTimeout(Durations.nanos(timeout)));
    }

    private RemoteFanOut with(RemoteOptions options) {
        return new RemoteFanOut(new RemoteForms(forms.policy(), forms.cluster(), options));
    }

    /** Like {@link FanOut#map(Collection, dev.braid.TaskFunction)}. */
    public <T, R extends @Nullable Object, X extends Exception> List<R> map(Collection<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, List<R>>run(TaskInput.of(tasks), tasks, function, Forms::map);
    }

    /** Like {@link #map(Collection, RemoteFunction)}, for tasks from an iterator. Keeps all results in memory. */
    public <T, R extends @Nullable Object, X extends Exception> List<R> map(Iterator<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, List<R>>run(TaskInput.of(tasks), List.of(), function, Forms::map);
    }

    /** Like {@link #map(Collection, RemoteFunction)}, for tasks from a stream. The run's threads read the stream. */
    public <T, R extends @Nullable Object, X extends Exception> List<R> map(Stream<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, List<R>>run(TaskInput.of(tasks), List.of(), function, Forms::map);
    }

    /** Like {@link #map(Collection, RemoteFunction)}, for tasks in a map. The keys stay on the caller. */
    public <K, T, R extends @Nullable Object, X extends Exception> Map<K, R> map(
            Map<? extends K, ? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return ResultMap.of(tasks, forms.<Map.Entry<K, T>, R, List<Map.Entry<K, R>>>run(
                TaskInput.ofEntries(tasks), tasks.values(), function, MapForms::<K, T, R>map));
    }

    /** Like {@link FanOut#forEach(Collection, dev.braid.TaskConsumer)}. */
    public <T, X extends Exception> void forEach(Collection<? extends T> tasks, RemoteConsumer<? super T, X> consumer)
            throws X, InterruptedException {
        forEach(TaskInput.of(tasks), tasks, consumer);
    }

    /** Like {@link #forEach(Collection, RemoteConsumer)}, for tasks from an iterator. */
    public <T, X extends Exception> void forEach(Iterator<? extends T> tasks, RemoteConsumer<? super T, X> consumer)
            throws X, InterruptedException {
        forEach(TaskInput.of(tasks), List.of(), consumer);
    }

    /** Like {@link #forEach(Collection, RemoteConsumer)}, for tasks from a stream. The run's threads read the stream. */
    public <T, X extends Exception> void forEach(Stream<? extends T> tasks, RemoteConsumer<? super T, X> consumer)
            throws X, InterruptedException {
        forEach(TaskInput.of(tasks), List.of(), consumer);
    }

    private <T> void forEach(TaskInput<T> tasks, Collection<?> sent, RemoteConsumer<?, ?> consumer) throws InterruptedException {
        forms.<T, @Nullable Object, @Nullable Object>run(tasks, sent, consumer, (plan, input, call) -> {
            Forms.forEach(plan, input, call::apply);
            return null;
        });
    }

    /** Like {@link #forEach(Collection, RemoteConsumer)}, for tasks in a map. */
    public <K, T, X extends Exception> void forEach(Map<? extends K, ? extends T> tasks, RemoteConsumer<? super T, X> consumer)
            throws X, InterruptedException {
        forms.<Map.Entry<K, T>, @Nullable Object, @Nullable Object>run(
                TaskInput.ofEntries(tasks), tasks.values(), consumer, (plan, input, call) -> {
                    MapForms.<K, T>forEach(plan, input, call::apply);
                    return null;
                });
    }

    /** Like {@link FanOut#outcomes(Collection, dev.braid.TaskFunction)}. If the cluster is lost, the unfinished tasks fail. */
    public <T, R extends @Nullable Object> List<Outcome<R>> outcomes(Collection<? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        return forms.<T, R, List<Outcome<R>>>run(TaskInput.of(tasks), tasks, function, Forms::outcomes);
    }

    /** Like {@link #outcomes(Collection, RemoteFunction)}, for tasks from an iterator. Keeps all outcomes in memory. */
    public <T, R extends @Nullable Object> List<Outcome<R>> outcomes(Iterator<? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        return forms.<T, R, List<Outcome<R>>>run(TaskInput.of(tasks), List.of(), function, Forms::outcomes);
    }

    /** Like {@link #outcomes(Collection, RemoteFunction)}, for tasks from a stream. The run's threads read the stream. */
    public <T, R extends @Nullable Object> List<Outcome<R>> outcomes(Stream<? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        return forms.<T, R, List<Outcome<R>>>run(TaskInput.of(tasks), List.of(), function, Forms::outcomes);
    }

    /** Like {@link #outcomes(Collection, RemoteFunction)}, for tasks in a map. */
    public <K, T, R extends @Nullable Object> Map<K, Outcome<R>> outcomes(
            Map<? extends K, ? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        List<Map.Entry<K, T>> entries = TaskInput.entries(tasks);
        List<Outcome<R>> outcomes = forms.<Map.Entry<K, T>, R, List<Outcome<R>>>run(
                TaskInput.of(entries), tasks.values(), function, MapForms::<K, T, R>outcomes);
        return ResultMap.byIndex(tasks, entries, outcomes);
    }

    /** Like {@link FanOut#firstSuccess(Collection, dev.braid.TaskFunction)}. */
    public <T, R extends @Nullable Object, X extends Exception> R firstSuccess(Collection<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, R>run(TaskInput.of(tasks), tasks, function, Forms::firstSuccess);
    }

    /** Like {@link #firstSuccess(Collection, RemoteFunction)}, for tasks from an iterator. */
    public <T, R extends @Nullable Object, X extends Exception> R firstSuccess(Iterator<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, R>run(TaskInput.of(tasks), List.of(), function, Forms::firstSuccess);
    }

    /** Like {@link #firstSuccess(Collection, RemoteFunction)}, for tasks from a stream. The run's threads read the stream. */
    public <T, R extends @Nullable Object, X extends Exception> R firstSuccess(Stream<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, R>run(TaskInput.of(tasks), List.of(), function, Forms::firstSuccess);
    }

    /** Like {@link #firstSuccess(Collection, RemoteFunction)}, for tasks in a map. The result is returned with its key. */
    public <K, T, R extends @Nullable Object, X extends Exception> Map.Entry<K, R> firstSuccess(
            Map<? extends K, ? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<Map.Entry<K, T>, R, Map.Entry<K, R>>run(
                TaskInput.ofEntries(tasks), tasks.values(), function, MapForms::<K, T, R>firstSuccess);
    }

    /** Like {@link FanOut#quorum(int, Collection, dev.braid.TaskFunction)}. */
    public <T, R extends @Nullable Object, X extends Exception> List<R> quorum(int k, Collection<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, List<R>>run(
                TaskInput.of(tasks), tasks, function, (plan, input, call) -> Forms.quorum(plan, k, input, call));
    }

    /** Like {@link #quorum(int, Collection, RemoteFunction)}, for tasks from an iterator. */
    public <T, R extends @Nullable Object, X extends Exception> List<R> quorum(int k, Iterator<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, List<R>>run(
                TaskInput.of(tasks), List.of(), function, (plan, input, call) -> Forms.quorum(plan, k, input, call));
    }

    /** Like {@link #quorum(int, Collection, RemoteFunction)}, for tasks from a stream. The run's threads read the stream. */
    public <T, R extends @Nullable Object, X extends Exception> List<R> quorum(int k, Stream<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, List<R>>run(
                TaskInput.of(tasks), List.of(), function, (plan, input, call) -> Forms.quorum(plan, k, input, call));
    }

    /** Like {@link #quorum(int, Collection, RemoteFunction)}, for tasks in a map. Each result is returned under its task's key. */
    public <K, T, R extends @Nullable Object, X extends Exception> Map<K, R> quorum(
            int k, Map<? extends K, ? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return ResultMap.of(tasks, forms.<Map.Entry<K, T>, R, List<Map.Entry<K, R>>>run(
                TaskInput.ofEntries(tasks), tasks.values(), function, (plan, input, call) ->
                        MapForms.<K, T, R>quorum(plan, k, input, call)));
    }

    /** Like {@link FanOut#collect(Collection, dev.braid.TaskFunction, Collector)}. The collector runs on the caller. */
    public <T, R extends @Nullable Object, C extends @Nullable Object, X extends Exception> C collect(Collection<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function, Collector<? super R, ?, ? extends C> collector)
            throws X, InterruptedException {
        return forms.<T, R, C>run(
                TaskInput.of(tasks), tasks, function, (plan, input, call) -> Forms.<T, R, C>collect(plan, input, call, collector));
    }

    /** Like {@link #collect(Collection, RemoteFunction, Collector)}, for tasks from an iterator. */
    public <T, R extends @Nullable Object, C extends @Nullable Object, X extends Exception> C collect(Iterator<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function, Collector<? super R, ?, ? extends C> collector)
            throws X, InterruptedException {
        return forms.<T, R, C>run(
                TaskInput.of(tasks), List.of(), function, (plan, input, call) -> Forms.<T, R, C>collect(plan, input, call, collector));
    }

    /** Like {@link #collect(Collection, RemoteFunction, Collector)}, for tasks from a stream. The run's threads read the stream. */
    public <T, R extends @Nullable Object, C extends @Nullable Object, X extends Exception> C collect(Stream<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function, Collector<? super R, ?, ? extends C> collector)
            throws X, InterruptedException {
        return forms.<T, R, C>run(
                TaskInput.of(tasks), List.of(), function, (plan, input, call) -> Forms.<T, R, C>collect(plan, input, call, collector));
    }

    /**
     * Like {@link #collect(Collection, RemoteFunction, Collector)}, for tasks in a map. The collector receives each result with its key.
     */
    public <K, T, R extends @Nullable Object, C extends @Nullable Object, X extends Exception> C collect(
            Map<? extends K, ? extends T> tasks,
            RemoteFunction<? super T, ? extends R, X> function,
            Collector<? super Map.Entry<K, R>, ?, ? extends C> collector)
            throws X, InterruptedException {
        return forms.<Map.Entry<K, T>, R, C>run(
                TaskInput.ofEntries(tasks), tasks.values(), function, (plan, input, call) ->
                        MapForms.<K, T, R, C>collect(plan, input, call, collector));
    }

    /** Like {@link FanOut#stream(Collection, dev.braid.TaskFunction)}. Close the stream, or read it to its end. */
    public <T, R extends @Nullable Object> Stream<R> stream(Collection<? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function) {
        return forms.<T, R, Stream<R>>prepare(TaskInput.of(tasks), tasks, function, StreamForm::stream);
    }

    /** Like {@link #stream(Collection, RemoteFunction)}, for tasks from an iterator. */
    public <T, R extends @Nullable Object> Stream<R> stream(Iterator<? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function) {
        return forms.<T, R, Stream<R>>prepare(TaskInput.of(tasks), List.of(), function, StreamForm::stream);
    }

    /** Like {@link #stream(Collection, RemoteFunction)}, for tasks from a stream. The run's threads read the input stream. */
    public <T, R extends @Nullable Object> Stream<R> stream(Stream<? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function) {
        return forms.<T, R, Stream<R>>prepare(TaskInput.of(tasks), List.of(), function, StreamForm::stream);
    }

    /** Like {@link #stream(Collection, RemoteFunction)}, for tasks in a map. Each result comes with its key. */
    public <K, T, R extends @Nullable Object> Stream<Map.Entry<K, R>> stream(
            Map<? extends K, ? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function) {
        return forms.<Map.Entry<K, T>, R, Stream<Map.Entry<K, R>>>prepare(
                TaskInput.ofEntries(tasks), tasks.values(), function, StreamForm::<K, T, R>streamEntries);
    }

    @Override
    public String toString() {
        return forms.policy() + " on " + forms.cluster();
    }
}
