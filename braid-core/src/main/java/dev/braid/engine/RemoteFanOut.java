package dev.braid.engine;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.internal.context.Durations;
import dev.braid.internal.form.Forms;
import dev.braid.internal.form.MapForms;
import dev.braid.internal.form.ResultMap;
import dev.braid.internal.remote.RemoteAccess;
import dev.braid.internal.remote.RemoteForms;
import dev.braid.internal.remote.RemoteOptions;
import dev.braid.internal.run.TaskInput;
import dev.braid.internal.stream.StreamForm;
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
 * A policy whose tasks run on the members of a cluster: what {@link FanOut#on} returns. It has the forms of {@link FanOut} for many tasks
 * and one function, with the same answers, failures and order.
 *
 * <pre>{@code
 * List<Page> pages = CRAWL.on(cluster).map(urls, Crawler::fetch);
 * }</pre>
 *
 * <p><b>What travels.</b> The function, the elements and the results are serialized, so each task works on copies. What cannot be
 * serialized is rejected with an {@link dev.braid.EngineException} that names the class and the field, if possible before anything is
 * sent.
 *
 * <p><b>The policy</b> holds for the whole cluster. The limit counts tasks that members have, also while they are on their way; each member
 * runs at most as many tasks of one call at once as it has slots, and without a limit only the slots count. Retries, permits, rates and
 * observers work at the caller. A {@linkplain FanOut#withHedge hedge} runs at another member. Scoped values must be named here: see
 * {@link #withScopedValue}. What a propagator captures must be serializable.
 *
 * <p><b>A task may run more than once</b>, because the tasks of a member that is lost run elsewhere, and so do those whose result has
 * another version of its class. Each has one outcome all the same. See {@link RemoteTask#attempt()}. After three such members a task fails.
 *
 * <p><b>A cancellation</b> reaches the tasks at the members, and the call returns when they have ended. If a member is out of reach, the
 * call waits for at most 12 seconds, or {@linkplain #withJoinTimeout less}; the member cancels tasks by itself after 10 seconds without
 * contact with their caller. An element that was taken from an iterator when the run was cancelled may be lost.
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
     * Returns this policy with a further scoped value that tasks find as it was bound, or not bound, in the caller at the call. Its value
     * must be serializable.
     *
     * <pre>{@code
     * CRAWL.on(cluster).withScopedValue(() -> Request.USER).map(urls, Crawler::fetch);
     * }</pre>
     *
     * @param key returns the constant that holds the {@link ScopedValue}; it is called here and at the members
     */
    public RemoteFanOut withScopedValue(ScopedValueKey key) {
        return with(forms.options().withScopedValue(Objects.requireNonNull(key, "key")));
    }

    /**
     * Returns this policy for members that have a further {@linkplain MemberProfile#withTag tag}. If no member has all its tags for 10
     * seconds, the tasks fail with an {@link dev.braid.EngineException}.
     *
     * @throws IllegalArgumentException if the tag is blank
     */
    public RemoteFanOut withTag(String tag) {
        return with(forms.options().withTag(MemberProfile.requireName(tag, "RemoteFanOut.withTag")));
    }

    /**
     * Returns this policy with tasks that each hold {@code amount} of a further {@linkplain MemberProfile#withResource resource} of their
     * member. The tasks of all callers together never hold more than a member has; calls take turns. Members that have too little get no
     * tasks, as with {@link #withTag}.
     *
     * <p>Calls on a cluster inside of such a task cannot have resources or a shared limit, because they could wait for each other: they are
     * rejected with an {@link IllegalStateException}.
     *
     * @throws IllegalArgumentException if the name is blank, or {@code amount} is less than 1
     */
    public RemoteFanOut withResource(String name, long amount) {
        String method = "RemoteFanOut.withResource";
        return with(forms.options().withResource(MemberProfile.requireName(name, method), MemberProfile.requireAmount(name, amount, method)));
    }

    /**
     * Returns this policy with a limit that it shares with all calls of all callers that have the same {@code name}, in place of an earlier
     * one: a task begins when fewer than {@code limit} of them run, in the order of arrival. Calls inside of a task are restricted as by
     * {@link #withResource}.
     *
     * <p>A task counts from before it has a member, so also while it waits for resources or for the owner of its key. One member counts the
     * tasks. If it hangs, none begins for 13 seconds. While members come or go, or the network is split, more may run until all callers
     * agree on a member again.
     *
     * @throws IllegalArgumentException if the name is blank, or {@code limit} is less than 1
     */
    public RemoteFanOut withSharedLimit(String name, int limit) {
        String method = "RemoteFanOut.withSharedLimit";
        MemberProfile.requireAmount(MemberProfile.requireName(name, method), limit, method);
        return with(forms.options().withSharedLimit(name, limit));
    }

    /**
     * Returns this policy with tasks that run at the member that owns the data of their key, and wait for a slot there. If that member
     * cannot run a task or does not answer, another one does.
     *
     * <pre>{@code
     * TOTALS.on(cluster).withAffinity(Order::customerId).map(orders, Orders::total);
     * }</pre>
     *
     * @param key is called at the caller; returns null for a task that may run anywhere
     * @see Engine#groupByOwner
     */
    @SuppressWarnings("unchecked") // a task of another type fails
    public <T> RemoteFanOut withAffinity(Function<? super T, ? extends @Nullable Object> key) {
        return with(forms.options().withAffinity((Function<Object, ? extends @Nullable Object>) Objects.requireNonNull(key, "key")));
    }

    /**
     * Returns this policy with a bound on the wait for cancelled tasks, so that a member that hangs does not delay {@code firstSuccess},
     * {@code quorum}, a hedge, a failure or a deadline. <b>Tasks may then still run when the call has returned.</b> The log names those
     * whose end was not confirmed in time, and their results are dropped.
     *
     * @param timeout how long after its cancel a task is awaited; zero returns at once
     * @throws IllegalArgumentException if {@code timeout} is negative
     */
    public RemoteFanOut withJoinTimeout(Duration timeout) {
        if (Objects.requireNonNull(timeout, "timeout").isNegative()) {
            throw new IllegalArgumentException("RemoteFanOut.withJoinTimeout(" + timeout + "): the time must not be negative; zero returns at once");
        }
        return with(forms.options().withJoinTimeout(Durations.nanos(timeout)));
    }

    private RemoteFanOut with(RemoteOptions options) {
        return new RemoteFanOut(new RemoteForms(forms.policy(), forms.cluster(), options));
    }

    /** As {@link FanOut#map(Collection, dev.braid.TaskFunction)}. */
    public <T, R extends @Nullable Object, X extends Exception> List<R> map(Collection<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, List<R>>run(TaskInput.of(tasks), tasks, function, Forms::map);
    }

    /** Like {@link #map(Collection, RemoteFunction)}, for tasks from an iterator. */
    public <T, R extends @Nullable Object, X extends Exception> List<R> map(Iterator<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, List<R>>run(TaskInput.of(tasks), List.of(), function, Forms::map);
    }

    /** Like {@link #map(Collection, RemoteFunction)}, for tasks from a stream, which the threads of the run read. */
    public <T, R extends @Nullable Object, X extends Exception> List<R> map(Stream<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, List<R>>run(TaskInput.of(tasks), List.of(), function, Forms::map);
    }

    /** Like {@link #map(Collection, RemoteFunction)}, for tasks in a map. The keys stay at the caller. */
    public <K, T, R extends @Nullable Object, X extends Exception> Map<K, R> map(
            Map<? extends K, ? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return ResultMap.of(tasks, forms.<Map.Entry<K, T>, R, List<Map.Entry<K, R>>>run(
                TaskInput.ofEntries(tasks), tasks.values(), function, MapForms::<K, T, R>map));
    }

    /** As {@link FanOut#forEach(Collection, dev.braid.TaskConsumer)}. */
    public <T, X extends Exception> void forEach(Collection<? extends T> tasks, RemoteConsumer<? super T, X> consumer)
            throws X, InterruptedException {
        forEach(TaskInput.of(tasks), tasks, consumer);
    }

    /** Like {@link #forEach(Collection, RemoteConsumer)}, for tasks from an iterator. */
    public <T, X extends Exception> void forEach(Iterator<? extends T> tasks, RemoteConsumer<? super T, X> consumer)
            throws X, InterruptedException {
        forEach(TaskInput.of(tasks), List.of(), consumer);
    }

    /** Like {@link #forEach(Collection, RemoteConsumer)}, for tasks from a stream, which the threads of the run read. */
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

    /** As {@link FanOut#outcomes(Collection, dev.braid.TaskFunction)}. If the cluster is lost, the tasks without a member fail. */
    public <T, R extends @Nullable Object> List<Outcome<R>> outcomes(Collection<? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        return forms.<T, R, List<Outcome<R>>>run(TaskInput.of(tasks), tasks, function, Forms::outcomes);
    }

    /** Like {@link #outcomes(Collection, RemoteFunction)}, for tasks from an iterator. */
    public <T, R extends @Nullable Object> List<Outcome<R>> outcomes(Iterator<? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        return forms.<T, R, List<Outcome<R>>>run(TaskInput.of(tasks), List.of(), function, Forms::outcomes);
    }

    /** Like {@link #outcomes(Collection, RemoteFunction)}, for tasks from a stream, which the threads of the run read. */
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

    /** As {@link FanOut#firstSuccess(Collection, dev.braid.TaskFunction)}. */
    public <T, R extends @Nullable Object, X extends Exception> R firstSuccess(Collection<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, R>run(TaskInput.of(tasks), tasks, function, Forms::firstSuccess);
    }

    /** Like {@link #firstSuccess(Collection, RemoteFunction)}, for tasks from an iterator. */
    public <T, R extends @Nullable Object, X extends Exception> R firstSuccess(Iterator<? extends T> tasks, RemoteFunction<? super T, ? extends R, X> function)
            throws X, InterruptedException {
        return forms.<T, R, R>run(TaskInput.of(tasks), List.of(), function, Forms::firstSuccess);
    }

    /** Like {@link #firstSuccess(Collection, RemoteFunction)}, for tasks from a stream, which the threads of the run read. */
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

    /** As {@link FanOut#quorum(int, Collection, dev.braid.TaskFunction)}. */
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

    /** Like {@link #quorum(int, Collection, RemoteFunction)}, for tasks from a stream, which the threads of the run read. */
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

    /** As {@link FanOut#collect(Collection, dev.braid.TaskFunction, Collector)}. The collector runs at the caller. */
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

    /** Like {@link #collect(Collection, RemoteFunction, Collector)}, for tasks from a stream, which the threads of the run read. */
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

    /** As {@link FanOut#stream(Collection, dev.braid.TaskFunction)}. Close the stream, or read it to its end. */
    public <T, R extends @Nullable Object> Stream<R> stream(Collection<? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function) {
        return forms.<T, R, Stream<R>>prepare(TaskInput.of(tasks), tasks, function, StreamForm::stream);
    }

    /** Like {@link #stream(Collection, RemoteFunction)}, for tasks from an iterator. */
    public <T, R extends @Nullable Object> Stream<R> stream(Iterator<? extends T> tasks, RemoteFunction<? super T, ? extends R, ?> function) {
        return forms.<T, R, Stream<R>>prepare(TaskInput.of(tasks), List.of(), function, StreamForm::stream);
    }

    /** Like {@link #stream(Collection, RemoteFunction)}, for tasks from a stream, which the threads of the run read. */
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
