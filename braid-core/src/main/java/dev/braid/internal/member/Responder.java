package dev.braid.internal.member;

import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.Timer;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.Message;
import dev.braid.internal.wire.Outbox;
import dev.braid.internal.wire.Request;
import dev.braid.internal.wire.Response;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Delivers events to one caller by long polling: the events are sent in the responses to the caller's requests.
 *
 * <p>A request is held until the caller has nothing left to wait for, or until shortly after a task finishes. The short delay lets one
 * response report several completions. Only the newest request is held, so a caller can send commands at any time, and needs at most two
 * outstanding requests.
 *
 * <p>Methods return an action that sends the responses that are due. The action must be run with no lock held, because the engine may call
 * back synchronously.
 */
final class Responder {

    private static final Runnable NOTHING = () -> {};

    /** The maximum time to hold a request before answering it. */
    static final long HOLD_NANOS = 100_000_000;

    /** How long to delay a response after a task finishes, so that the response can include further completions. */
    private static final long FLUSH_NANOS = 2_000_000;

    /** Replaces {@link #FLUSH_NANOS} when so many tasks are queued here that the caller does not need to send more soon. */
    private static final long LATE_FLUSH_NANOS = 10_000_000;

    private final MemberNode member;
    private final long token;

    // These fields are guarded by this object's lock.
    private final Outbox events = new Outbox();
    private boolean hasUrgent; // whether an unsent event must be sent without a batching delay
    private boolean hasAddedEnd; // whether a task completion was added since the caller last acknowledged all events
    private long expected; // the next expected command sequence number
    private int pending; // how many tasks and reservations the caller has here
    private int tasks; // how many tasks the caller has here
    private @Nullable HeldRequest held;

    /** A request that has not been answered yet. */
    private static final class HeldRequest {

        final CompletableFuture<byte[]> response;
        @Nullable Timer hold;
        @Nullable Timer flush;

        HeldRequest(CompletableFuture<byte[]> response) {
            this.response = response;
        }
    }

    Responder(MemberNode member, long token) {
        this.member = member;
        this.token = token;
        events.addExpress(member.offer());
    }

    /** Holds a request whose commands have been executed, and answers the previously held request, if any. */
    synchronized Runnable hold(Request request, long nextCommand, CompletableFuture<byte[]> response) {
        expected = Math.max(expected, nextCommand);
        events.confirm(request.expected());
        hasAddedEnd &= !events.isEmpty();
        Runnable earlier = answerHeld();
        if (request.isAlone()) {
            events.sendAgain(); // the caller is not waiting for any earlier response, so resend the unacknowledged events
        }
        var next = new HeldRequest(response);
        held = next;
        Runnable now = request.commands().fillsWindow() ? answerHeld() : answerIfDue();
        if (held == next) {
            next.hold = member.host().schedule(HOLD_NANOS, () -> answerLate(next).run());
        }
        return () -> {
            earlier.run();
            now.run();
        };
    }

    synchronized void setPending(int taskCount, int reservationCount) {
        member.addTasks(taskCount - tasks);
        tasks = taskCount;
        pending = taskCount + reservationCount;
    }

    /** Queues a task completion event, which may be delayed for batching. Queues nothing if the heap is full. */
    synchronized void addCompletion(Event event) {
        if (Outbox.isLarge(event)) {
            events.add(event);
        } else {
            events.addExpress(event);
        }
        hasAddedEnd = true;
    }

    /**
     * Drops the large results of tasks that the caller has cancelled, so that the caller does not have to wait for those results to be
     * transferred.
     */
    synchronized void dropLargeResults(Predicate<Event.Returned> isCancelled) {
        for (Message dropped : events.withdraw(event -> event instanceof Event.Returned returned && isCancelled.test(returned))) {
            events.addExpress(new Event.Unfinished(((Event.Returned) dropped).task(), true));
        }
    }

    /** Queues an event that is sent without a batching delay. */
    synchronized Runnable report(Event event) {
        events.addExpress(event);
        hasUrgent = true;
        return answerIfDue();
    }

    /** Returns whether there may be a task completion that the caller has not received yet. */
    synchronized boolean hasUnconfirmedEnd() {
        return hasAddedEnd;
    }

    synchronized Runnable answerIfDue() {
        HeldRequest request = held;
        if (request == null) {
            return NOTHING;
        }
        if (pending == 0 || (events.canSend() && (hasUrgent || events.isFull()))) {
            return answerHeld();
        }
        if (events.unsent() > 0 && request.flush == null) {
            boolean many = pending > 2 * member.slots();
            request.flush = member.host().schedule(many ? LATE_FLUSH_NANOS : FLUSH_NANOS, () -> answerLate(request).run());
        }
        return NOTHING;
    }

    private synchronized Runnable answerLate(HeldRequest request) {
        return held == request ? answerHeld() : NOTHING;
    }

    private Runnable answerHeld() {
        HeldRequest request = held;
        if (request == null) {
            return NOTHING;
        }
        held = null;
        cancel(request.hold);
        cancel(request.flush);
        int otherTasks = member.taskCount() - tasks;
        var response = new Response(token, member.host().nanoTime(), member.openSlots(), expected, events.take(), otherTasks);
        hasUrgent &= events.unsent() > 0;
        Runnable complete = () -> request.response.complete(toBytes(response));
        return () -> SystemHost.runOffTimer(complete); // completing the future runs the engine's callbacks
    }

    private byte[] toBytes(Response response) {
        try {
            return response.toBytes();
        } catch (OutOfMemoryError e) {
            return member.onFailure(e); // the events will be resent
        }
    }

    private static void cancel(@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }
}
