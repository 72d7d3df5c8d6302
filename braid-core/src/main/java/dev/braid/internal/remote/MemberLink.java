package dev.braid.internal.remote;

import dev.braid.internal.remote.Connection.Outgoing;
import dev.braid.internal.wire.Command;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.Message;
import dev.braid.internal.wire.Need;
import dev.braid.internal.wire.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The caller's side of one member: what it offers, and the tasks and reservations there. A member that was lost and answers again has a new
 * link. Guarded by the {@link Cluster}.
 */
final class MemberLink {

    /** New tasks become urgent when there is one for each {@value} that wait for a slot at the member. */
    private static final int URGENT_PART = 4;

    final String member;
    final Connection connection;

    /** When the link was made, on the {@link AwakeClock}. */
    final long since;

    private Event.@Nullable Offer offer; // null until the member has answered

    /** Whether the member is not expected to answer soon, because a request failed, or the link before this one was silent. */
    boolean hasFailed;

    /** Whether a thread is sending the requests that are due. */
    boolean isSending;

    /** When a request last failed, on the {@link AwakeClock}. */
    long failedAt;

    /** Why the member can run no task at all, by its last response; continues a sentence that begins with the member. */
    @Nullable String defect;

    private final Map<Long, SentTask> tasks = new HashMap<>();
    private final Map<RemoteRun, Integer> runs = new HashMap<>(); // those that the member knows, with how many of their tasks it has
    private long nextTask;

    private final Map<Long, SentReservation> reservations = new HashMap<>(); // those that belong to no task at the member
    private final Map<RemoteRun, SentReservation> resources = new LinkedHashMap<>(); // of these, the one for the next task of each run
    private long nextReservation = 1;
    private boolean hasReleased; // since all commands were last confirmed

    MemberLink(String member, Connection connection, long since) {
        this.member = member;
        this.connection = connection;
        this.since = since;
    }

    // The member

    boolean isUsable() {
        return offer != null && slots() > 0;
    }

    /** Returns whether the member has not answered yet. */
    boolean isUnknown() {
        return offer == null;
    }

    int slots() {
        return connection.slots();
    }

    /** Returns whether the member takes tasks, and has what those of {@code run} need. */
    boolean serves(RemoteRun run) {
        return isUsable() && reasonAgainst(run) == null;
    }

    /** Returns why the member can run no task of {@code run}, as the rest of a sentence that begins with it; null if no reason is known. */
    @Nullable String reasonAgainst(RemoteRun run) {
        String refusal = defect == null ? run.refusals.get(this) : defect;
        return refusal == null && offer != null ? run.options.missingIn(offer) : refusal;
    }

    void setOffer(Event.Offer offered) {
        offer = offered;
    }

    /** Takes a response, and returns its new events; null if the member has lost the session. */
    @Nullable List<Event> receive(Outgoing request, Response response) {
        hasFailed = false;
        defect = null;
        List<Event> events = connection.receive(request, response);
        hasReleased &= !connection.isConfirmed();
        return events;
    }

    /** Returns whether the caller waits for events. */
    boolean isAwaited() {
        return !tasks.isEmpty() || !reservations.isEmpty();
    }

    /** Returns whether lost requests must be repeated even without a run, because others may wait for what this caller holds. */
    boolean hasDebts() {
        return isAwaited() || hasReleased;
    }

    // Tasks

    int taskCount() {
        return tasks.size();
    }

    /** Returns how busy the member would be with one more task: 1 if each slot had one. */
    double loadWithOneMore() {
        return (tasks.size() + 1.0) / slots();
    }

    /** Returns whether a task is here that other members were lost with. */
    boolean hasSuspect() {
        return tasks.values().stream().anyMatch(SentTask::isSuspect);
    }

    /** Returns whether a further task of {@code run} would wait, because slow ones have all slots. Members also return tasks with slots free. */
    boolean isStalled(RemoteRun run) {
        return run.stalled.contains(this) && isFull(run);
    }

    /** Returns whether {@code run} has a task here for each slot. */
    boolean isFull(RemoteRun run) {
        return runs.getOrDefault(run, 0) >= slots();
    }

    /** Sends a task, with the resources of {@link #hasResources} if it needs some. */
    void begin(SentTask task) {
        int siblings = runs.getOrDefault(task.run, 0);
        if (runs.put(task.run, siblings + 1) == null) {
            connection.send(new Command.Open(task.run.id, task.run.settings, task.run.function, task.remainingNanos()));
        }
        task.link = this;
        task.member = member;
        task.id = nextTask++;
        tasks.put(task.id, task);
        SentReservation held = resources.remove(task.run);
        if (held != null) {
            reservations.remove(held.id);
        }
        var begin = new Command.Begin(
                task.id, task.run.id, task.index, task.nextAttempt(), held == null ? 0 : held.id, task.argument, task.observed);
        if (connection.unsent() >= (siblings - slots()) / URGENT_PART) {
            connection.send(begin);
        } else {
            connection.enqueue(begin);
        }
    }

    /** Cancels a task. Returns it if it had not been sent, and so is no longer here. */
    List<SentTask> cancel(SentTask task) {
        List<SentTask> unsent = withdraw(command -> command instanceof Command.Begin begin && begin.task() == task.id);
        if (unsent.isEmpty()) {
            connection.sendFirst(new Command.Cancel(task.id));
        }
        return unsent;
    }

    /** Ends a run. Returns its tasks that had not been sent, and so are no longer here. */
    List<SentTask> end(RemoteRun run) {
        SentReservation next = resources.remove(run);
        if (next != null) {
            release(next);
        }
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

    /** The member has a task no more. */
    SentTask remove(long id) {
        SentTask task = tasks.remove(id);
        if (task == null) {
            throw new IllegalStateException(member + " has reported a task that it was not given");
        }
        task.link = null;
        runs.computeIfPresent(task.run, (_, count) -> count - 1);
        return task;
    }

    /** The member is lost. Returns its tasks. */
    List<SentTask> removeAll() {
        List<SentTask> lost = new ArrayList<>(tasks.values());
        lost.forEach(task -> task.link = null);
        tasks.clear();
        reservations.clear();
        return lost;
    }

    // Reservations

    /**
     * Returns whether the member has granted the resources for a further task of {@code run}; asks for them if it has a slot for one. A run
     * has one reservation at a time here, so runs take turns.
     */
    boolean hasResources(RemoteRun run) {
        SentReservation next = resources.get(run);
        if (next == null && offer != null && !isFull(run)) {
            resources.put(run, reserve(new Command.Reserve(nextReservation++, run.options.needsIn(offer), false)));
        }
        return next != null && next.isGranted;
    }

    /** Releases the resources that were granted when no task waited for them any more. */
    void releaseUnusedResources() {
        for (var each = resources.values().iterator(); each.hasNext(); ) {
            SentReservation next = each.next();
            if (next.isGranted) {
                release(next);
                each.remove();
            }
        }
    }

    /** Asks for the permit of a shared limit; a task that is at a member has it already. */
    SentReservation reservePermit(Need permit, SentTask task) {
        return reserve(new Command.Reserve(nextReservation++, List.of(permit), task.link != null));
    }

    private SentReservation reserve(Command.Reserve command) {
        var reservation = new SentReservation(this, command.reservation());
        reservations.put(reservation.id, reservation);
        connection.sendFirst(command);
        return reservation;
    }

    /** Returns whether the member still has the reservation. */
    boolean has(SentReservation reservation) {
        return reservation.link == this && reservations.containsKey(reservation.id);
    }

    void onGranted(long id) {
        SentReservation reservation = reservations.get(id);
        if (reservation != null) { // or it was released meanwhile
            reservation.isGranted = true;
        }
    }

    void release(SentReservation reservation) {
        if (reservations.remove(reservation.id) != null) {
            sendRelease(reservation.id);
        }
    }

    private void sendRelease(long reservation) {
        connection.sendFirst(new Command.Release(reservation));
        hasReleased = true;
    }

    /** The lease has ended. The member may have reservations that arrived after that, so all are released. */
    void onExpired() {
        resources.clear();
        List.copyOf(reservations.values()).forEach(this::release);
    }
}
