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
 * Answers the requests of one caller with the events for it.
 *
 * <p>A request is held until the caller has nothing to wait for, or until shortly after the end of a task, so that one response tells of
 * several ends. Only the newest request is held, so a caller can send commands at any time, and needs at most two requests at once.
 *
 * <p>Methods return an action that sends the responses that are due. It is to be run without any lock, since the engine may call back at once.
 */
final class Responder {

    private static final Runnable NOTHING = () -> {};

    /** The longest time that a request is held. */
    static final long HOLD_NANOS = 100_000_000;

    /** How long a response waits for further tasks to end after the first. */
    private static final long FLUSH_NANOS = 2_000_000;

    /** The same if so many tasks are here that the caller need not send more soon. */
    private static final long LATE_FLUSH_NANOS = 10_000_000;

    private final MemberNode member;
    private final long token;

    // All guarded by this.
    private final Outbox events = new Outbox();
    private boolean hasUrgent; // whether an unsent event should not wait for others
    private boolean hasAddedEnd; // since all events were last confirmed
    private long expected; // the number of the next command
    private int pending; // how many tasks and reservations the caller has here
    private int tasks; // how many of those are tasks
    private @Nullable HeldRequest held;

    /** A request without a response. */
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

    /** Holds a request, after its commands were carried out, in place of an earlier one. */
    synchronized Runnable hold(Request request, long nextCommand, CompletableFuture<byte[]> response) {
        expected = Math.max(expected, nextCommand);
        events.confirm(request.expected());
        hasAddedEnd &= !events.isEmpty();
        Runnable earlier = answerHeld();
        if (request.isAlone()) {
            events.sendAgain(); // nobody waits for the earlier one either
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

    /** Adds the end of a task, which may wait for others. Adds nothing if the heap is full. */
    synchronized void addEnd(Event event) {
        if (Outbox.isLarge(event)) {
            events.add(event);
        } else {
            events.addExpress(event);
        }
        hasAddedEnd = true;
    }

    /** The caller has cancelled tasks. It need not wait for their large results. */
    synchronized void dropLargeResults(Predicate<Event.Returned> isCancelled) {
        for (Message dropped : events.withdraw(event -> event instanceof Event.Returned returned && isCancelled.test(returned))) {
            events.addExpress(new Event.Unfinished(((Event.Returned) dropped).task(), true));
        }
    }

    /** Adds an event that waits for no other. */
    synchronized Runnable report(Event event) {
        events.addExpress(event);
        hasUrgent = true;
        return answerIfDue();
    }

    /** Returns whether the caller may lack the end of a task. */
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
        var response =
                new Response(token, member.host().nanoTime(), member.openSlots(), expected, events.take(), otherTasks, Response.REVISION);
        hasUrgent &= events.unsent() > 0;
        Runnable complete = () -> request.response.complete(toBytes(response));
        return () -> SystemHost.runOffTimer(complete); // completing the future runs the engine's callbacks
    }

    private byte[] toBytes(Response response) {
        try {
            return response.toBytes();
        } catch (OutOfMemoryError e) {
            return member.onFailure(e); // the events are repeated
        }
    }

    private static void cancel(@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }
}
