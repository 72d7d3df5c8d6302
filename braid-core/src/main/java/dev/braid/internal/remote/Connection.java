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
 * The caller's side of a session with one member. It decides when a request is due and what the request contains. Guarded by the
 * {@link Cluster}.
 *
 * <p>While the caller is waiting for events, one request is always in flight, and the member holds that request until there is something to
 * report. If urgent commands are added in the meantime, a second request carries them, along with all other unsent commands.
 *
 * <p>After {@link #OVERDUE_NANOS} of silence, another request is sent. The new request retransmits nothing, because the earlier request may
 * just be slow. The earlier request's response is accepted whenever it arrives. A request is considered lost if the engine reports a
 * failure, or if a request sent at least {@link #OVERDUE_NANOS} later has been answered.
 */
final class Connection {

    private static final int MAX_REQUESTS = 2;

    /** The time after which a response is overdue. Members normally respond within a tenth of this time. */
    private static final long OVERDUE_NANOS = 1_000_000_000;

    /** The delay before retrying a lost request to a member that has never responded. Such a member might not be running Braid. */
    private static final long UNKNOWN_PAUSE_NANOS = 500_000_000;

    /** Caps each jitter sample. A longer delay is an outage, and does not predict the timing of later responses. */
    private static final long MAX_JITTER_NANOS = 100_000_000;

    private static final int JITTER_SMOOTHING = 16;

    /** A request in flight. */
    static final class Outgoing {

        final Request request;
        private final long number;
        private final long time;
        private final long firstTask; // the lowest task ID that was not included in an earlier request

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
    private boolean hasUrgent; // whether an unsent command should be sent without waiting for a response
    private long firstUnsentTask;
    private final Inbox<Event> events = new Inbox<>(Event.class);
    private long confirmedEvents; // how many events the last request acknowledged

    private final List<Outgoing> inFlight = new ArrayList<>();
    private long lastSent; // the sequence number of the newest request, starting at 1
    private long lastSettled; // the number of the newest request that was answered, lost or overdue
    private boolean isGathering; // whether a thread is about to send the next request
    private boolean isPollRequested; // whether a request is due even without commands
    private boolean isOverdue; // whether a response is overdue, in which case an additional request must be sent
    private boolean isMissingResponse; // whether a request has been lost or become overdue since the last response
    private boolean isFailing; // whether the next request must wait for a tick, because the last request was lost
    private long lastActivity; // when a request was last sent, answered or lost
    private long lastLoss; // when a request was last lost, in host time (which advances even while the caller is idle)

    /**
     * When the member last responded. If no request was in flight after that response, this field instead records when the next request was
     * sent.
     */
    private long lastContact;

    /** {@link #lastContact} on the member's clock. The estimate may be too early, but never too late. */
    private long contactOnMemberClock;

    private long newestResponse; // the timestamp of the newest response, on the member's clock
    private int slots; // as reported in the newest response
    private int otherTasks; // as reported in the newest response
    private long clockOffset; // a lower bound on how far the member's clock is ahead of ours
    private long roundTripNanos; // the shortest round trip so far
    private long jitterNanos; // the average difference between the transit times of successive responses (RFC 3550)

    Connection(long caller, long session, AwakeClock clock) {
        this.caller = caller;
        this.session = session;
        this.clock = clock;
    }

    /** Adds a command to be sent immediately. */
    void send(Command command) {
        commands.add(command);
        hasUrgent = true;
    }

    /** Adds a command to be sent immediately, ahead of the unsent commands. */
    void sendFirst(Command command) {
        commands.addExpress(command);
        hasUrgent = true;
    }

    /** Removes and returns commands that have not been sent. */
    List<Message> withdraw(Predicate<Message> isUnwanted) {
        return commands.withdraw(isUnwanted);
    }

    /** Returns whether the member has acknowledged all commands. */
    boolean isConfirmed() {
        return commands.isEmpty();
    }

    /** Adds a command to be sent with the next request. */
    void enqueue(Command command) {
        commands.add(command);
        hasUrgent |= commands.isFull();
    }

    int unsent() {
        return commands.unsent();
    }

    /** Arranges for the member to be polled, unless a request is already in flight. */
    void requestPoll() {
        isPollRequested |= inFlight.isEmpty();
    }

    /**
     * Schedules a new request, even if it has to wait for a request in flight. Returns the new request's sequence number, to pass to
     * {@link #isSettled}.
     */
    long probe() {
        isPollRequested = true;
        isFailing = false;
        return lastSent + 1;
    }

    /** Schedules a request if some received events have not been acknowledged yet. A draining member waits for the acknowledgment. */
    void confirmEvents() {
        // The first event is the member's offer, which needs no separate acknowledgment.
        isPollRequested |= confirmedEvents < events.expected() && events.expected() > 1;
    }

    // Requests

    private boolean isDue() {
        if (isFailing) {
            return false;
        }
        if (inFlight.isEmpty()) {
            return commands.unsent() > 0 || isMissingResponse || isPollRequested || token == 0;
        }
        // Do not send a second request while an event is missing. The member retransmits events only in response to a request that was sent
        // with no other request in flight.
        return isOverdue || (hasUrgent && commands.canSend() && inFlight.size() < MAX_REQUESTS && !events.hasGap());
    }

    /**
     * Returns whether the calling thread is now responsible for sending the next request. Returns false if no request is due, or if another
     * thread is about to send the request.
     */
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
            contactOnMemberClock = memberTime();
        }
        long firstTask = firstUnsentTask;
        Batch batch = commands.take();
        for (Message command : batch.messages()) {
            if (command instanceof Command.Begin begin) {
                firstUnsentTask = Math.max(firstUnsentTask, begin.task() + 1);
            }
        }
        confirmedEvents = events.expected();
        var request = new Request(caller, session, token, contactOnMemberClock, inFlight.isEmpty(), confirmedEvents, batch);
        var outgoing = new Outgoing(request, ++lastSent, lastActivity, firstTask);
        inFlight.add(outgoing);
        hasUrgent = commands.unsent() > 0;
        isPollRequested = false;
        isOverdue = false;
        return outgoing;
    }

    /** Processes a response and returns its new events, or null if the member has lost the session. */
    @Nullable List<Event> receive(Outgoing request, Response response) {
        lastContact = lastActivity = clock.now();
        isMissingResponse = false;
        isOverdue = false;
        inFlight.remove(request);
        lastSettled = Math.max(lastSettled, request.number);
        boolean hasOvertaken = inFlight.removeIf(earlier -> request.time - earlier.time >= OVERDUE_NANOS);
        if (response.token() == 0 || (token != 0 && response.token() != token)) {
            firstUnsentTask = Math.min(firstUnsentTask, request.firstTask); // the tasks in this request have not started
            // If another request is in flight, wait for its response to learn whether the tasks in that request have started.
            return inFlight.isEmpty() ? null : List.of();
        }
        if (token == 0 || response.time() - newestResponse >= 0) {
            newestResponse = contactOnMemberClock = response.time();
            slots = response.slots();
            otherTasks = response.otherTasks();
            long offset = response.time() - clock.hostTime();
            jitterNanos += token == 0 ? 0 : (Math.min(Math.abs(offset - clockOffset), MAX_JITTER_NANOS) - jitterNanos) / JITTER_SMOOTHING;
            clockOffset = offset;
        }
        roundTripNanos = Math.min(token == 0 ? Long.MAX_VALUE : roundTripNanos, lastActivity - request.time);
        token = response.token();
        commands.confirm(response.expected());
        if (inFlight.isEmpty() || hasOvertaken) {
            commands.sendAgain();
        }
        return events.receive(response.events());
    }

    /** Called when the engine reports that a request or its response was lost. */
    void fail(Outgoing request) {
        if (inFlight.remove(request)) {
            lastActivity = clock.now();
            lastLoss = clock.hostTime();
            lastSettled = Math.max(lastSettled, request.number);
            isMissingResponse = true;
            isFailing = true;
            commands.sendAgain();
        }
    }

    /** Called periodically. Allows a new request if the previous request was lost or is overdue. */
    void tick() {
        isFailing &= token == 0 && clock.now() - lastActivity < UNKNOWN_PAUSE_NANOS;
        isOverdue = !inFlight.isEmpty() && isQuiet();
        isMissingResponse |= isOverdue;
        lastSettled = isOverdue ? lastSent : lastSettled;
        confirmEvents();
    }

    // Connection state

    /** Returns the member's slot count; 0 if the member is not accepting tasks or has not responded yet. */
    int slots() {
        return slots;
    }

    /** Returns how many tasks from other callers the member had when it last responded. */
    int otherTasks() {
        return otherTasks;
    }

    /** Estimates how long it takes to get the response to a command. The command may first have to wait for a request in flight. */
    long latencyNanos() {
        return 2 * roundTripNanos + 8 * jitterNanos;
    }

    /** Returns the current time on the member's clock, minus the transit time of the last response. */
    long memberTime() {
        return clock.hostTime() + clockOffset;
    }

    long unconfirmedBytes() {
        return commands.bytes();
    }

    /** Returns whether at least {@link #OVERDUE_NANOS} have passed since a request was last sent, answered or lost. */
    boolean isQuiet() {
        return clock.now() - lastActivity >= OVERDUE_NANOS;
    }

    private boolean isWaiting() {
        return !inFlight.isEmpty() || isMissingResponse;
    }

    /** Returns whether a request has been lost or become overdue since the last response. */
    boolean isMissingResponse() {
        return isMissingResponse;
    }

    /** Returns whether the member is known to be unresponsive right now, because a request was lost recently or a response is overdue. */
    boolean isUnreachable() {
        return isMissingResponse && (!inFlight.isEmpty() || clock.hostTime() - lastLoss < OVERDUE_NANOS);
    }

    /** Returns whether the request with this number has been answered, or is lost or overdue. */
    boolean isSettled(long number) {
        return lastSettled >= number;
    }

    /** Returns when the member was last known to be alive, or the current time if no response is outstanding. */
    long lastContact() {
        return isWaiting() ? lastContact : clock.now();
    }

    /** Returns whether the member may have started the task. */
    boolean mayHaveBegun(long task) {
        return task < firstUnsentTask;
    }
}
