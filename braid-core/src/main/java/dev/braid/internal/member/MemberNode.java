package dev.braid.internal.member;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import dev.braid.internal.text.Durations;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.IncompatibleException;
import dev.braid.internal.wire.ObjectCodec;
import dev.braid.internal.wire.Request;
import dev.braid.internal.wire.Response;
import java.io.ObjectInputFilter;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A cluster member, which responds to callers' requests and runs their tasks. */
public final class MemberNode {

    /** How long a session without tasks is retained after its lease has expired. */
    private static final long MAX_IDLE_NANOS = Duration.ofMinutes(10).toNanos();

    private static final long SWEEP_INTERVAL_NANOS = 1_000_000_000;

    private static final long DRAIN_STEP_NANOS = 10_000_000;

    private final Host host = CurrentContext.host();
    private final int slots;
    private final Event.Offer offer;
    private final @Nullable ClassLoader loader;
    private final ObjectCodec codec;
    private final ResourcePool resources;

    /** The failure response. It is preallocated, because it is needed when the heap is full. */
    private final byte[] failed = Response.FAILED.toBytes();

    /** The newest session of each caller. Guarded by this object's lock. */
    private final Map<Long, CallerSession> sessions = new HashMap<>();

    /** The time of the last sweep for idle sessions. */
    @GuardedBy("this")
    private long lastSweep = host.nanoTime();

    /** The number of unfinished tasks across all callers; written by the sessions. Responses report this number as the member's load. */
    private final AtomicInteger taskCount = new AtomicInteger();

    /** Whether new tasks are refused; written by the thread that drains or closes the member. */
    private volatile boolean draining;

    /**
     * Creates a member on the local machine.
     *
     * @param slots the maximum number of concurrent tasks per run
     * @param loader loads the tasks' classes
     * @param filter decides which classes may be deserialized; null to use the JVM-wide filter, if any
     */
    public MemberNode(int slots, Event.Offer offer, @Nullable ClassLoader loader, @Nullable ObjectInputFilter filter) {
        this(slots, offer, loader, filter, new ResourcePool());
    }

    private MemberNode(
            int slots, Event.Offer offer, @Nullable ClassLoader loader, @Nullable ObjectInputFilter filter, ResourcePool resources) {
        this.resources = resources;
        this.slots = slots;
        this.offer = offer;
        this.loader = loader;
        this.codec = new ObjectCodec(loader, filter);
    }

    /**
     * Closes this node and returns its replacement. Cancelled tasks keep their resources until they finish, so both nodes share one
     * resource pool.
     */
    public MemberNode restart(int newSlots, Event.Offer newOffer, @Nullable ClassLoader newLoader, @Nullable ObjectInputFilter filter) {
        close();
        return new MemberNode(newSlots, newOffer, newLoader, filter, resources);
    }

    Host host() {
        return host;
    }

    int slots() {
        return slots;
    }

    Event.Offer offer() {
        return offer;
    }

    ResourcePool resources() {
        return resources;
    }

    @Nullable ClassLoader loader() {
        return loader;
    }

    ObjectCodec codec() {
        return codec;
    }

    int taskCount() {
        return taskCount.get();
    }

    void addTasks(int count) {
        taskCount.addAndGet(count);
    }

    boolean isDraining() {
        return draining;
    }

    /** Responds to a request within {@link Responder#HOLD_NANOS}. Does not block, and the returned future never completes exceptionally. */
    public CompletableFuture<byte[]> answer(byte[] bytes) {
        try {
            Request request = Request.of(bytes);
            CallerSession session = session(request);
            return session == null ? CompletableFuture.completedFuture(Response.NO_SESSION.toBytes()) : session.answer(request);
        } catch (IncompatibleException e) {
            return CompletableFuture.completedFuture(Response.ofOtherVersion());
        } catch (OutOfMemoryError e) {
            return CompletableFuture.completedFuture(onFailure(e));
        }
    }

    /** Returns the failure response for a request that could not be processed. */
    byte[] onFailure(OutOfMemoryError error) {
        BraidLog.log(Level.WARNING, "ran out of memory while responding to a caller's request", error);
        return failed;
    }

    int openSlots() {
        return draining ? 0 : slots;
    }

    /**
     * Returns the request's session, creating it on first contact. Returns null if the session is unknown. That happens if this member has
     * restarted, has discarded the session, or has a newer session with the same caller.
     */
    private @Nullable CallerSession session(Request request) {
        List<CallerSession> obsolete = new ArrayList<>();
        CallerSession known;
        synchronized (this) {
            long now = host.nanoTime();
            long idle = now - MAX_IDLE_NANOS;
            CallerSession own = sessions.get(request.caller());
            if (now - lastSweep >= SWEEP_INTERVAL_NANOS || (own != null && own.canBeForgottenAt(idle))) {
                lastSweep = now;
                sessions.values().stream().filter(session -> session.canBeForgottenAt(idle)).forEach(obsolete::add);
                obsolete.forEach(session -> sessions.remove(session.caller()));
            }
            known = sessions.get(request.caller());
            if (request.token() == 0 && (known == null || known.number() < request.session())) {
                if (known != null) {
                    obsolete.add(known);
                }
                known = new CallerSession(this, request);
                sessions.put(request.caller(), known);
            }
        }
        obsolete.forEach(session -> session.close("the session with its caller was closed"));
        return known != null && known.owns(request) ? known : null;
    }

    private synchronized List<CallerSession> sessions() {
        return new ArrayList<>(sessions.values());
    }

    /** Stops accepting tasks, hands unstarted tasks back to their callers, and waits up to {@code timeout} for running tasks to finish. */
    public void drain(Duration timeout) throws InterruptedException {
        draining = true;
        sessions().forEach(CallerSession::returnWaiting);
        long end = host.nanoTime() + Durations.nanos(timeout);
        while (sessions().stream().anyMatch(CallerSession::isBusy) && end - host.nanoTime() > 0) {
            new Waiter().awaitNanos(DRAIN_STEP_NANOS);
        }
    }

    /** Cancels all tasks, leaving the callers to rerun them elsewhere. Does not block. */
    public void close() {
        draining = true;
        sessions().forEach(session -> session.close("the member was closed"));
    }
}
