package dev.braid.internal.remote;

import dev.braid.EngineException;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.Timer;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.remote.Connection.Outgoing;
import dev.braid.internal.remote.SentTask.Result;
import dev.braid.internal.text.SafeText;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.IncompatibleException;
import dev.braid.internal.wire.Payload;
import dev.braid.internal.wire.Response;
import dev.braid.internal.wire.RunSettings;
import java.io.ObjectInputFilter;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The caller's view of a cluster, shared by the runs in this process. It discovers members, sends requests to them, and detects lost
 * members.
 *
 * <p>A member is lost when the engine no longer lists it, when it has restarted, or when it has not responded for
 * {@link #MEMBER_TIMEOUT_NANOS}. That timeout is longer than the caller's lease on a member. The member cancels the caller's tasks when the
 * lease expires, so a task almost never runs in two places at once.
 */
public final class Cluster {

    /** How long a member may stay silent before it is considered lost. */
    private static final long MEMBER_TIMEOUT_NANOS = 12_000_000_000L;

    /** The interval for discovering members and resending lost requests. */
    private static final long TICK_NANOS = 100_000_000;

    /** An upper bound on the average number of members that are polled for their load in each tick. */
    private static final int LOAD_POLLS = 8;

    private final Transport transport;
    private final Host host = CurrentContext.host();

    /** Identifies this cluster object to the members. */
    private final long id = host.random().nextLong();

    // These fields are guarded by this object's lock. They are mostly used in lambdas, where Error Prone cannot verify the locking.
    // External code is never called with the lock held; see change().
    private final AwakeClock clock = new AwakeClock(host);
    private final Membership members = new Membership(clock, host);
    private final Dispatcher dispatcher = new Dispatcher(members, clock, host);
    private List<String> listed = List.of(); // the latest member list from the engine
    private long reviewedVersion; // the membership version at the time the runs were last updated
    private final Set<RemoteRun> runs = new LinkedHashSet<>();
    private int nextRun;
    private long nextSession;
    private @Nullable Timer tick; // null when there are no runs and no requests to resend
    private long lastReview;

    /** Set while a tick is listing the members. Without this flag, a blocked engine would tie up an additional thread on every tick. */
    private final AtomicBoolean refreshing = new AtomicBoolean();

    /** Creates the local machine's view of the cluster. */
    public Cluster(Transport transport) {
        this.transport = transport;
    }

    /** Makes a change under the lock, and then applies its side effects outside the lock. */
    private void change(Consumer<ClusterSideEffects> change) {
        var changes = new ClusterSideEffects();
        try {
            synchronized (this) {
                change.accept(changes);
                if (reviewedVersion != members.version()) {
                    onMembershipChanged(changes);
                }
                if (tick != null && runs.isEmpty() && !members.hasPendingWork()) {
                    tick.cancel();
                    tick = null;
                }
            }
        } finally {
            apply(changes);
        }
    }

    private void onMembershipChanged(ClusterSideEffects changes) {
        reviewedVersion = members.version();
        for (RemoteRun run : runs) {
            run.full.removeIf(link -> run.group.slotsOf(link) == 0);
            changes.resize(run);
            changes.resumeDeferred(run);
        }
        dispatcher.review(changes);
    }

    private void apply(ClusterSideEffects changes) {
        changes.actions.forEach(Runnable::run);
        changes.resized.forEach(this::updateCapacity);
        changes.deferring.forEach(CapacitySource::applyKeyLimits);
        changes.touched.forEach(this::sendDue);
    }

    // Runs

    /**
     * Creates a run, which the caller must close. The run does not start until it claims its first task, because a result stream may never
     * be read.
     */
    synchronized RemoteRun open(RunPlan plan, RemoteOptions options, RunSettings settings, Payload function, Class<?> functionType) {
        OutlierDetector outliers = members.outliersOf(functionType, options.requirements().tags());
        return new RemoteRun(this, nextRun++, plan, options, settings, function, outliers);
    }

    synchronized MemberGroup groupFor(Requirements requirements) {
        return members.groupFor(requirements);
    }

    /** Called before a run claims its first task. Has no effect if the run has already started. */
    void begin(RemoteRun run) {
        List<String> found = listMembers();
        change(changes -> {
            if (!runs.add(run)) {
                return;
            }
            run.joinGroup();
            run.lastUsable = clock.now();
            if (tick == null) {
                tick = host.schedule(TICK_NANOS, this::tick);
            }
            for (MemberLink link : members.unavailable()) {
                pollIfExcluded(link);
                changes.markRequestDue(link);
            }
            probeOwners(run, changes);
            setMembers(found, changes);
            changes.resize(run); // members may have responded since the run was opened
            if (clock.now() - lastReview >= TICK_NANOS) { // a series of short runs may never see a tick
                review(changes);
            }
        });
    }

    /**
     * If the run uses affinity, polls the members that were drained, unreachable or unsuitable. They may have recovered since the last run,
     * and members are not polled between runs. If such a member owns a task's key, the task waits for that member's response.
     */
    private void probeOwners(RemoteRun run, ClusterSideEffects changes) {
        if (run.options.affinity() == null) {
            return;
        }
        Stream.concat(members.unavailable().stream(), run.group.excluded().stream())
                .filter(link -> !link.connection.isUnreachable())
                .forEach(link -> {
                    run.probes.put(link, link.connection.probe());
                    changes.markRequestDue(link);
                });
    }

    /**
     * Polls a member that receives no tasks. The member may have been restarted, perhaps with different tags or classes, and only a poll
     * would reveal that.
     */
    private void pollIfExcluded(MemberLink link) {
        if (!link.isUsable() || (link.connection.isQuiet() && members.isExcludedFromRun(link))) {
            link.connection.requestPoll();
        }
    }

    /**
     * Occasionally polls a member that reported load from other callers. Such a member gets fewer tasks, so this caller might otherwise
     * never learn that the member is idle again.
     */
    private void pollIfLoadIsStale(MemberLink link) {
        if (link.connection.otherTasks() > 0 && link.connection.isQuiet() && host.random().nextInt(members.links().size()) < LOAD_POLLS) {
            link.connection.requestPoll();
        }
    }

    void close(RemoteRun run) {
        change(changes -> {
            if (runs.remove(run)) {
                run.group.runCount--;
            }
            end(run, changes);
            dispatcher.onClosed(run);
            run.links.forEach(link -> link.connection.confirmEvents());
            logUnconfirmed(run, changes);
        });
    }

    private void end(RemoteRun run, ClusterSideEffects changes) {
        for (MemberLink link : run.links) {
            link.end(run).forEach(unsent -> dispatcher.complete(unsent, new Result.NotRun(null), changes));
            changes.markRequestDue(link);
        }
    }

    private void tick() {
        synchronized (this) {
            if (tick == null) {
                return;
            }
            tick.cancel(); // a later run may have scheduled a new timer in the meantime
            tick = host.schedule(TICK_NANOS, this::tick); // scheduled first, so that an exception cannot stop the ticks
        }
        SystemHost.runOffTimer(this::refresh); // the engine is user code
    }

    private void refresh() {
        if (refreshing.compareAndSet(false, true)) {
            try {
                findMembers();
            } finally {
                refreshing.set(false);
            }
        }
        change(this::review);
    }

    private void review(ClusterSideEffects changes) {
        lastReview = clock.now();
        for (RemoteRun run : runs) {
            run.refusals.keySet().stream().filter(link -> link.connection.isQuiet()).forEach(link -> link.connection.requestPoll());
            changes.resumeDeferred(run);
        }
        for (MemberLink link : List.copyOf(members.links())) {
            link.connection.tick();
            members.updateAvailability(link);
            if (link.connection.isMissingResponse()) {
                dispatcher.onSilent(link, changes);
            }
            pollIfExcluded(link);
            pollIfLoadIsStale(link);
            changes.markRequestDue(link);
            if (clock.now() - link.connection.lastContact() > MEMBER_TIMEOUT_NANOS) {
                MemberLink next = replace(link, changes);
                next.hasFailed = true;
                members.updateAvailability(next);
                lose(link, changes);
            }
        }
        dispatcher.tick(changes);
        runs.forEach(run -> logUnconfirmed(run, changes));
    }

    // Tasks

    /** Returns the member that owns the data for {@code key}; null if the owner is unknown. May block. */
    @Nullable String ownerOf(Object key) {
        return transport.ownerOf(key);
    }

    @Nullable ObjectInputFilter resultFilter() {
        return transport.resultFilter();
    }

    void send(SentTask task) {
        var changes = new ClusterSideEffects();
        synchronized (this) {
            dispatcher.place(task, changes);
            changes.touched.removeIf(link -> !link.connection.beginGathering());
        }
        if (!changes.touched.isEmpty()) {
            Thread.yield(); // other tasks may be starting right now and can be batched into the same message
        }
        apply(changes);
    }

    void onTokensRenewed(SentTask task) {
        change(changes -> dispatcher.onTokensRenewed(task, changes));
    }

    /**
     * Sends a task to a different member after the task has run on {@code link}. {@code reason} is worded to follow the original member's
     * name.
     */
    void sendElsewhere(SentTask task, MemberLink link, String reason) {
        change(changes -> dispatcher.onRefused(link, task, reason, changes));
    }

    /** Cancels a single task. */
    void cancel(SentTask task) {
        change(changes -> {
            dispatcher.cancel(task, changes);
            MemberLink link = task.link;
            if (link != null) {
                link.cancel(task).forEach(unsent -> dispatcher.complete(unsent, new Result.NotRun(null), changes));
                changes.markRequestDue(link);
            }
        });
    }

    /** Cancels a task because its run is over. Also closes the run on all members, so that none of the run's other tasks start. */
    void cancelWithRun(SentTask task) {
        change(changes -> {
            dispatcher.cancel(task, changes);
            if (!task.run.cancelled) {
                task.run.cancelled = true;
                end(task.run, changes);
            }
        });
    }

    /** Takes back the tasks of a draining run that have not started. */
    void drain(RemoteRun run) {
        change(changes -> {
            run.isDraining = true;
            for (MemberLink link : List.copyOf(run.links)) {
                link.recall(run).forEach(unsent -> dispatcher.place(unsent, changes));
                changes.markRequestDue(link);
            }
            dispatcher.review(changes);
        });
    }

    /** Stops waiting for a cancelled task, unless its member has already confirmed that the task finished. */
    void stopWaiting(SentTask task) {
        change(changes -> {
            MemberLink link = task.link;
            if (link != null) {
                task.mayHaveStarted = true;
                task.run.unconfirmed.add(task.name() + " at " + link.member);
                dispatcher.complete(task, new Result.NotRun(null), changes);
            }
        });
    }

    private static void logUnconfirmed(RemoteRun run, ClusterSideEffects changes) {
        if (!run.unconfirmed.isEmpty()) {
            changes.warn("the join timeout expired; these cancelled tasks may still be running: " + brief(run.unconfirmed));
            run.unconfirmed.clear();
        }
    }

    private static String brief(List<String> tasks) {
        int named = Math.min(tasks.size(), 20);
        return String.join(", ", tasks.subList(0, named)) + (named < tasks.size() ? " and " + (tasks.size() - named) + " more" : "");
    }

    // Members

    private void findMembers() {
        List<String> found = listMembers();
        change(changes -> setMembers(found, changes));
    }

    private void setMembers(List<String> found, ClusterSideEffects changes) {
        if (found.equals(listed)) {
            return;
        }
        Set<String> names = new HashSet<>(found);
        List<MemberLink> gone = members.links().stream().filter(link -> !names.contains(link.member)).toList();
        // Remove all lost members before reassigning their tasks, so that no task is moved to another lost member.
        gone.forEach(members::remove);
        List<MemberLink> joined = found.stream().distinct().filter(member -> members.get(member) == null).map(this::newLink).toList();
        joined.forEach(members::put);
        // Contact the new members in random order, because the first to respond gets the first task.
        members.shuffled(joined).forEach(changes::markRequestDue);
        gone.forEach(link -> lose(link, changes));
        listed = found;
    }

    private List<String> listMembers() {
        try {
            return List.copyOf(transport.members());
        } catch (Throwable t) { // the engine was shut down, or is broken
            String problem = SafeText.of(t);
            synchronized (this) {
                dispatcher.lastProblem = problem;
            }
            return List.of();
        }
    }

    private MemberLink newLink(String member) {
        return new MemberLink(member, new Connection(id, nextSession++, clock), clock.now(), members::updateLoad);
    }

    /** Replaces {@code link} with a new session to the same member. Called just before the link is declared lost. */
    private MemberLink replace(MemberLink link, ClusterSideEffects changes) {
        MemberLink next = newLink(link.member);
        next.defect = link.defect;
        members.put(next);
        changes.markRequestDue(next);
        return next;
    }

    /** Reassigns the tasks of a link that is no longer in {@link #members}. */
    private void lose(MemberLink link, ClusterSideEffects changes) {
        if (link.isUsable()) {
            onUnusable(link, link.connection.lastContact());
        }
        runs.forEach(run -> run.forget(link));
        List<SentTask> begun = dispatcher.onLost(link, changes);
        if (!begun.isEmpty()) {
            List<String> cancelled = begun.stream().filter(task -> task.cancelled).map(SentTask::name).toList();
            changes.warn("lost the member " + link.member + " with " + begun.size() + (begun.size() == 1 ? " task" : " tasks")
                    + (cancelled.isEmpty() ? "" : "; cancellation was not confirmed for " + cancelled.size() + " of them: "
                    + brief(cancelled)));
        }
    }

    /** Records that a member stopped accepting tasks at {@code time}. */
    private void onUnusable(MemberLink link, long time) {
        for (RemoteRun run : runs) {
            if (link.reasonAgainst(run) == null) {
                run.lastUsable = Math.max(run.lastUsable, time);
            }
        }
    }

    // Requests

    /**
     * Sends a link's pending requests. One thread at a time sends on behalf of all others; otherwise, with an engine that responds
     * synchronously, the calls would recurse without bound.
     */
    private void sendDue(MemberLink link) {
        Outgoing request;
        synchronized (this) {
            request = link.isSending ? null : nextRequest(link);
        }
        try {
            while (request != null) {
                send(link, request);
                request = nextRequest(link);
            }
        } finally {
            if (request != null) {
                synchronized (this) {
                    link.isSending = false;
                }
            }
        }
    }

    private synchronized @Nullable Outgoing nextRequest(MemberLink link) {
        if (link.isAwaited()) {
            link.connection.requestPoll();
        }
        Outgoing request = members.contains(link) && !(runs.isEmpty() && link.isUnknown()) ? link.connection.next() : null;
        link.isSending = request != null;
        return request;
    }

    private void send(MemberLink link, Outgoing request) {
        CompletionStage<byte[]> response;
        try {
            response = Objects.requireNonNull(transport.send(link.member, request.request.toBytes()), "the engine's response");
        } catch (Throwable t) {
            onFailed(link, request, t);
            return;
        }
        response.whenComplete((bytes, thrown) -> {
            if (thrown == null) {
                onResponse(link, request, bytes);
            } else {
                onFailed(link, request, thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown);
            }
        });
    }

    private void onFailed(MemberLink link, Outgoing request, Throwable reason) {
        String defect = reason instanceof IncompatibleException || reason instanceof EngineException ? SafeText.message(reason) : null;
        String problem = SafeText.of(reason); // toString() is user code, so call it outside the lock
        change(changes -> {
            link.connection.fail(request);
            link.hasFailed = true;
            link.failedAt = clock.now();
            if (defect == null) {
                dispatcher.lastProblem = problem;
            } else if (link.defect == null) {
                link.defect = defect;
                changes.warn("skipping the member " + link.member + ": it " + defect);
            }
            if (members.contains(link)) {
                members.updateAvailability(link);
            }
            dispatcher.review(changes);
        });
        findMembers(); // the member may have died
    }

    private void onResponse(MemberLink link, Outgoing request, byte[] bytes) {
        Response response;
        try {
            response = Response.of(bytes);
        } catch (RuntimeException | OutOfMemoryError e) {
            onFailed(link, request, e);
            return;
        }
        if (response.token() == Response.FAILED.token()) {
            onFailed(link, request, new IllegalStateException("the member " + link.member + " is out of memory"));
            return;
        }
        try {
            change(changes -> receive(link, request, response, changes));
        } catch (RuntimeException | OutOfMemoryError e) {
            // The response's events are lost. Restart the session, because the affected tasks would otherwise wait forever.
            BraidLog.log(Level.WARNING, "could not process a response from the member " + link.member, e);
            change(changes -> restart(link, changes));
        }
    }

    private void restart(MemberLink link, ClusterSideEffects changes) {
        if (members.contains(link)) {
            replace(link, changes);
            lose(link, changes);
        }
    }

    private void receive(MemberLink link, Outgoing request, Response response, ClusterSideEffects changes) {
        if (!members.contains(link)) {
            return; // the link was abandoned in the meantime
        }
        dispatcher.lastProblem = null;
        boolean wasUsable = link.isUsable();
        List<Event> events = link.receive(request, response);
        if (events == null) {
            restart(link, changes);
            return;
        }
        changes.markRequestDue(link);
        if (wasUsable && !link.isUsable()) {
            onUnusable(link, clock.now());
        }
        members.updateAvailability(link);
        dispatcher.onResponse(link, events, changes);
    }

    // Capacity

    /** Sets how many tasks a run may have in flight. */
    void updateCapacity(RemoteRun run) {
        CapacitySource source = run.source();
        if (source == null) {
            return;
        }
        boolean grows;
        synchronized (this) { // set the capacity under the lock, so that a stale value cannot overwrite a newer one
            grows = source.setCapacity(run.capacityWith(source.left()), run.lookahead());
        }
        if (grows) {
            source.ensureWorkers();
        }
    }

    /**
     * Returns how many of a run's tasks may be in flight for the keys that {@code owner} owns. There is no limit if the owner cannot run
     * these tasks, because any other member may then run them.
     */
    synchronized int capacityOf(String owner, RemoteRun run) {
        MemberLink link = members.get(owner);
        if (link != null && dispatcher.isUndecided(link, run)) {
            return 1;
        }
        int slots = link == null || link.connection.isMissingResponse() || run.refusals.containsKey(link) ? 0 : run.group.slotsOf(link);
        return slots == 0 ? Integer.MAX_VALUE : run.capacityOf(owner, slots);
    }

    /** Returns how many of the run's slots are empty on {@code owner}, or on all members if {@code owner} is null or has left. */
    synchronized long emptySlots(@Nullable String owner, RemoteRun run) {
        MemberLink link = owner == null ? null : members.get(owner);
        return link == null ? run.slotCount() - run.tasksAtMembers : link.slots() - link.taskCount(run);
    }

    @Override
    public synchronized String toString() {
        return members.toString();
    }
}
