package dev.braid.internal.member;

import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.Timer;
import dev.braid.internal.member.ResourcePool.Reservation;
import dev.braid.internal.wire.Command;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.Inbox;
import dev.braid.internal.wire.Need;
import dev.braid.internal.wire.Request;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A member's session with one caller. The session executes the caller's commands and tracks the caller's tasks and reservations.
 *
 * <p><b>The lease.</b> While a caller has tasks on this member, the caller sends a new request after each response. The lease expires
 * {@link #LEASE_NANOS} after the last response that the caller is known to have received. The caller's tasks are then cancelled, and no new
 * ones start. The caller waits longer than the lease period before it considers this member lost, so by then the tasks have been cancelled.
 * Measuring from the arrival of a request would not be safe: the request may have been queued while the member was paused, or the network
 * may be dropping only the responses.
 *
 * <p>The session outlives its lease. A caller that was only paused receives the results that were ready, and resends the other tasks.
 */
final class CallerSession {

    private static final long LEASE_NANOS = 10_000_000_000L;

    private final MemberNode member;
    private final Host host;
    private final long caller;
    private final long number;
    private final long token;
    private final Responder responder;

    /** Held while commands are executed, so that they execute in order. */
    private final ReentrantLock order = new ReentrantLock();

    // These fields are guarded by the `order` lock.
    private final Inbox<Command> commands = new Inbox<>(Command.class);
    private final Map<Integer, MemberRun> runs = new HashMap<>();
    private final List<Runnable> responses = new ArrayList<>(); // sent after the lock is released
    private final Set<String> conflicts = new HashSet<>(); // names of the shared limits that have already triggered a warning

    // These fields are guarded by this object's lock. While holding that lock, the session calls no object other than the responder.
    private final Map<Long, MemberTask> tasks = new HashMap<>(); // unfinished tasks
    private final Map<Long, Reservation> reservations = new HashMap<>(); // reservations not yet assigned to a task
    private @Nullable Timer lease; // null if there are no tasks or reservations, or if all of them have been cancelled

    /** The lease's expiration time; written under this object's lock. */
    private volatile long leaseEnd;

    /** Whether a run has closed since the last request; written by the last thread of that run. */
    private volatile boolean hasClosedRun;

    /** Whether commands were lost because memory ran out; written by the thread that was executing them. */
    private volatile boolean isBroken;

    CallerSession(MemberNode member, Request first) {
        this.member = member;
        this.host = member.host();
        this.caller = first.caller();
        this.number = first.session();
        this.token = host.random().nextLong(1, Long.MAX_VALUE);
        this.responder = new Responder(member, token);
        this.leaseEnd = host.nanoTime() + LEASE_NANOS;
    }

    long caller() {
        return caller;
    }

    long number() {
        return number;
    }

    MemberNode member() {
        return member;
    }

    boolean owns(Request request) {
        return request.session() == number && (request.token() == 0 || request.token() == token);
    }

    // Commands

    CompletableFuture<byte[]> answer(Request request) {
        if (request.token() != 0) {
            renewLease(request.contact());
        }
        long next = inOrder(() -> execute(request));
        var response = new CompletableFuture<byte[]>();
        responder.hold(request, next, response).run();
        return response;
    }

    /**
     * Runs {@code action} with the {@link #order} lock held. Any responses that the action triggers are sent after the lock is released,
     * because the engine may call back synchronously.
     */
    private <V> V inOrder(Supplier<V> action) {
        V result;
        List<Runnable> due;
        order.lock();
        try {
            result = action.get();
            due = List.copyOf(responses);
            responses.clear();
        } finally {
            order.unlock();
        }
        due.forEach(Runnable::run);
        return result;
    }

    private void send(Runnable response) {
        if (order.isHeldByCurrentThread()) {
            responses.add(response);
        } else {
            response.run();
        }
    }

    /** Executes the commands that are next in sequence, and returns the next expected sequence number. */
    private long execute(Request request) {
        try {
            commands.receive(request.commands()).forEach(this::execute);
            runs.values().forEach(MemberRun::returnStalled);
            if (hasClosedRun) {
                hasClosedRun = false;
                returnUnreported();
            }
            return commands.expected();
        } catch (Throwable t) {
            isBroken = true;
            throw t;
        }
    }

    private void execute(Command command) {
        switch (command) {
            case Command.Open open -> runs.put(open.run(), new MemberRun(this, open));
            case Command.Begin begin -> begin(begin);
            case Command.Cancel(long task) -> {
                MemberTask running = task(task);
                if (running != null) {
                    running.run().cancel(running);
                }
                responder.dropLargeResults(result -> result.task() == task && mayDrop(result));
            }
            case Command.Recall(int run) -> Optional.ofNullable(runs.get(run)).ifPresent(MemberRun::returnWaiting);
            case Command.End(int run) -> {
                MemberRun ended = runs.remove(run);
                if (ended != null) {
                    ended.end();
                }
                responder.dropLargeResults(result -> result.run() == run && (ended == null || !ended.isNeeded(result)));
            }
            case Command.Reserve reserve -> reserve(reserve);
            case Command.Standby(long id, List<Need> needs) -> send(member.resources().addStandby(newReservation(id, needs)));
            case Command.Release(long reservation) -> release(takeReservation(reservation));
        }
    }

    /**
     * Returns whether a large result may be dropped. Returns false if its run has ended, because the run's {@code End} command has
     * already dropped the unwanted results.
     */
    private boolean mayDrop(Event.Returned result) {
        MemberRun open = runs.get(result.run());
        return open != null && !open.isNeeded(result);
    }

    private void begin(Command.Begin begin) {
        Reservation resources = begin.reservation() == 0 ? null : takeReservation(begin.reservation());
        boolean lacksResources = begin.reservation() != 0 && resources == null; // the reservation was lost when an earlier lease expired
        MemberRun run = runs.get(begin.run());
        if (run == null || member.isDraining() || lacksResources || isExpiredAt(host.nanoTime())) {
            release(resources);
            report(new Event.Unfinished(begin.task(), false));
            return;
        }
        if (run.wasCutShort()) {
            run = run.reopen();
            runs.put(begin.run(), run);
        }
        var task = new MemberTask(run, begin, resources);
        synchronized (this) {
            tasks.put(begin.task(), task);
            onPendingChanged();
        }
        run.add(task);
    }

    private synchronized @Nullable MemberTask task(long task) {
        return tasks.get(task);
    }

    private void reserve(Command.Reserve command) {
        command.needs().stream().filter(Need::isPermit).forEach(this::warnOfConflict);
        Reservation reservation = newReservation(command.reservation(), command.needs());
        send(command.isInUse() ? member.resources().grant(reservation) : member.resources().add(reservation));
    }

    /**
     * Warns if two calls specify different totals for the same shared limit. This is not an error, because it also happens while a new
     * limit is being rolled out.
     */
    private void warnOfConflict(Need permit) {
        Optional<Long> other = member.resources().conflictingTotal(permit);
        if (other.isEmpty() || !conflicts.add(permit.name())) {
            return;
        }
        String text = permit.name() + " is " + permit.total() + " in one call and " + other.get() + " in another; the smaller limit"
                + " applies while both run. Pass the same number to withSharedLimit everywhere, or use different names";
        report(new Event.Warning(text));
    }

    private synchronized Reservation newReservation(long id, List<Need> needs) {
        var reservation = new Reservation(needs, () -> report(new Event.Granted(id)));
        reservations.put(id, reservation);
        onPendingChanged();
        return reservation;
    }

    private synchronized @Nullable Reservation takeReservation(long reservation) {
        Reservation taken = reservations.remove(reservation);
        onPendingChanged();
        return taken;
    }

    private void release(@Nullable Reservation reservation) {
        if (reservation != null) {
            send(member.resources().remove(reservation));
        }
    }

    // Events

    /** Reports an event to the caller. Not used for task completions. */
    void report(Event event) {
        send(responder.report(event));
    }

    /** Called when a task has finished or will not run. Releases the task's resources and reports {@code event} to the caller. */
    void onEnded(MemberTask task, Event event) {
        release(task.resources());
        synchronized (this) {
            if (!tasks.containsKey(task.id())) {
                return;
            }
            if (task.wasCancelledInShield()) {
                responder.addCompletion(new Event.CancelledInShield(task.id()));
            }
            // Add the event before removing the task. Otherwise the task would be forgotten if adding the event failed.
            responder.addCompletion(event);
            tasks.remove(task.id());
            onPendingChanged();
        }
        send(responder.answerIfDue());
    }

    /** Called when a run closes. Must not allocate, because the run may be closing after an {@code OutOfMemoryError}. */
    void onRunClosed() {
        hasClosedRun = true;
    }

    /**
     * Hands back the tasks whose completion could not be reported because memory ran out. Otherwise the caller would wait for them forever.
     */
    private void returnUnreported() {
        List<MemberTask> unreported;
        synchronized (this) {
            unreported = tasks.values().stream().filter(task -> task.run().hasEnded()).toList();
        }
        unreported.forEach(task -> task.run().reportUnfinished(task));
    }

    // The lease

    private void onPendingChanged() {
        int pending = tasks.size() + reservations.size();
        responder.setPending(tasks.size(), reservations.size());
        if (pending > 0 && lease == null) {
            lease = host.schedule(Math.max(0, leaseEnd - host.nanoTime()), () -> SystemHost.runOffTimer(this::onLeaseTimer));
        } else if (pending == 0) {
            stopLeaseTimer();
        }
    }

    private void stopLeaseTimer() {
        if (lease != null) {
            lease.cancel();
            lease = null;
        }
    }

    private synchronized void renewLease(long contact) {
        if (contact + LEASE_NANOS - leaseEnd > 0) {
            leaseEnd = contact + LEASE_NANOS;
        }
    }

    boolean isExpiredAt(long time) {
        return leaseEnd - time <= 0;
    }

    private void onLeaseTimer() {
        boolean hasEnded = inOrder(() -> {
            synchronized (this) {
                if (lease == null || !isExpiredAt(host.nanoTime())) {
                    stopLeaseTimer();
                    onPendingChanged(); // reschedules the timer for the renewed lease
                    return false;
                }
            }
            return cancelWork("there was no contact with its caller for 10 s");
        });
        if (hasEnded) {
            BraidLog.log(Level.WARNING, "no contact with a caller for 10 s; cancelling its tasks", null);
        }
    }

    // Shutdown

    /** Cancels all tasks and releases all reservations. Requires the {@link #order} lock. Returns whether there was a run to cancel. */
    private boolean cancelWork(String reason) {
        List<Reservation> ended;
        synchronized (this) {
            ended = List.copyOf(reservations.values());
            reservations.clear();
            responder.setPending(tasks.size(), 0);
            stopLeaseTimer();
        }
        if (!ended.isEmpty()) {
            ended.forEach(this::release);
            report(new Event.Expired());
        }
        List<MemberRun> live = runs.values().stream().filter(run -> !run.context().isCancelled()).toList();
        live.forEach(run -> run.abandon(reason));
        return !live.isEmpty();
    }

    /** Cancels all tasks and discards their runs on the member's own initiative, rather than at the caller's request. */
    void close(String reason) {
        inOrder(() -> {
            boolean hadRuns = cancelWork(reason);
            runs.clear();
            return hadRuns;
        });
    }

    /** Hands all unstarted tasks back to the caller. */
    void returnWaiting() {
        inOrder(() -> List.copyOf(runs.values())).forEach(MemberRun::returnWaiting);
    }

    /** Returns whether there are unfinished tasks, or outcomes that the caller is still expected to fetch. */
    synchronized boolean isBusy() {
        return !tasks.isEmpty() || (responder.hasUnconfirmedEnd() && !isExpiredAt(host.nanoTime()));
    }

    /**
     * Returns whether the member should forget this session. That is the case if the session is broken, or if it has no tasks and its lease
     * had expired by {@code time}.
     */
    synchronized boolean canBeForgottenAt(long time) {
        return isBroken || (tasks.isEmpty() && isExpiredAt(time));
    }
}
