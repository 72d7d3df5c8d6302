package dev.braid.internal.remote;

import dev.braid.Propagator;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.attempt.HedgeSource;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.crew.ElementSource;
import dev.braid.internal.plan.Propagation;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.stream.SourceLimit;
import dev.braid.internal.wire.ObjectCodec;
import dev.braid.internal.wire.Payload;
import dev.braid.internal.wire.RunSettings;
import dev.braid.internal.wire.SentContext;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A run whose tasks run on the members of a cluster. */
public final class RemoteRun implements SourceLimit, AutoCloseable {

    /** The default window without a concurrency limit. Results arrive in batches, so many of them wait for an earlier one. */
    private static final int UNLIMITED_WINDOW = 8_192;

    private final Cluster cluster;
    final int id;
    final RemoteOptions options;
    final RunSettings settings;
    final Payload function;
    private final RunPlan plan;

    /** Supplies the tasks; written once, before the run starts. */
    private volatile @Nullable CapacitySource source;

    /** The observer state captured for the last task; cached because most tasks have the same state. */
    private volatile ObserverState lastObserved = new ObserverState(List.of(), Payload.EMPTY);

    /** Captured observer state and its serialized form. */
    private record ObserverState(List<Propagator.Snapshot> snapshots, Payload bytes) {}

    /** The first attempt of each hedged task, kept until either attempt finishes. */
    private final Map<HedgeSource, SentTask> firstAttempts = new ConcurrentHashMap<>();

    final Affinity affinity = new Affinity(this);
    final RetrySlots retrySlots = new RetrySlots(this);

    /** Whether the last task waited for longer than its tokens count; written by the {@link RateGate}, read by starting tasks. */
    volatile boolean expectsLateTasks;

    /** Written by each task before it is sent, because a pipeline stage finds its handler only when it starts. */
    volatile boolean hasDiscardHandler;

    // Used only while the cluster's lock is held. Other classes hold it, so Error Prone cannot check that.
    MemberGroup group; // the members that meet its requirements
    final OutlierDetector outliers;
    final Set<MemberLink> links = new LinkedHashSet<>(); // the members at which it is open
    final Set<MemberLink> full = new HashSet<>(); // the members of its group at which it has a task for each slot
    final Set<Backlog> backlogs = new LinkedHashSet<>(); // its waiting tasks, except those bound to the owner of their key
    @Nullable MemberLink lastLink; // the member that got its latest task
    int tasksAtMembers;
    long lastUsable; // the last time that a member was known to accept this run's tasks, if none does now
    boolean cancelled; // if set, no more tasks start
    final CapacityEstimator capacity = new CapacityEstimator();
    final Map<MemberLink, String> refusals = new LinkedHashMap<>(); // why members cannot run it
    final Map<MemberLink, Long> probes = new HashMap<>(); // by member, the request that tells whether it can take tasks again
    final Set<MemberLink> stalled = new HashSet<>(); // members that have returned tasks, and have not finished one since
    boolean hasStalled; // whether any member has ever stalled
    final List<String> unconfirmed = new ArrayList<>(); // cancelled tasks that are not awaited anymore, for the log
    private final Set<Pairing> doubted = new HashSet<>();
    private final Set<Pairing> logged = new HashSet<>(); // all that were ever doubted

    /** A member, and the class of elements that it could not run. */
    private record Pairing(MemberLink link, Class<?> type) {}

    RemoteRun(
            Cluster cluster, int id, RunPlan plan, RemoteOptions options, RunSettings settings, Payload function,
            OutlierDetector outliers) {
        this.cluster = cluster;
        this.id = id;
        this.plan = plan;
        this.options = options;
        this.settings = settings;
        this.function = function;
        this.group = cluster.groupFor(options.requirements());
        this.outliers = outliers;
        if (needsResources()) {
            capacity.limitAhead(0);
        }
    }

    /** Called when the run starts. The group is looked up again, because only a started run keeps it from being discarded. */
    void joinGroup() {
        group = cluster.groupFor(options.requirements());
        group.runCount++;
    }

    boolean needsResources() {
        return !options.requirements().resources().isEmpty();
    }

    boolean needsReservations() {
        return needsResources() || options.sharedLimit() != null;
    }

    boolean hasRates() {
        return !plan.attempts().shared().rates().isEmpty();
    }

    /** Returns whether the retry policy may reject a result. */
    boolean retriesResults() {
        Retry retry = plan.attempts().retry();
        return retry != null && AttemptAccess.RETRY.get().apply(retry).results() != null;
    }

    long slotCount() {
        return sumOverMembers(slots -> slots);
    }

    /** Returns how many members serve this run. */
    long memberCount() {
        return sumOverMembers(_ -> 1);
    }

    /** Returns how many tasks may be in flight. The number shrinks toward the end, so that no member has many while others have none. */
    long capacityWith(long tasksLeft) {
        long minTasks = sumOverMembers(capacity::minTasksFor);
        long wanted = sumOverMembers(capacity::tasksFor);
        int loans = retrySlots.lent();
        long lent = loans == 0 ? 0 : Math.min(loans, sumOverMembers(capacity::waitingRetriesFor));
        return Math.clamp(Math.max(minTasks, Math.min(wanted, tasksLeft / 2)) + lent, 1, options.maxTasks());
    }

    /** Returns how many tasks may be in flight for the keys of an owner with {@code slots}. */
    int capacityOf(String owner, int slots) {
        return (int) (capacity.tasksFor(slots) + Math.min(retrySlots.lentAt(owner), capacity.waitingRetriesFor(slots)));
    }

    void onLentSlotsChanged() {
        cluster.updateCapacity(this);
        Objects.requireNonNull(source).applyKeyLimits();
    }

    /** Returns how many elements of an iterator may be deferred in addition to the tasks in flight. */
    long lookahead() {
        return defersByOwner() ? sumOverMembers(capacity::lookaheadFor) : 0;
    }

    /** Sums a function of the usable slots over the members that serve this run. */
    private long sumOverMembers(IntToLongFunction ofSlots) {
        long sum = group.sum(ofSlots);
        for (MemberLink refusing : refusals.keySet()) {
            int slots = group.slotsOf(refusing);
            sum -= slots == 0 ? 0 : ofSlots.applyAsLong(slots);
        }
        return sum;
    }

    String label() {
        return settings.label();
    }

    Cluster cluster() {
        return cluster;
    }

    /** Returns the plan of the caller-side run, whose own threads only wait. The members apply the other options. */
    public RunPlan callerPlan() {
        return RunPlan.basedOn(plan)
                .with(plan.run())
                .with(plan.limits().withUnlimitedWindow(UNLIMITED_WINDOW))
                .with(plan.failures())
                .with(defersByOwner() ? plan.elements().withLimitPerKey(affinity.limitPerOwner(plan)) : plan.elements())
                .with(plan.attempts().atRemoteCaller(retrySlots))
                .with(plan.threads().forWaiting().with(propagationAtCaller()));
    }

    /** Only retry listeners need the propagated values at the caller. */
    private Propagation propagationAtCaller() {
        Retry retry = plan.attempts().retry();
        if (retry == null || AttemptAccess.RETRY.get().apply(retry).listeners().isEmpty()) {
            return Propagation.NONE;
        }
        List<ScopedValue<?>> values = options.scopedValues().stream().<ScopedValue<?>>map(Supplier::get).toList();
        return new Propagation(values, plan.threads().propagation().propagators());
    }

    /**
     * Returns whether tasks are deferred while the owner of their key is full, so that input sorted by key keeps all members busy. A
     * deferred task holds no thread, permit or token. A run has only one per-key limit, and the user's takes precedence.
     */
    boolean defersByOwner() {
        return options.affinity() != null && plan.elements().limitPerKey() == null;
    }

    /** Returns a source that supplies as many tasks as the members can use. */
    @Override
    public ElementSource limit(ElementSource tasks) {
        var limited = new CapacitySource(tasks, () -> cluster.begin(this));
        source = limited;
        cluster.updateCapacity(this);
        return limited;
    }

    /** Returns the function that sends a task to a member and waits for the result. */
    public <R extends @Nullable Object> TaskFunction<Object, R, RuntimeException> call() {
        TaskWorker caller = TaskWorker.current();
        recordRateUsage(plan);
        if (caller != null) {
            recordRateUsage(HedgeSource.taskOf(caller).plan());
        }
        return new RemoteCall<>(this, caller);
    }

    private static void recordRateUsage(RunPlan limited) {
        for (Rate rate : limited.attempts().shared().rates()) {
            AttemptAccess.RATE.get().apply(rate).limiter().usage().onRemoteCall(CurrentContext.node());
        }
    }

    @Nullable CapacitySource source() {
        return source;
    }

    /** Returns the state that observers have set for the function of the calling task, such as its span, as bytes; empty if none. */
    Payload captureObservers() {
        if (!plan.hasObservers()) {
            return lastObserved.bytes;
        }
        List<Propagator.Snapshot> snapshots =
                plan.captureObservers().snapshots().stream().filter(Serializable.class::isInstance).toList();
        ObserverState last = lastObserved;
        if (!last.snapshots.equals(snapshots)) {
            Payload bytes = ObjectCodec.writeTask(
                    () -> "the state captured by the observers of " + label(), new SentContext(List.of(), snapshots));
            lastObserved = last = new ObserverState(snapshots, bytes);
        }
        return last.bytes;
    }

    /** Registers a starting attempt of a hedged task. Returns the other attempt if it has already started. */
    @Nullable SentTask addAttempt(SentTask attempt, HedgeSource hedge) {
        return firstAttempts.putIfAbsent(hedge, attempt);
    }

    /** Called when an attempt of a hedged task finishes. */
    void removeAttempt(HedgeSource hedge) {
        firstAttempts.remove(hedge);
    }

    /** Records that a member could not run {@code task}, so that similar tasks prefer other members. Returns true the first time. */
    boolean doubt(MemberLink link, SentTask task) {
        doubted.add(new Pairing(link, task.type));
        return logged.add(new Pairing(link, task.type));
    }

    /** Clears a {@link #doubt}. */
    void trust(MemberLink link, SentTask task) {
        doubted.remove(new Pairing(link, task.type));
    }

    boolean hasDoubts() {
        return !doubted.isEmpty();
    }

    boolean doubts(MemberLink link, SentTask task) {
        return hasDoubts() && doubted.contains(new Pairing(link, task.type));
    }

    /** Forgets a lost member, because it may rejoin with different classes. */
    void forget(MemberLink link) {
        links.remove(link);
        refusals.remove(link);
        probes.remove(link);
        stalled.remove(link);
        doubted.removeIf(pairing -> pairing.link == link);
        logged.removeIf(pairing -> pairing.link == link);
    }

    /** Closes the run on all members. Does not block. */
    @Override
    public void close() {
        cluster.close(this);
    }
}
