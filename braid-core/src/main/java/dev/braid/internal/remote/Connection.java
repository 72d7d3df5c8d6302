package dev.braid.internal.remote;

import dev.braid.internal.wire.Batch;
import dev.braid.internal.wire.Command;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.Inbox;
import dev.braid.internal.wire.Message;
import dev.braid.internal.wire.Outbox;
import dev.braid.internal.wire.Request;
import dev.braid.internal.wire.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One session with a member: decides when a request is due, and what it carries. Guarded by the {@link Cluster}.
 *
 * <p>While the caller waits for events, one request is always under way, which the member holds until there is something to say. A second one
 * carries urgent commands that have come meanwhile, and all others with them.
 *
 * <p>After {@link #OVERDUE_NANOS} of silence a further request follows, which repeats nothing: the earlier one may only be slow, and its
 * response counts whenever it comes. A request is lost if the engine says so, or if one that was sent that much later has been answered.
 */
final class Connection {

    private static final int MAX_REQUESTS = 2;

    /** Members answer within a tenth of this. */
    private static final long OVERDUE_NANOS = 1_000_000_000;

    /** How long a member that has not answered yet is left alone after a lost request: it may not run Braid. */
    private static final long UNKNOWN_PAUSE_NANOS = 500_000_000;

    /** A greater delay is an outage, which says nothing about later responses. */
    private static final long MAX_JITTER_NANOS = 100_000_000;

    private static final int JITTER_MEMORY = 16;

    /** A request on its way. */
    static final class Outgoing {

        final Request request;
        private final long number;
        private final long time;
        private final long firstTask; // the first task that no earlier request has carried

        private Outgoing(Request request, long number, long time, long firstTask) {
            this.request = request;
            this.number = number;
            this.time = time;
            this.firstTask = firstTask;
        }
    }

    private final long caller;
    private final long session;
    private final AwakeClock clock;
    private long token; // 0 before the first response

    private final Outbox commands = new Outbox();
    private boolean hasUrgent; // whether an unsent command should not wait for a response
    private long firstUnsentTask;
    private final Inbox<Event> events = new Inbox<>(Event.class);
    private long confirmedEvents; // how many the last request has confirmed

    private final List<Outgoing> underWay = new ArrayList<>();
    private long lastSent; // the number of the newest request, from 1
    private long lastSettled; // the number of the newest request that was answered, lost or overdue
    private boolean isGathering; // whether a thread is about to send the next request
    private boolean isAsked; // whether a request is due even without commands
    private boolean isOverdue; // whether a request is due beside those under way
    private boolean isMissingResponse; // since the last response, a request was lost or overdue
    private boolean isFailing; // whether the next request must wait for a tick, because the last one was lost
    private long lastActivity; // when a request was last sent, answered or lost
    private long lastLoss; // when a request was last lost, on the clock that also runs while the caller is idle

    /** When the member last answered or, if nothing was under way then, when the next request was sent. */
    private long lastContact;

    /** The same on the clock of the member; never later than the truth. */
    private long contactThere;

    private long newestResponse; // its time, on the clock of the member
    private int slots; // by that response
    private int otherTasks; // likewise
    private int revision; // likewise
    private long clockOffset; // what the member's clock is ahead, at least
    private long roundTripNanos; // the shortest so far
    private long jitterNanos; // the average difference between the transit times of successive responses (RFC 3550)

    Connection(long caller, long session, AwakeClock clock) {
        this.caller = caller;
        this.session = session;
        this.clock = clock;
    }

    /** Adds a command, which is sent at once. */
    void send(Command command) {
        commands.add(command);
        hasUrgent = true;
    }

    /** Adds a command that is sent at once, and before those that have not been sent yet. */
    void sendFirst(Command command) {
        commands.addExpress(command);
        hasUrgent = true;
    }

    /** Removes and returns commands that have not been sent. */
    List<Message> withdraw(Predicate<Message> isUnwanted) {
        return commands.withdraw(isUnwanted);
    }

    /** Returns whether the member has carried out all commands. */
    boolean isConfirmed() {
        return commands.isEmpty();
    }

    /** Adds a command that goes with the next request. */
    void enqueue(Command command) {
        commands.add(command);
        hasUrgent |= commands.isFull();
    }

    int unsent() {
        return commands.unsent();
    }

    /** Makes a request due, unless one is under way. */
    void ask() {
        isAsked |= underWay.isEmpty();
    }

    /** Makes a new request due, even after one that is under way. Returns its number, for {@link #isSettled}. */
    long probe() {
        isAsked = true;
        isFailing = false;
        return lastSent + 1;
    }

    /** Makes a request due if the member still keeps events that have arrived. A member that drains waits for that. */
    void confirmEvents() {
        isAsked |= confirmedEvents < events.expected() && events.expected() > 1; // the first is the offer
    }

    // Requests

    private boolean isDue() {
        if (isFailing) {
            return false;
        }
        if (underWay.isEmpty()) {
            return commands.unsent() > 0 || isMissingResponse || isAsked || token == 0;
        }
        // With a gap no second request is sent: only one that is alone makes the member repeat events.
        return isOverdue || (hasUrgent && commands.canSend() && underWay.size() < MAX_REQUESTS && !events.hasGap());
    }

    /** Returns whether the calling thread should soon send the next request; false if none is due, or another thread is about to. */
    boolean beginGathering() {
        boolean begins = !isGathering && isDue();
        isGathering |= begins;
        return begins;
    }

    /** Returns the next request to send, or null if none is due. */
    @Nullable Outgoing next() {
        isGathering = false;
        if (!isDue()) {
            return null;
        }
        lastActivity = clock.now();
        if (!isWaiting()) {
            lastContact = lastActivity;
            contactThere = memberTime();
        }
        long firstTask = firstUnsentTask;
        Batch batch = commands.take();
        for (Message command : batch.messages()) {
            if (command instanceof Command.Begin begin) {
                firstUnsentTask = Math.max(firstUnsentTask, begin.task() + 1);
            }
        }
        confirmedEvents = events.expected();
        var request = new Request(caller, session, token, contactThere, underWay.isEmpty(), confirmedEvents, batch, Request.REVISION);
        var outgoing = new Outgoing(request, ++lastSent, lastActivity, firstTask);
        underWay.add(outgoing);
        hasUrgent = commands.unsent() > 0;
        isAsked = false;
        isOverdue = false;
        return outgoing;
    }

    /** Takes a response, and returns its new events; null if the member has lost the session. */
    @Nullable List<Event> receive(Outgoing request, Response response) {
        lastContact = lastActivity = clock.now();
        isMissingResponse = false;
        isOverdue = false;
        underWay.remove(request);
        lastSettled = Math.max(lastSettled, request.number);
        boolean hasOvertaken = underWay.removeIf(earlier -> request.time - earlier.time >= OVERDUE_NANOS);
        if (response.token() == 0 || (token != 0 && response.token() != token)) {
            firstUnsentTask = Math.min(firstUnsentTask, request.firstTask); // the tasks that the request has carried have not begun
            return underWay.isEmpty() ? null : List.of(); // the other response tells about its tasks
        }
        if (token == 0 || response.time() - newestResponse >= 0) {
            newestResponse = contactThere = response.time();
            slots = response.slots();
            otherTasks = response.otherTasks();
            revision = response.revision();
            long offset = response.time() - clock.withGaps();
            jitterNanos += token == 0 ? 0 : (Math.min(Math.abs(offset - clockOffset), MAX_JITTER_NANOS) - jitterNanos) / JITTER_MEMORY;
            clockOffset = offset;
        }
        roundTripNanos = Math.min(token == 0 ? Long.MAX_VALUE : roundTripNanos, lastActivity - request.time);
        token = response.token();
        commands.confirm(response.expected());
        if (underWay.isEmpty() || hasOvertaken) {
            commands.sendAgain();
        }
        return events.receive(response.events());
    }

    /** The engine has lost a request or its response. */
    void fail(Outgoing request) {
        if (underWay.remove(request)) {
            lastActivity = clock.now();
            lastLoss = clock.withGaps();
            lastSettled = Math.max(lastSettled, request.number);
            isMissingResponse = true;
            isFailing = true;
            commands.sendAgain();
        }
    }

    /** Allows the next request after one that was lost or is overdue. */
    void tick() {
        isFailing &= token == 0 && clock.now() - lastActivity < UNKNOWN_PAUSE_NANOS;
        isOverdue = !underWay.isEmpty() && isQuiet();
        isMissingResponse |= isOverdue;
        lastSettled = isOverdue ? lastSent : lastSettled;
        confirmEvents();
    }

    // The state

    /** Returns the slots of the member; 0 if it takes no new tasks, or has not answered. */
    int slots() {
        return slots;
    }

    /** Returns how many tasks of other callers the member had when it last responded. */
    int otherTasks() {
        return Math.max(0, otherTasks);
    }

    /** Estimates how long it takes to get the response to a command, which may first have to wait for a request that is under way. */
    long latencyNanos() {
        return 2 * roundTripNanos + 8 * jitterNanos;
    }

    /** Returns the current time on the member's clock, minus the transit time of its last response. */
    long memberTime() {
        return clock.withGaps() + clockOffset;
    }

    long unconfirmedBytes() {
        return commands.bytes();
    }

    boolean supportsStartDeadlines() {
        return revision > 0;
    }

    boolean supportsKeepingResults() {
        return revision > 1;
    }

    boolean supportsStandby() {
        return otherTasks != Response.NOT_REPORTED;
    }

    /** Returns whether no request was sent, answered or lost for {@link #OVERDUE_NANOS}. */
    boolean isQuiet() {
        return clock.now() - lastActivity >= OVERDUE_NANOS;
    }

    private boolean isWaiting() {
        return !underWay.isEmpty() || isMissingResponse;
    }

    /** Returns whether a request was lost or overdue since the last response. */
    boolean isMissingResponse() {
        return isMissingResponse;
    }

    /** Returns whether the member is known not to answer right now: a request has just been lost, or is still missing its response. */
    boolean isUnreachable() {
        return isMissingResponse && (!underWay.isEmpty() || clock.withGaps() - lastLoss < OVERDUE_NANOS);
    }

    /** Returns whether the request with this number has been answered, or is lost or overdue. */
    boolean isSettled(long number) {
        return lastSettled >= number;
    }

    /** Returns when the member was last known to be there: now, if no response is awaited. */
    long lastContact() {
        return isWaiting() ? lastContact : clock.now();
    }

    /** Returns whether the member may have begun a task. */
    boolean mayHaveBegun(long task) {
        return task < firstUnsentTask;
    }
}
