package dev.braid.internal.remote;

import dev.braid.internal.host.Host;
import dev.braid.internal.remote.SentTask.Result;
import dev.braid.internal.wire.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends tasks to the members that the {@link LoadBalancer} chooses, and handles the members' reports about those tasks. Tasks that must
 * wait are queued in {@link Backlog}s. Used under the lock of the {@link Cluster}.
 *
 * <p>A response triggers dispatch only for the backlogs that it affects, and only to the member that responded. Rarer events, such as a
 * membership change or a timer tick, cause a {@link #review} of all backlogs.
 */
final class Dispatcher {

    /** How long tasks wait for a member to become available before failing. */
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private static final Comparator<Backlog> EARLIEST_FIRST = Comparator.comparingLong(backlog -> backlog.tasks.getFirst().index);

    private final Membership members;
    private final AwakeClock clock;
    private final LoadBalancer balancer;
    private final SharedPermits permits;
    private final RateGate rates;
    private final PoisonTaskDetector suspects;
    private final Map<Backlog.Constraints, Backlog> backlogs = new LinkedHashMap<>(); // contains no empty backlogs
    private int waitingCount; // the total number of tasks in all backlogs

    /**
     * Tasks that cannot be placed now. Each task is either waiting for a permit, or about to be cancelled because its deadline has passed.
     */
    private final Set<SentTask> parked = new LinkedHashSet<>();

    /**
     * Whether the current response requires a review of all backlogs. That is the case if the effects of the response go beyond the runs of
     * the reported tasks.
     */
    private boolean isReviewDue;

    /** Describes the engine's latest exception, for error messages; cleared by each response. */
    @Nullable String lastProblem;

    Dispatcher(Membership members, AwakeClock clock, Host host) {
        this.members = members;
        this.clock = clock;
        this.balancer = new LoadBalancer(host);
        this.permits = new SharedPermits(members, clock);
        this.rates = new RateGate(permits, clock);
        this.suspects = new PoisonTaskDetector(members, clock);
    }

    // Placement

    /** Sends the task to a member, or queues it until a member is available. */
    void place(SentTask task, ClusterSideEffects changes) {
        if (task.cancelled || task.isStoppedByRun()) {
            complete(task, new Result.NotRun(null), changes);
            return;
        }
        if (task.remainingNanos() == 0) {
            parked.add(task);
            return;
        }
        task.member = null;
        MemberLink free = needsBacklog(task) ? null : balancer.chooseBestFit(task);
        if (free != null) {
            send(task, free, null, changes);
            return;
        }
        Backlog backlog = enqueue(task);
        if (backlog.tasks.size() == 1 || task.run.needsResources() || !members.newcomers().isEmpty()) {
            dispatch(backlog, changes);
        }
    }

    /** Places a task that has waited for rate limit tokens. The task goes to the front of its backlog. */
    void onTokensRenewed(SentTask task, ClusterSideEffects changes) {
        SentReservation resources = rates.leave(task);
        Backlog backlog = enqueue(task);
        backlog.tasks.addFirst(task);
        if (resources != null && resources.isLive()) {
            useResources(backlog, resources, changes);
        }
        dispatch(backlog, changes);
        if (task.backlog != null && !task.run.needsResources()) {
            Objects.requireNonNull(task.pacing).tokens.release(); // another task has taken the slot
        }
    }

    /** Called when a member stops responding. Reassigns its unsent rate-limited tasks, whose tokens would otherwise go stale. */
    void onSilent(MemberLink link, ClusterSideEffects changes) {
        link.withdrawRateLimited().forEach(task -> place(task, changes));
    }

    void onClosed(RemoteRun run) {
        rates.onClosed(run);
    }

    /** Reconsiders all waiting tasks. */
    void review(ClusterSideEffects changes) {
        isReviewDue = false;
        permits.migratePermits(changes);
        for (Backlog backlog : List.copyOf(backlogs.values())) {
            if (backlog.search != null && nextTask(backlog, changes) != null) {
                backlog.search.prune(changes);
            }
            dispatch(backlog, changes);
        }
        List.copyOf(parked).forEach(task -> unpark(task, changes));
    }

    void tick(ClusterSideEffects changes) {
        rates.expireHolds(changes);
        for (Backlog backlog : backlogs.values()) {
            if (backlog.search != null) {
                backlog.search.rotate(changes);
            }
        }
        review(changes);
    }

    /**
     * Returns whether the task has to go through a backlog. For most tasks, {@link #dispatch} would only choose a member. Creating and
     * discarding a backlog for each such task would prolong the critical section.
     */
    private boolean needsBacklog(SentTask task) {
        boolean isConstrained = task.owner != null || task.run.needsReservations() || task.retry.isRetry() || task.isSuspect();
        return isConstrained || waitingCount > 0 || !members.newcomers().isEmpty();
    }

    private Backlog enqueue(SentTask task) {
        Backlog backlog = backlogs.computeIfAbsent(updateConstraints(task), constraints -> new Backlog(constraints, suspects));
        indexOf(backlog).add(backlog);
        backlog.tasks.add(task);
        task.backlog = backlog;
        waitingCount++;
        return backlog;
    }

    private Backlog.Constraints updateConstraints(SentTask task) {
        Set<String> tried = task.retry.avoided(task.run, members, clock);
        String lost = suspects.avoidedBy(task);
        task.avoided = lost == null ? tried : Stream.concat(tried.stream(), Stream.of(lost)).collect(Collectors.toSet());
        MemberLink owner = task.owner == null ? null : members.get(task.owner);
        boolean isBound = owner != null && (isUndecided(owner, task.run) || Fit.of(owner, task) == Fit.OWNER);
        return Backlog.Constraints.of(task, isBound ? owner : null);
    }

    /** Returns whether the caller is still waiting for the response that will show if {@code owner} can run tasks. */
    boolean isUndecided(MemberLink owner, RemoteRun run) {
        return members.newcomers().contains(owner) || !owner.connection.isSettled(run.probes.getOrDefault(owner, 0L));
    }

    /**
     * Returns the set in which {@link #onResponse} looks up the backlog. This is the target member's set if the backlog has a target, and
     * otherwise the run's set.
     */
    private static Set<Backlog> indexOf(Backlog backlog) {
        MemberLink target = backlog.constraints.target();
        return target == null ? backlog.constraints.run().backlogs : target.backlogs;
    }

    private void dispatch(Backlog backlog, ClusterSideEffects changes) {
        dispatch(backlog, backlog.constraints.target(), changes);
    }

    /**
     * Sends as many of the backlog's tasks as possible. If the tasks need resources, reserves the resources instead.
     *
     * @param only the member to send the tasks to; null for any member
     */
    private void dispatch(Backlog backlog, @Nullable MemberLink only, ClusterSideEffects changes) {
        for (SentTask task = nextTask(backlog, changes); task != null; task = nextTask(backlog, changes)) {
            if (task.run.needsResources()) {
                backlog.search = backlog.search == null ? new ResourceSearch(backlog, balancer, clock) : backlog.search;
                backlog.search.adjust(changes);
                return;
            }
            MemberLink link = only == null ? choose(task, backlog) : only;
            if (link == null || !backlog.accepts(link) || isKeptForNewcomers(backlog, link)) {
                return;
            }
            send(task, link, null, changes);
        }
    }

    /**
     * Chooses a member, preferring members on which the task has not failed yet. A retry that has waited for something else, such as a
     * permit, may find capacity on both tried and untried members.
     */
    private @Nullable MemberLink choose(SentTask task, Backlog backlog) {
        Set<String> tried = task.retry.tried();
        MemberLink untried =
                tried.isEmpty() ? null : balancer.choose(task.run, link -> !tried.contains(link.member) && backlog.accepts(link));
        return untried != null ? untried : balancer.choose(task.run, backlog::accepts);
    }

    /**
     * Returns the first task that is waiting only for capacity on a member; null if there is none. Any tasks ahead of that task are moved
     * elsewhere or failed.
     */
    private @Nullable SentTask nextTask(Backlog backlog, ClusterSideEffects changes) {
        MemberLink target = backlog.constraints.target();
        while (!backlog.tasks.isEmpty()) {
            SentTask task = backlog.tasks.getFirst();
            if (task.isStoppedByRun() || task.remainingNanos() == 0 || !updateConstraints(task).equals(backlog.constraints)) {
                dequeue(task, changes);
                place(task, changes);
                continue;
            }
            if (target != null && isUndecided(target, task.run)) {
                return null;
            }
            backlog.fit = target == null ? LoadBalancer.bestFit(task) : Fit.OWNER;
            if (backlog.fit == Fit.NONE) {
                if (!failIfHopeless(task, changes)) {
                    backlog.tasks.forEach(waiting -> permits.release(waiting, changes));
                    return null;
                }
            } else if ((backlog.fit == Fit.TRIED || backlog.fit == Fit.RESTING) && !members.newcomers().isEmpty()) {
                return null; // wait for the new members, because the first member to respond may be a broken one
            } else if (permits.acquire(task, changes)) {
                return task;
            } else {
                dequeue(task, changes);
                parked.add(task);
            }
        }
        return null;
    }

    /**
     * Returns whether the waiting tasks are reserved for members whose first response is still pending. Each of those members should get as
     * many tasks as {@code link} has.
     */
    private boolean isKeptForNewcomers(Backlog backlog, MemberLink link) {
        return backlog.fit != Fit.OWNER && waitingCount <= members.newcomers().size() * link.taskCount();
    }

    private void send(SentTask task, MemberLink link, @Nullable SentReservation resources, ClusterSideEffects changes) {
        if (!rates.admit(task, link, resources, changes)) {
            dequeue(task, changes);
            return;
        }
        link.begin(task, resources);
        changes.markRequestDue(link);
        dequeue(task, changes);
        task.run.lastLink = link;
        task.run.outliers.onSent(link, task);
        if (task.retry.isRetry() && task.run.retrySlots.onSent(task)) {
            changes.resize(task.run);
        }
    }

    private void unpark(SentTask task, ClusterSideEffects changes) {
        if (parked.remove(task)) {
            place(task, changes);
        }
    }

    private void dequeue(SentTask task, ClusterSideEffects changes) {
        Backlog backlog = task.backlog;
        if (backlog == null) {
            return;
        }
        task.backlog = null;
        backlog.tasks.remove(task);
        waitingCount--;
        if (backlog.tasks.isEmpty()) {
            backlogs.remove(backlog.constraints);
            indexOf(backlog).remove(backlog);
            if (backlog.search != null) {
                backlog.search.close(changes);
            }
        }
    }

    private boolean failIfHopeless(SentTask task, ClusterSideEffects changes) {
        String reason = reasonAgainst(task);
        if (reason != null) {
            task.refusals.keySet().forEach(link -> task.run.trust(link, task)); // the problem is this task, not the members
            complete(task, new Result.NotRun(reason), changes);
        }
        return reason != null;
    }

    /** Returns the reason for failing a task that no member can run right now; null if the task should keep waiting for a member. */
    private @Nullable String reasonAgainst(SentTask task) {
        List<String> reasons = new ArrayList<>();
        boolean isFinal = !members.links().isEmpty();
        for (MemberLink link : members.links()) {
            String reason = task.refusals.containsKey(link) ? task.refusals.get(link) : link.reasonAgainst(task.run);
            if (reason != null) {
                reasons.add(link.member + " " + reason);
            }
            // A defect that was seen only in an earlier call does not count.
            boolean isDefective = link.defect != null && link.failedAt >= task.run.lastUsable;
            // If a member lacks the required tags or resources, fail early only if another member has refused the task. Without such a
            // refusal, keep waiting, because a suitable member may just be restarting.
            boolean isUnfit = link.defect == null && reason != null && !task.refusals.isEmpty();
            isFinal &= task.run.refusals.containsKey(link) || isDefective || isUnfit;
        }
        if (isFinal) {
            return "was not run: no member can run it: " + String.join("; ", reasons);
        }
        return clock.now() - task.run.lastUsable > PATIENCE_NANOS
                ? "was not run: no member of the cluster has accepted tasks for " + PATIENCE_NANOS / 1_000_000_000 + " s"
                        + (reasons.isEmpty() ? "" : "; " + String.join("; ", reasons))
                        + (lastProblem == null ? "" : "; the last error was " + lastProblem)
                : null;
    }

    // Responses

    /** Handles a response's events, and then dispatches waiting tasks to the freed slots and granted reservations. */
    void onResponse(MemberLink link, List<Event> events, ClusterSideEffects changes) {
        Set<RemoteRun> withRoom = new LinkedHashSet<>();
        LongFunction<SentTask> remove = id -> {
            SentTask task = link.remove(id);
            withRoom.add(task.run);
            return task;
        };
        List<Long> grants = new ArrayList<>(); // processed last, because a later event may revoke a grant
        for (Event event : events) {
            switch (event) {
                case Event.Returned(long id, _, long nanos, _) -> onEnded(link, remove.apply(id), nanos, event, changes);
                case Event.Threw(long id, long nanos, _) -> onEnded(link, remove.apply(id), nanos, event, changes);
                case Event.Unfinished unfinished -> onUnfinished(link, remove.apply(unfinished.task()), unfinished, changes);
                case Event.CancelledInShield(long id) -> link.task(id).wasCancelledInShield = true;
                case Event.Late(long id) -> onLate(link, remove.apply(id), changes);
                case Event.TaskRefused(long id, String reason) -> onRefused(link, remove.apply(id), reason, changes);
                case Event.RunRefused(int id, String reason) -> link.run(id).ifPresent(run -> onRunRefused(link, run, reason, changes));
                case Event.Granted(long reservation) -> grants.add(reservation);
                case Event.Expired() -> {
                    link.onExpired();
                    isReviewDue = true;
                }
                case Event.Warning(String text) -> changes.warn(text);
                case Event.Offer _ -> {} // the link has already recorded the offer
            }
        }
        grants.forEach(id -> onGranted(link.reservation(id), changes));
        if (isReviewDue || (!withRoom.isEmpty() && !members.newcomers().isEmpty())) {
            review(changes);
        } else if (waitingCount > 0) {
            List<Backlog> concerned = new ArrayList<>(link.backlogs);
            withRoom.forEach(run -> concerned.addAll(run.backlogs));
            concerned.sort(EARLIEST_FIRST);
            concerned.forEach(backlog -> dispatch(backlog, link, changes));
        }
    }

    private void onGranted(@Nullable SentReservation reservation, ClusterSideEffects changes) {
        if (reservation == null) {
            return; // the reservation was released in the meantime
        }
        reservation.isGranted = true;
        switch (reservation.claimant) {
            case SentTask task -> unpark(task, changes);
            case Backlog backlog -> {
                Objects.requireNonNull(backlog.search).take(reservation);
                useResources(backlog, reservation, changes);
                dispatch(backlog, changes);
            }
        }
    }

    private void useResources(Backlog backlog, SentReservation granted, ClusterSideEffects changes) {
        SentTask task = nextTask(backlog, changes);
        if (task != null && backlog.accepts(granted.link)) {
            send(task, granted.link, granted, changes);
        } else {
            granted.release(changes);
        }
    }

    private void onRunRefused(MemberLink link, RemoteRun run, String reason, ClusterSideEffects changes) {
        if (run.refusals.put(link, reason) == null) {
            isReviewDue = true;
            changes.resize(run);
            changes.warn(run.label() + ": skipping the member " + link.member + ": it " + reason);
        }
    }

    // Task completion

    void complete(SentTask task, Result result, ClusterSideEffects changes) {
        if (task.link == null) { // a task that is still on a member may be running, and keeps its permit
            permits.release(task, changes);
        }
        isReviewDue |= suspects.onCompleted(task, result);
        if (!task.isCompleted) {
            changes.actions.add(() -> task.complete(result));
            task.isCompleted = true;
            parked.remove(task);
            dequeue(task, changes);
        }
    }

    /** Marks a task as cancelled, and completes it immediately if it is still waiting to be sent to a member. */
    void cancel(SentTask task, ClusterSideEffects changes) {
        task.cancelled = true;
        if (task.backlog != null || parked.contains(task) || rates.cancelWait(task, changes)) {
            complete(task, new Result.NotRun(null), changes);
        }
    }

    /** Called when a member reports that a task has returned or thrown. */
    private void onEnded(MemberLink link, SentTask task, long nanos, Event event, ClusterSideEffects changes) {
        RemoteRun run = task.run;
        if (nanos != Event.Threw.CANCELLATION) {
            recordOutcome(link, task, nanos, event, changes);
        }
        run.capacity.recordSize(task.argument.size() + event.size());
        run.stalled.remove(link);
        changes.resize(run);
        complete(task, new Result.Ended(event, link), changes);
    }

    private void recordOutcome(MemberLink link, SentTask task, long nanos, Event event, ClusterSideEffects changes) {
        RemoteRun run = task.run;
        // A failure on the key's owner may be caused by that member's data, so it does not count against the member.
        boolean isAtOwner = link.member.equals(task.owner);
        long memberCount = run.memberCount() + members.newcomers().size();
        if (!task.cancelled && !run.cancelled && !isAtOwner) {
            isReviewDue |= run.outliers.onEnded(link, task, event, memberCount, changes);
        }
        // Ignore the fast failures of a broken member. They would make all tasks look short, and that member would be sent hundreds of
        // tasks in advance.
        if (event instanceof Event.Returned || isAtOwner || run.outliers.failsEverywhere(memberCount)) {
            run.capacity.recordDuration(nanos);
        }
    }

    /** Called when a member hands a task back unfinished. */
    private void onUnfinished(MemberLink link, SentTask task, Event.Unfinished event, ClusterSideEffects changes) {
        if (event.begun()) {
            task.unfinished++;
            task.markStarted();
        }
        task.run.stalled.add(link);
        task.run.hasStalled = true;
        place(task, changes);
    }

    private void onLate(MemberLink link, SentTask task, ClusterSideEffects changes) {
        link.startDeadlines.onMissed(task);
        Objects.requireNonNull(task.pacing).tokens.release();
        place(task, changes);
    }

    /** Called when a task cannot run on a member. {@code reason} is worded to follow the member's name. */
    void onRefused(MemberLink link, SentTask task, String reason, ClusterSideEffects changes) {
        task.refusals.put(link, reason);
        if (task.run.doubt(link, task)) {
            changes.warn(task.name() + ": the member " + link.member + " " + reason + "; similar tasks will run on other members if possible");
        }
        place(task, changes);
    }

    /** Reassigns the tasks of a lost member, and returns the tasks that may have started on that member. */
    List<SentTask> onLost(MemberLink link, ClusterSideEffects changes) {
        List<SentTask> tasks = link.removeAll();
        List<SentTask> begun = tasks.stream().filter(task -> link.connection.mayHaveBegun(task.id)).toList();
        begun.forEach(SentTask::markStarted);
        SentTask poison = suspects.onLost(link, begun);
        for (SentTask task : tasks) {
            if (task.cancelled || task != poison) {
                place(task, changes);
            } else {
                String members = String.join(", ", task.losses.members());
                complete(task, new Result.NotRun("was abandoned because the members that ran it were lost: " + members), changes);
            }
        }
        return begun;
    }
}
