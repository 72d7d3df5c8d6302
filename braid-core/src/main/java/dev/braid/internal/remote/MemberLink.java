package dev.braid.internal.remote;

import dev.braid.internal.remote.Connection.Outgoing;
import dev.braid.internal.wire.Command;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.Message;
import dev.braid.internal.wire.Need;
import dev.braid.internal.wire.Outbox;
import dev.braid.internal.wire.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The caller's view of one member: its tags and resources, and the tasks and reservations sent to it. A member that responds again after
 * being lost gets a new link. Guarded by the {@link Cluster}.
 */
final class MemberLink {

    /**
     * New tasks are batched until there is one unsent task for every {@value} tasks queued on the member. The batch is then sent
     * immediately.
     */
    private static final int QUEUED_PER_UNSENT = 4;

    final String member;
    final Connection connection;
    final StartDeadlines startDeadlines;

    /** When the link was created, on the {@link AwakeClock}. */
    final long since;

    /** The backlogs of waiting tasks whose keys this member owns. */
    final Set<Backlog> backlogs = new LinkedHashSet<>();

    private final Consumer<MemberLink> onLoadChanged;

    private Event.@Nullable Offer offer; // null until the member has responded

    /** Whether the member is unlikely to respond soon, because a request failed or the previous link to the member timed out. */
    boolean hasFailed;

    /** See {@link Membership#generation}. */
    long generation;

    /** When the member last started accepting tasks or resumed responding, on the host's clock. */
    long availableSince;

    /** Whether a thread is sending the requests that are due. */
    boolean isSending;

    /** When a request last failed, on the {@link AwakeClock}. */
    long failedAt;

    /**
     * Why the member cannot run any tasks, according to its last response; null if the member can run tasks. Worded to follow the member's
     * name.
     */
    @Nullable String defect;

    private final Map<Long, SentTask> tasks = new HashMap<>();
    private final Map<RemoteRun, Integer> runs = new HashMap<>(); // the runs that are open on the member, and their task counts
    private long nextTask;

    private final Map<Long, SentReservation> reservations = new HashMap<>(); // reservations not yet passed to a task on the member
    private final Set<SentReservation> queuedForResources = new HashSet<>(); // counted as load, as each will become a task
    private long nextReservation = 1;
    private boolean hasReleased; // whether a Release command was added since the member last acknowledged all commands

    MemberLink(String member, Connection connection, long since, Consumer<MemberLink> onLoadChanged) {
        this.onLoadChanged = onLoadChanged;
        this.member = member;
        this.connection = connection;
        this.startDeadlines = new StartDeadlines(connection);
        this.since = since;
    }

    // Member state

    boolean isUsable() {
        return offer != null && slots() > 0;
    }

    /** Returns whether the member has not responded yet. */
    boolean isUnknown() {
        return offer == null;
    }

    int slots() {
        return connection.slots();
    }

    /** Returns whether the member is accepting tasks and meets the requirements of {@code run}. */
    boolean serves(RemoteRun run) {
        return isUsable() && reasonAgainst(run) == null;
    }

    /** Returns why the member cannot run the tasks of {@code run}, worded to follow the member's name; null if no reason is known. */
    @Nullable String reasonAgainst(RemoteRun run) {
        String reason = reasonAgainst(run.options.requirements());
        return reason == null ? run.refusals.get(this) : reason;
    }

    @Nullable String reasonAgainst(Requirements requirements) {
        return defect == null && offer != null ? requirements.missingIn(offer) : defect;
    }

    /**
     * Returns how many of the member's slots a run can use. This is at most the number of tasks that the member's resources allow, plus one
     * for the task that is waiting for the next grant.
     */
    int slotsFor(Requirements requirements) {
        long usable = slots();
        for (Need need : requirements.needsIn(Objects.requireNonNull(offer))) {
            usable = Math.min(usable - 1, need.total() / need.amount()) + 1;
        }
        return (int) usable;
    }

    /** Processes a response and returns its new events, or null if the member has lost the session. */
    @Nullable List<Event> receive(Outgoing request, Response response) {
        hasFailed = false;
        defect = null;
        int otherTasks = connection.otherTasks();
        boolean hadPendingWork = hasPendingWork();
        List<Event> events = connection.receive(request, response);
        if (events != null && !events.isEmpty() && events.getFirst() instanceof Event.Offer offered) {
            offer = offered;
        }
        hasReleased &= !connection.isConfirmed();
        if (otherTasks != connection.otherTasks() || hadPendingWork != hasPendingWork()) {
            onLoadChanged.accept(this);
        }
        return events;
    }

    /** Returns whether the caller is waiting for events from this member. */
    boolean isAwaited() {
        return !tasks.isEmpty() || !reservations.isEmpty();
    }

    /**
     * Returns whether the member may still hold tasks or reservations for this caller. If so, lost requests must be resent even when no run
     * is active, because other callers may be waiting for the same resources.
     */
    boolean hasPendingWork() {
        return isAwaited() || hasReleased;
    }

    // Tasks

    /** Returns the run with the given ID, if it is still open on the member. */
    Optional<RemoteRun> run(int id) {
        return runs.keySet().stream().filter(run -> run.id == id).findAny();
    }

    int taskCount() {
        return tasks.size();
    }

    int taskCount(RemoteRun run) {
        return runs.getOrDefault(run, 0);
    }

    List<SentTask> suspects() {
        return tasks.values().stream().filter(SentTask::isSuspect).toList();
    }

    /** Returns what this caller's load on the member would be with one more task, in tasks per slot. */
    double ownLoad() {
        return (tasks.size() + queuedForResources.size() + 1.0) / slots();
    }

    /** Like {@link #ownLoad}, but includes the tasks of other callers. */
    double totalLoad() {
        return (tasks.size() + queuedForResources.size() + 1.0 + connection.otherTasks()) / slots();
    }

    /** Returns whether the task would get a slot here at once, or soon enough to be sent in advance. */
    boolean hasRoomFor(SentTask task) {
        RemoteRun run = task.run;
        if (task.pacing != null && connection.isMissingResponse()) {
            return false; // Rate-limited tasks that are sent to an unresponsive member would all start together on recovery.
        }
        // A member hands back tasks that are queued behind slow ones. If a task with an affinity key were sent in advance, it would bounce
        // between the caller and the key's owner.
        boolean wouldComeBack = run.stalled.contains(this) || (task.owner != null && run.hasStalled);
        return !isFull(run) || (!wouldComeBack && taskCount(run) < run.capacity.tasksFor(slots()));
    }

    /** Returns whether {@code run} has at least one task per slot on this member. */
    boolean isFull(RemoteRun run) {
        return taskCount(run) >= slots();
    }

    /** Sends a task. {@code held} is the granted reservation for the task's resources, or null if the task needs no resources. */
    void begin(SentTask task, @Nullable SentReservation held) {
        int siblings = runs.getOrDefault(task.run, 0);
        if (runs.put(task.run, siblings + 1) == null) {
            task.run.links.add(this);
            RemoteRun run = task.run;
            connection.send(new Command.Open(run.id, run.settings, run.function, task.remainingNanos(), run.hasDiscardHandler));
        }
        task.link = this;
        task.run.tasksAtMembers++;
        task.member = member;
        task.id = nextTask++;
        tasks.put(task.id, task);
        if (held != null) {
            reservations.remove(held.id);
            queuedForResources.remove(held);
        }
        if (isFull(task.run)) {
            task.run.full.add(this);
        }
        onLoadChanged.accept(this);
        var begin = new Command.Begin(
                task.id, task.run.id, task.index, task.nextAttempt(), held == null ? 0 : held.id, task.argument, task.observed,
                startDeadlines.assign(task));
        if (connection.unsent() >= (siblings - slots()) / QUEUED_PER_UNSENT) {
            connection.send(begin);
        } else {
            connection.enqueue(begin);
        }
    }

    /** Cancels a task. An unsent task is removed from this link and returned. If the task has already been sent, returns an empty list. */
    List<SentTask> cancel(SentTask task) {
        List<SentTask> unsent = withdraw(command -> command instanceof Command.Begin begin && begin.task() == task.id);
        if (unsent.isEmpty()) {
            connection.sendFirst(new Command.Cancel(task.id));
        }
        return unsent;
    }

    /** Asks the member for a run's unstarted tasks. Removes and returns the run's tasks that have not been sent yet. */
    List<SentTask> recall(RemoteRun run) {
        connection.sendFirst(new Command.Recall(run.id));
        return withdraw(command -> command instanceof Command.Begin begin && begin.run() == run.id);
    }

    /** Closes a run on the member. Removes and returns the run's tasks that have not been sent yet. */
    List<SentTask> end(RemoteRun run) {
        if (runs.remove(run) == null) {
            return List.of();
        }
        connection.sendFirst(new Command.End(run.id));
        return withdraw(command -> switch (command) {
            case Command.Open open -> open.run() == run.id;
            case Command.Begin begin -> begin.run() == run.id;
            default -> false;
        });
    }

    /** Removes and returns the unsent rate-limited tasks. Large tasks are kept, because their transfer might otherwise restart forever. */
    List<SentTask> withdrawRateLimited() {
        return withdraw(command -> command instanceof Command.Begin begin
                && !Outbox.isLarge(begin)
                && Objects.requireNonNull(tasks.get(begin.task())).pacing != null);
    }

    private List<SentTask> withdraw(Predicate<Message> isUnwanted) {
        List<SentTask> unsent = new ArrayList<>();
        for (Message command : connection.withdraw(isUnwanted)) {
            if (command instanceof Command.Begin begin) {
                unsent.add(remove(begin.task()));
                if (begin.reservation() != 0) {
                    sendRelease(begin.reservation());
                }
            }
        }
        return unsent;
    }

    SentTask task(long id) {
        return requireKnown(tasks.get(id));
    }

    private SentTask requireKnown(@Nullable SentTask task) {
        if (task == null) {
            throw new IllegalStateException(member + " reported a task that was never sent to it");
        }
        return task;
    }

    /** Removes and returns a task that is no longer assigned to the member. */
    SentTask remove(long id) {
        SentTask task = requireKnown(tasks.remove(id));
        detach(task);
        runs.computeIfPresent(task.run, (_, count) -> count - 1);
        if (!isFull(task.run)) {
            task.run.full.remove(this);
        }
        onLoadChanged.accept(this);
        return task;
    }

    /** Removes and returns all tasks. Called when the member is lost. */
    List<SentTask> removeAll() {
        List<SentTask> lost = new ArrayList<>(tasks.values());
        lost.forEach(MemberLink::detach);
        tasks.clear();
        reservations.clear();
        return lost;
    }

    private static void detach(SentTask task) {
        task.link = null;
        task.run.tasksAtMembers--;
    }

    // Reservations

    /** Requests the resources for one task by joining the member's reservation queue. */
    SentReservation reserveResources(Backlog backlog) {
        var reservation = new SentReservation(this, nextReservation++, backlog);
        queuedForResources.add(reservation);
        return reserve(reservation, new Command.Reserve(reservation.id, needsOf(backlog), false));
    }

    /** Requests the resources for one task, without blocking later reservations. */
    SentReservation reserveStandby(Backlog backlog) {
        var reservation = new SentReservation(this, nextReservation++, backlog);
        return reserve(reservation, new Command.Standby(reservation.id, needsOf(backlog)));
    }

    private List<Need> needsOf(Backlog backlog) {
        return backlog.constraints.run().options.requirements().needsIn(Objects.requireNonNull(offer));
    }

    /**
     * Requests a permit from a shared limit. If the task is already on a member, the permit is reported as in use and granted immediately.
     */
    SentReservation reservePermit(Need permit, SentTask task) {
        var reservation = new SentReservation(this, nextReservation++, task);
        return reserve(reservation, new Command.Reserve(reservation.id, List.of(permit), task.link != null));
    }

    private SentReservation reserve(SentReservation reservation, Command command) {
        reservations.put(reservation.id, reservation);
        connection.sendFirst(command);
        onLoadChanged.accept(this);
        return reservation;
    }

    /** Returns a reservation; null if it was released, has expired, or was passed to a task. */
    @Nullable SentReservation reservation(long id) {
        return reservations.get(id);
    }

    void release(SentReservation reservation) {
        if (reservations.remove(reservation.id) != null) {
            queuedForResources.remove(reservation);
            sendRelease(reservation.id);
        }
    }

    private void sendRelease(long reservation) {
        connection.sendFirst(new Command.Release(reservation));
        hasReleased = true;
        onLoadChanged.accept(this);
    }

    /**
     * Called when the lease has expired. Explicitly releases all reservations, because some may have reached the member after the lease
     * expired.
     */
    void onExpired() {
        List.copyOf(reservations.values()).forEach(this::release);
    }
}
