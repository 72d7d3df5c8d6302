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
 * share a copy of the function, so the objects that it captures must be thread-safe. The caller receives copies of the results, and shares
 * no memory with tasks. Anything that cannot be serialized is rejected with an {@link dev.braid.EngineException} that identifies the class
 * and the field, if possible before anything is sent. If a member cannot deserialize an element, the task moves to another member, and
 * fails if none is left. As with any serialized record, a reference to an {@code Optional} from within its own value arrives as null. A
 * {@code Path} is sent as text, so a JVM needs a UTF-8 locale to receive non-ASCII names.
 *
 * <p>Prefer records if members may run different versions of your code. Their components can be added or removed, whereas almost any change
 * breaks an ordinary class without a {@code serialVersionUID}. A member that lacks the function's classes, or uses another version of
 * Braid's protocol, is skipped with a warning.
 *
 * <p>Large objects are sent in chunks of 256 KB per round trip. The transfer has no timeout of its own, but cancellation aborts it, and the
 * task then counts as cancelled. A cancelled call still waits for smaller results, and for all results if the policy
 * {@linkplain FanOut#handlingDiscarded handles discarded ones}. Set a concurrency limit to keep that wait short. If a heap cannot hold both
 * an object and its serialized form, the task fails with a message that gives the size. Allow about 1 Mbit/s of bandwidth per caller.
 *
 * <h2>Exceptions</h2>
 *
 * <p>The first failure to reach the caller is thrown, with its type and remote stack trace. If an exception cannot be serialized, or the
 * caller lacks or rejects its custom class, it is replaced. The replacement has the original's message and stack trace, but none of its
 * other fields. Its class is the nearest JDK superclass, so {@code Retry.on(IOException.class)} still matches, and a suppressed exception
 * gives the original class and the reason. If that superclass is {@code Exception} or {@code RuntimeException}, the replacement is an
 * {@code EngineException} with these details in its message. To keep your own class, make its unserializable fields {@code transient}.
 *
 * <p>The wrappers, causes and suppressed exceptions of a replaced exception are kept, except for a wrapper that needs its cause's exact
 * class. A chain that takes more than 1 MB becomes a single {@code EngineException} if any part of it cannot be sent.
 *
 * <h2>Policy options</h2>
 *
 * <p>The policy applies to the whole cluster. The concurrency limit counts the tasks assigned to members, including tasks in transit. Each
 * member runs at most one task per slot for each call; without a limit, only the slots count. Retries, permits, rate limits and observers
 * are applied on the caller. A {@linkplain FanOut#withHedge hedge} runs on another member. Scoped values must be declared with
 * {@link #withScopedValue}. The state that a propagator captures must be serializable. An observer's serializable state, such as a trace
 * context, is propagated too.
 *
 * <p>A deadline is sent as the remaining time, so clock skew does not matter. A task timeout is measured on the member.
 *
 * <p>A caller keeps up to 2,048 tasks or 32 MB in flight per member, but always at least one task per slot. Without a concurrency limit,
 * the default window is 8,192 results. Set a limit if elements or results are large. The engine does not need a thread to wait for each
 * task.
 *
 * <p>Because each call gets all of a member's slots, nested calls cannot deadlock on them, but concurrent calls multiply the connections,
 * memory and file handles that a member needs.
 *
 * <h2>Rate limits</h2>
 *
 * <p>A rate limit applies to the times at which functions start on members. A task that had to wait for a slot, a resource or a member is
 * counted when it is finally sent, and a rerun takes new tokens. If a member or the network hangs, tasks that arrive more than about 200 ms
 * late are returned to the caller and counted again. That tolerance grows for large tasks and slow links, and doubles for a minute after it
 * is exceeded. These corrections do not apply to rates of 100,000 tasks per second or more.
 *
 * <p>A task on a member cannot reach its caller's rate: {@code settle} throws, and {@code pause} affects only the member's JVM and logs a
 * warning. A rate that the member uses for its own local calls works as usual. To settle or pause the caller's rate, let a local task under
 * that rate make a remote call with a single element.
 *
 * <p>If a local task starts with such a call, it takes new tokens for a rerun or after waiting through an outage, but not after waiting for
 * a resource or a shared limit. There are two exceptions, in which tokens are taken only once. One is {@code Rate.call}, which limits only
 * the start of its block. The other is a long-term quota, which can take over a minute to recover from a burst. The task may have taken
 * those tokens for something other than the remote call, so Braid does not risk such a long wait to take them again.
 *
 * <h2>Load balancing</h2>
 *
 * <p>Members report how many tasks they have from all callers. For each task, the caller compares the member to which it has sent the least
 * work with a random one, and picks the less busy of the two. A suppressed exception in each failure identifies the member.
 *
 * <p>Slots may stay idle if tasks have {@linkplain #withAffinity affinity} or avoid a failing member.
 *
 * <p>A retry prefers a member that has not run the task yet. It waits for a slot there about as long as another attempt and its backoff
 * would take, or indefinitely if it needs all its remaining attempts to reach those members. The same applies when a local task is retried
 * and makes a call with a single remote task.
 *
 * <p>Between attempts, a task lends its slot to another task, within the call's concurrency limit and window. Up to three tasks per slot
 * can wait this way. Slots are lent only while later attempts succeed, so backoff still slows the call down during an outage or overload.
 * Once a retry has failed, or while failures are rising, a task that has lent its slot saves its remaining attempts: it waits until another
 * task succeeds, and takes that task's slot. If no task succeeds, one of the waiting tasks retries occasionally.
 *
 * <h2>Outlier detection</h2>
 *
 * <p>A member that fails far more tasks than the others is taken out of rotation, and one warning is logged. Six consecutive exceptions are
 * enough if the other members have none; a {@code CancellationException} does not count. Each caller tracks this separately for each
 * function and remembers it between calls. The member then receives single tasks as probes until they succeed. The backoff between probes
 * grows to 30 seconds, or to twice the duration of a task. Probes are real tasks, so configure retries if no task may fail.
 *
 * <p>The {@linkplain #withAffinity owner of a key} and the last suitable member always keep their tasks, including retries. If nearly all
 * members are broken, none is taken out of rotation. When tasks fail everywhere, the first member to report failures is skipped only until
 * the others fail too, and nothing is logged.
 *
 * <h2>At-least-once execution</h2>
 *
 * <p><b>Tasks must be idempotent.</b> A task is rerun elsewhere if its member is lost or returns a result that the caller cannot
 * deserialize because a class is missing or has a different version. The task fails after three unreadable results, or after three to six
 * lost members if it is the likely cause. Each task still has exactly one outcome. See {@link RemoteTask#attempt()}.
 *
 * <p>A crash loses all tasks on a member, and the more there are, the more crashes it takes to find the task that causes them. A task that
 * was lost twice is a suspect. Each member at first reruns only one suspect, and accepts one more for each suspect that finishes. If no
 * member has joined or come back since the first loss, Braid is more cautious, to protect the remaining members. As long as several remain,
 * each reruns only one suspect at a time, alongside other tasks, and the third crash fails that suspect.
 *
 * <h2>Cancellation</h2>
 *
 * <p>Cancellation propagates to the tasks on the members, and the call returns when they have finished. If a member is unreachable, the
 * call waits for at most the member timeout of 12 seconds, or {@linkplain #withJoinTimeout less}. The member itself cancels the tasks when
 * its lease expires, after 10 seconds without contact with their caller.
 *
 * <p>A member starts nothing once the cancellation reaches it, and <b>elements that were sent but not started are lost</b>, even with
 * {@link FanOut#handlingUnstarted}. An element that was taken from an iterator just as the run was cancelled may be lost too. A task is
 * classified as failed or cancelled when its response arrives. Members repeat interrupts as in a local call, and both the member and the
 * caller log stuck tasks.
 *
 * <p>When a call gives up on an unreachable member, it logs the unconfirmed tasks. By then the member has cancelled them and starts no
 * more, because its lease runs from the last response that the caller received. A task can still outlive the call if it ignores
 * cancellation or its process is paused. Until the lease expires, so can a task on a member that the engine no longer lists. If a paused
 * caller resumes after the lease has expired, it receives the finished results and restarts the other tasks.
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
     * Returns this policy with an additional scoped value to propagate: tasks see it as it was bound, or unbound, in the caller at the time
     * of the call. Its value must be serializable.
     *
     * <pre>{@code
     * CRAWL.on(cluster).withScopedValue(() -> Request.USER).map(urls, Crawler::fetch);
     * }</pre>
     *
     * @param key returns the constant that holds the {@link ScopedValue}; it is called on the caller and on the members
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
     * <p>Cluster calls inside such a task cannot use resources or a shared limit, because they could deadlock: they are rejected with an
     * {@link IllegalStateException}.
     *
     * @throws IllegalArgumentException if the name is blank, or {@code amount} is less than 1
     */
    @CheckReturnValue
    public RemoteFanOut withResource(String name, long amount) {
        String method = "RemoteFanOut.withResource";
        return with(forms.options().withResource(MemberProfile.requireName(name, method), MemberProfile.requireAmount(name, amount, method)));
    }

    /**
     * Returns this policy with a concurrency limit that is shared by all calls, from any caller, that use the same {@code name}. It
     * replaces any earlier shared limit. Tasks start in arrival order whenever fewer than {@code limit} are running. Calls inside a task
     * are restricted as described in {@link #withResource}. If concurrent calls pass different limits for one name, the smaller one
     * applies, and a warning is logged. A shared limit costs one extra round trip per task.
     *
     * <p>A task counts toward the limit even before it is assigned to a member, including while it waits for resources or for the owner of
     * its key. One member keeps the count. If that member hangs, no task starts for 13 seconds. While members join or leave, or during a
     * network partition, the limit may be exceeded until all callers agree on a member again.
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
     * Returns this policy with data affinity: each task runs on the member that owns its key, waiting for a slot there if necessary. If the
     * owner is drained, does not respond or cannot run the task, another member runs it. Each call first asks a drained owner whether it
     * has resumed. Retries stay on the owner, and a task keeps its place there during its backoff.
     *
     * <p>The input may be sorted by key: tasks whose owner is full are deferred, and later tasks overtake them, as with
     * {@link FanOut#withLimitPer}. If the policy has such a limit, only that limit defers tasks. Braid looks ahead through an entire
     * collection. With iterators, {@code stream}, {@code collect} and pipelines, it looks no further than the policy's window, and in an
     * iterator at most 32 elements per slot.
     *
     * <pre>{@code
     * TOTALS.on(cluster).withAffinity(Order::customerId).map(orders, Orders::total);
     * }</pre>
     *
     * @param key returns an element's key, or null if the task may run anywhere. It should be fast: the caller applies it once to each
     *     element, one at a time. If it throws, or the policy has a per-key limit, each attempt calls it
     * @see Engine#groupByOwner
     */
    @SuppressWarnings("unchecked") // a task of another type fails
    @CheckReturnValue
    public <T> RemoteFanOut withAffinity(Function<? super T, ? extends @Nullable Object> key) {
        return with(forms.options().withAffinity((Function<Object, ? extends @Nullable Object>) Objects.requireNonNull(key, "key")));
    }

    /**
     * Returns this policy with a bound on the wait for cancelled tasks, so that a member that hangs does not delay {@code firstSuccess},
     * {@code quorum}, a hedge, a failure or a deadline. <b>Tasks may then still be running after the call has returned.</b> Tasks whose
     * termination was not confirmed in time are logged, and their results are dropped.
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

    /** Like {@link #map(Collection, RemoteFunction)}, for tasks from a stream, which the run's threads read. */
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

    /** Like {@link #forEach(Collection, RemoteConsumer)}, for tasks from a stream, which the run's threads read. */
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

    /** Like {@link #outcomes(Collection, RemoteFunction)}, for tasks from a stream, which the run's threads read. */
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

    /** Like {@link #firstSuccess(Collection, RemoteFunction)}, for tasks from a stream, which the run's threads read. */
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

    /** Like {@link #quorum(int, Collection, RemoteFunction)}, for tasks from a stream, which the run's threads read. */
    public <T, R extends @Nullable Object, X extends Exception> List<R> quorum(int k, Stream<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, List<R>>run(
                TaskInput.of(tasks), List.of(), function, (plan, input, call) -> Forms.quorum(plan, k, input, call));
    }

    /** Like {@link #quorum(int, Collection, RemoteFunction)}, for tasks in a map. The results have the keys of their tasks. */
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

    /** Like {@link #collect(Collection, RemoteFunction, Collector)}, for tasks from a stream, which the run's threads read. */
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

    /** Like {@link #stream(Collection, RemoteFunction)}, for tasks from a stream, which the run's threads read. */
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
