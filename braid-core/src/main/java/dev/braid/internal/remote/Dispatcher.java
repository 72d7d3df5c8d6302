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
 * Sends tasks to the members that the {@link LoadBalancer} chooses, keeps those that must wait in {@link Backlog}s, and handles what
 * members report about them. Used under the lock of the {@link Cluster}.
 *
 * <p>A response wakes only the backlogs that it concerns, and offers them only its own member. Everything rarer, such as a change of
 * membership or the passing of time, causes a {@link #review} of all backlogs.
 */
final class Dispatcher {

    /** How long tasks wait for a member if there is none. */
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private static final Comparator<Backlog> EARLIEST_FIRST = Comparator.comparingLong(backlog -> backlog.tasks.getFirst().index);

    private final Membership members;
    private final AwakeClock clock;
    private final LoadBalancer balancer;
    private final SharedPermits permits;
    private final RateGate rates;
    private final Suspects suspects;
    private final Map<Backlog.Constraints, Backlog> backlogs = new LinkedHashMap<>(); // none is empty
    private int waitingCount; // the tasks in all backlogs

    /** The tasks that cannot use a member: they wait for a permit, or their deadline is about to cancel them. */
    private final Set<SentTask> parked = new LinkedHashSet<>();

    /** Whether the response that is being handled affects more than its own tasks' runs. */
    private boolean isReviewDue;

    /** What the engine threw since the last response, for messages. */
    @Nullable String lastProblem;

    Dispatcher(Membership members, AwakeClock clock, Host host) {
        this.members = members;
        this.clock = clock;
        this.balancer = new LoadBalancer(host);
        this.permits = new SharedPermits(members, clock);
        this.rates = new RateGate(permits, clock);
        this.suspects = new Suspects(members, clock);
    }

    // Placing

    /** Gives the task to a member, or has it wait for one. */
    void place(SentTask task, Changes changes) {
        if (task.cancelled || task.run.cancelled) {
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

    /** Places a task that has waited for tokens, ahead of the others in its backlog. */
    void onTokensRenewed(SentTask task, Changes changes) {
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

    /** Places the tasks again whose tokens would grow old while a member is not responding. */
    void onSilent(MemberLink link, Changes changes) {
        link.withdrawRateLimited().forEach(task -> place(task, changes));
    }

    void onClosed(RemoteRun run) {
        rates.onClosed(run);
    }

    /** Reconsiders all waiting tasks. */
    void review(Changes changes) {
        isReviewDue = false;
        permits.follow(changes);
        for (Backlog backlog : List.copyOf(backlogs.values())) {
            if (backlog.search != null && nextTask(backlog, changes) != null) {
                backlog.search.prune(changes);
            }
            dispatch(backlog, changes);
        }
        List.copyOf(parked).forEach(task -> unpark(task, changes));
    }

    void tick(Changes changes) {
        rates.expireHolds(changes);
        for (Backlog backlog : backlogs.values()) {
            if (backlog.search != null) {
                backlog.search.rotate(changes);
            }
        }
        review(changes);
    }

    /**
     * Returns false if {@link #dispatch} would do nothing but choose a member, as it does for most tasks. Creating and discarding a backlog
     * for each of them would prolong the critical section.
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

    /** Returns whether a response is about to tell if the owner of a key can run tasks. */
    boolean isUndecided(MemberLink owner, RemoteRun run) {
        return members.newcomers().contains(owner) || !owner.connection.isSettled(run.probes.getOrDefault(owner, 0L));
    }

    /** Returns the set in which responses look for the backlog. */
    private static Set<Backlog> indexOf(Backlog backlog) {
        MemberLink target = backlog.constraints.target();
        return target == null ? backlog.constraints.run().backlogs : target.backlogs;
    }

    private void dispatch(Backlog backlog, Changes changes) {
        dispatch(backlog, backlog.constraints.target(), changes);
    }

    /** Sends as many tasks as possible, to {@code only} unless that is null. For tasks that need resources, it reserves those instead. */
    private void dispatch(Backlog backlog, @Nullable MemberLink only, Changes changes) {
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

    /** A retry that has waited for something else, such as a permit, may find room both at tried and at untried members. */
    private @Nullable MemberLink choose(SentTask task, Backlog backlog) {
        Set<String> tried = task.retry.tried();
        MemberLink untried =
                tried.isEmpty() ? null : balancer.choose(task.run, link -> !tried.contains(link.member) && backlog.accepts(link));
        return untried != null ? untried : balancer.choose(task.run, backlog::accepts);
    }

    /** Returns the first task that lacks nothing but room at a member, after moving or failing those ahead of it; null if there is none. */
    private @Nullable SentTask nextTask(Backlog backlog, Changes changes) {
        MemberLink target = backlog.constraints.target();
        while (!backlog.tasks.isEmpty()) {
            SentTask task = backlog.tasks.getFirst();
            if (task.run.cancelled || task.remainingNanos() == 0 || !updateConstraints(task).equals(backlog.constraints)) {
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
                return null; // a broken member may be the first to respond
            } else if (permits.acquire(task, changes)) {
                return task;
            } else {
                dequeue(task, changes);
                parked.add(task);
            }
        }
        return null;
    }

    /** Each member that is about to respond for the first time should get as many tasks as {@code link} has. */
    private boolean isKeptForNewcomers(Backlog backlog, MemberLink link) {
        return backlog.fit != Fit.OWNER && waitingCount <= members.newcomers().size() * link.taskCount();
    }

    private void send(SentTask task, MemberLink link, @Nullable SentReservation resources, Changes changes) {
        if (!rates.admit(task, link, resources, changes)) {
            dequeue(task, changes);
            return;
        }
        link.begin(task, resources);
        changes.touch(link);
        dequeue(task, changes);
        task.run.lastLink = link;
        task.run.outliers.onSent(link, task);
        if (task.retry.isRetry() && task.run.retrySlots.onSent(task)) {
            changes.resize(task.run);
        }
    }

    private void unpark(SentTask task, Changes changes) {
        if (parked.remove(task)) {
            place(task, changes);
        }
    }

    private void dequeue(SentTask task, Changes changes) {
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

    private boolean failIfHopeless(SentTask task, Changes changes) {
        String reason = reasonAgainst(task);
        if (reason != null) {
            task.refusals.keySet().forEach(link -> task.run.trust(link, task)); // this task is the odd one
            complete(task, new Result.NotRun(reason), changes);
        }
        return reason != null;
    }

    /** Returns why no member will run the task, if none can now; null if one may. */
    private @Nullable String reasonAgainst(SentTask task) {
        List<String> reasons = new ArrayList<>();
        boolean isFinal = !members.links().isEmpty();
        for (MemberLink link : members.links()) {
            String reason = task.refusals.containsKey(link) ? task.refusals.get(link) : link.reasonAgainst(task.run);
            if (reason != null) {
                reasons.add(link.member + " " + reason);
            }
            boolean isDefective = link.defect != null && link.failedAt >= task.run.lastUsable; // not only in an earlier call
            // A member with other tags or resources is no reason to hurry if no other has tried: the right one may be restarting.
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

    /** Handles the events of a response, and then uses the slots and grants that it has brought. */
    void onResponse(MemberLink link, List<Event> events, Changes changes) {
        Set<RemoteRun> withRoom = new LinkedHashSet<>();
        LongFunction<SentTask> remove = id -> {
            SentTask task = link.remove(id);
            withRoom.add(task.run);
            return task;
        };
        List<Long> grants = new ArrayList<>(); // used last, because a later event may revoke them
        for (Event event : events) {
            switch (event) {
                case Event.Returned(long id, _, long nanos, _) -> onEnded(link, remove.apply(id), nanos, event, changes);
                case Event.Threw(long id, long nanos, _) -> onEnded(link, remove.apply(id), nanos, event, changes);
                case Event.Unfinished unfinished -> onUnfinished(link, remove.apply(unfinished.task()), unfinished, changes);
                case Event.Late(long id) -> onLate(link, remove.apply(id), changes);
                case Event.TaskRefused(long id, String reason) -> onRefused(link, remove.apply(id), reason, changes);
                case Event.RunRefused(int id, String reason) -> link.run(id).ifPresent(run -> onRunRefused(link, run, reason, changes));
                case Event.Granted(long reservation) -> grants.add(reservation);
                case Event.Expired() -> {
                    link.onExpired();
                    isReviewDue = true;
                }
                case Event.Warning(String text) -> changes.warn(text);
                case Event.Offer _ -> {} // the link has recorded it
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

    private void onGranted(@Nullable SentReservation reservation, Changes changes) {
        if (reservation == null) {
            return; // it was released meanwhile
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

    private void useResources(Backlog backlog, SentReservation granted, Changes changes) {
        SentTask task = nextTask(backlog, changes);
        if (task != null && backlog.accepts(granted.link)) {
            send(task, granted.link, granted, changes);
        } else {
            granted.release(changes);
        }
    }

    private void onRunRefused(MemberLink link, RemoteRun run, String reason, Changes changes) {
        if (run.refusals.put(link, reason) == null) {
            isReviewDue = true;
            changes.resize(run);
            changes.warn(run.label() + ": skipping the member " + link.member + ": it " + reason);
        }
    }

    // Ends

    void complete(SentTask task, Result result, Changes changes) {
        if (task.link == null) { // otherwise it may still run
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

    /** Marks a task as cancelled, and ends it if no member has it. */
    void cancel(SentTask task, Changes changes) {
        task.cancelled = true;
        if (task.backlog != null || parked.contains(task) || rates.cancelWait(task, changes)) {
            complete(task, new Result.NotRun(null), changes);
        }
    }

    /** A member has ended a task with a result or an exception. */
    private void onEnded(MemberLink link, SentTask task, long nanos, Event event, Changes changes) {
        RemoteRun run = task.run;
        if (nanos != Event.Threw.CANCELLATION) {
            recordOutcome(link, task, nanos, event, changes);
        }
        run.capacity.recordSize(task.argument.size() + event.size());
        run.stalled.remove(link);
        changes.resize(run);
        complete(task, new Result.Ended(event, link), changes);
    }

    private void recordOutcome(MemberLink link, SentTask task, long nanos, Event event, Changes changes) {
        RemoteRun run = task.run;
        boolean isAtOwner = link.member.equals(task.owner); // then a failure may be due to the member's data
        long memberCount = run.memberCount() + members.newcomers().size();
        if (!task.cancelled && !run.cancelled && !isAtOwner) {
            isReviewDue |= run.outliers.onEnded(link, task, event, memberCount, changes);
        }
        // The quick failures of a broken member would make all tasks look short, and it would get hundreds in advance.
        if (event instanceof Event.Returned || isAtOwner || run.outliers.failsEverywhere(memberCount)) {
            run.capacity.recordDuration(nanos);
        }
    }

    /** A member has returned a task. */
    private void onUnfinished(MemberLink link, SentTask task, Event.Unfinished event, Changes changes) {
        if (event.begun()) {
            task.unfinished++;
            task.spendTokens();
        }
        task.run.stalled.add(link);
        task.run.hasStalled = true;
        place(task, changes);
    }

    private void onLate(MemberLink link, SentTask task, Changes changes) {
        link.startDeadlines.onMissed(task);
        Objects.requireNonNull(task.pacing).tokens.release();
        place(task, changes);
    }

    /** A task cannot run at a member, for a reason that continues a sentence about that member. */
    void onRefused(MemberLink link, SentTask task, String reason, Changes changes) {
        task.refusals.put(link, reason);
        if (task.run.doubt(link, task)) {
            changes.warn(task.name() + ": the member " + link.member + " " + reason + "; similar tasks will run on other members if possible");
        }
        place(task, changes);
    }

    /** The tasks of a member that is lost run elsewhere. Returns those that may have begun. */
    List<SentTask> onLost(MemberLink link, Changes changes) {
        List<SentTask> tasks = link.removeAll();
        List<SentTask> begun = tasks.stream().filter(task -> link.connection.mayHaveBegun(task.id)).toList();
        begun.forEach(SentTask::spendTokens);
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
