package dev.braid.channel;

import dev.braid.internal.host.Interrupts;
import dev.braid.internal.host.Spinner;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The core of a {@link Channel}: passes elements from senders to receivers. It has a buffer, a lock for each side, and a queue of waiting
 * threads for each side. A bounded buffer is a ring. A thread takes both locks before it blocks. On an unbuffered channel, two running
 * threads can hand over an element without taking a lock.
 *
 * <p>The two locks follow Michael and Scott (Simple, fast, and practical non-blocking and blocking concurrent queue algorithms, PODC 1996).
 * As in Go's runtime, elements are handed over under locks, and a select locks all its channels in a fixed order. As a result,
 * {@code otherwise} is selected only if no other case is ready. Locking also avoids the second CAS that two selects would need to claim
 * each other.
 *
 * <p>Kotlin and Jox use a segment queue instead (Koval, Alistarh, Elizarov: Fast and scalable channels in Kotlin coroutines, arXiv
 * 2211.04986). That queue was designed for coroutines, which switch in under 100 ns. Parking and unparking a virtual thread takes 200 to
 * 300 ns, or more if the thread moves to another CPU. The cost is therefore dominated by thread switches and cache-line transfers rather
 * than by locks. Spinning helps before a thread queues, but not afterward. A segment queue would pay off if virtual threads could stay on
 * their carrier, or if many senders contended for one channel.
 */
final class Exchange {

    // A send or receive goes through up to three steps:
    //
    // 1. The fast path, which may spin for a while. With a buffer (BufferFastPath), a sender takes only the senders' lock and a receiver
    //    only the receivers' lock, so both can work at the same time. This path requires that the channel is open and that no thread is
    //    waiting on the other side. One lock is enough to check these conditions, because `closed` and the queues change only under both
    //    locks. A thread that is about to wait checks again under both locks, so it cannot miss an element or a free slot. Without a buffer
    //    (RendezvousSlot), two running threads hand over an element without a lock.
    //
    // 2. The slow path, under both locks. A thread that is waiting on the other side is claimed by one CAS on its state (ChannelWaiter).
    //    The CAS is needed because that thread may also be in other queues, or may be abandoning its wait. A claimed receiver gets the
    //    element directly. A claimed sender's element goes into the slot that the current receive has freed. Waiting threads are therefore
    //    served in FIFO order, and have nothing left to do when they wake up. They are woken after the locks are released.
    //
    // 3. Waiting. The thread queues and parks until a claim, an interrupt, a timeout or the cancellation of its context (Cancellation).
    //
    // While a thread waits to send, the buffer is full; while a thread waits to receive, the buffer is empty. (A select that was claimed
    // through another channel may still be in the queue. Such a select cannot be claimed again, so it does not count as waiting.)

    /** The {@code nanos} value that means no timeout. */
    static final long FOREVER = Long.MAX_VALUE;

    /** A thread does not spin if its timeout is shorter than this, because spinning could use up a large part of the timeout. */
    static final long MIN_NANOS_TO_SPIN = 100_000;

    /** Returned instead of an element if none is currently available. */
    static final Object NOTHING = new Object();

    /** Returned instead of an element if the channel is closed and empty. */
    static final Object DRAINED = new Object();

    /** The result of a send. */
    enum SendResult {
        SENT,

        /** The element was not sent, because no receiver is waiting and the buffer is full. */
        FULL,

        /** The element was not sent, because the channel is closed. */
        CLOSED
    }

    private static final AtomicLong IDS = new AtomicLong();

    /** A select locks its exchanges in the order of their ids, so that two selects cannot deadlock. */
    final long id = IDS.incrementAndGet();

    private final Buffer buffer;

    /** The queue of threads waiting to send. This object also serves as the receivers' lock. */
    private final ChannelWaitQueue senders = new ChannelWaitQueue();

    /** The queue of threads waiting to receive. This object also serves as the senders' lock. */
    private final ChannelWaitQueue receivers = new ChannelWaitQueue();

    private final FastPath fastPath;
    private final Spinner sendSpin = new Spinner();
    private final Spinner receiveSpin = new Spinner();

    /** The cause passed to the first close, if any. Written before {@link #closed}. */
    private @Nullable Throwable cause;

    /** Set under both locks when the channel is first closed. Never cleared. */
    private volatile boolean closed;

    /** The claimed thread to wake after the locks are released. Used only while both spin locks are held. */
    private @Nullable ChannelWaiter toWake;

    private Exchange(Buffer buffer) {
        this.buffer = buffer;
        fastPath = buffer instanceof NoBuffer ? new RendezvousSlot(this, senders, receivers) : new BufferFastPath(this, buffer, senders, receivers);
    }

    static Exchange rendezvous() {
        return new Exchange(new NoBuffer());
    }

    static Exchange over(Buffer buffer) {
        return new Exchange(buffer);
    }

    /** Converts {@code timeout} to nanoseconds. Returns {@link #FOREVER} if a positive timeout overflows. */
    static long nanos(Duration timeout) {
        try {
            return timeout.toNanos();
        } catch (ArithmeticException e) {
            return timeout.isNegative() ? 0 : FOREVER;
        }
    }

    /** Returns the start time for a wait of {@code nanos}. Returns 0 for an untimed wait, to avoid reading the clock. */
    static long startTime(long nanos) {
        return nanos == FOREVER ? 0 : System.nanoTime();
    }

    // ---- sending

    SendResult trySend(Object element) {
        SendResult sent = fastPath.trySend(element);
        if (sent != null) {
            return sent;
        }
        lock();
        try {
            return sendLocked(element);
        } finally {
            unlock();
        }
    }

    SendResult send(Object element, long nanos) throws InterruptedException {
        if (Interrupts.interrupted()) {
            throw new InterruptedException();
        }
        if (nanos <= 0) {
            return trySend(element);
        }
        long start = startTime(nanos);
        SendResult sent = nanos < MIN_NANOS_TO_SPIN ? fastPath.trySend(element) : fastPath.send(element, sendSpin);
        if (sent == SendResult.SENT) {
            return sent;
        }
        var entry = new WaitEntry(new ChannelWaiter(), 0, element);
        sent = sendOrQueue(entry);
        if (sent != SendResult.FULL) {
            return sent;
        }
        if (entry.waiter.await(this, nanos, start)) {
            return entry.element == DRAINED ? SendResult.CLOSED : SendResult.SENT;
        }
        removeSender(entry);
        ChannelWaiter.throwIfStopped();
        return SendResult.FULL;
    }

    /** Sends at once, or queues the entry and returns {@link SendResult#FULL}. */
    SendResult sendOrQueue(WaitEntry entry) {
        Object element = entry.element;
        assert element != null;
        lock();
        try {
            SendResult sent = sendLocked(element);
            if (sent == SendResult.FULL) {
                senders.add(entry);
            }
            return sent;
        } finally {
            unlock();
        }
    }

    /** Sends the element if that is possible without waiting. The caller must hold both locks. */
    SendResult sendLocked(Object element) {
        if (closed) {
            return SendResult.CLOSED;
        }
        for (WaitEntry receiver = receivers.poll(); receiver != null; receiver = receivers.poll()) {
            if (handOver(receiver, element)) {
                return SendResult.SENT;
            }
        }
        return buffer.offer(element) ? SendResult.SENT : SendResult.FULL;
    }

    /** Whether a send would probably succeed at once. Takes no lock. */
    boolean maySend() {
        return !receivers.isEmpty() || fastPath.maySend();
    }

    Spinner sendSpin() {
        return sendSpin;
    }

    void removeSender(WaitEntry entry) {
        remove(senders, entry);
    }

    void addSender(WaitEntry entry) {
        senders.add(entry);
    }

    // ---- receiving

    /** Returns an element, {@link #NOTHING} or {@link #DRAINED}. */
    Object tryReceive() {
        Object element = fastPath.tryReceive();
        if (element != null) {
            return element;
        }
        lock();
        try {
            return receiveLocked();
        } finally {
            unlock();
        }
    }

    /** Returns an element, {@link #DRAINED}, or {@link #NOTHING} after a timeout. */
    Object receive(long nanos) throws InterruptedException {
        if (Interrupts.interrupted()) {
            throw new InterruptedException();
        }
        if (nanos <= 0) {
            return tryReceive();
        }
        long start = startTime(nanos);
        Object element = nanos < MIN_NANOS_TO_SPIN ? fastPath.tryReceive() : fastPath.receive(receiveSpin);
        if (element != null && element != NOTHING) {
            return element;
        }
        var entry = new WaitEntry(new ChannelWaiter(), 0, null);
        element = receiveOrQueue(entry);
        if (element != NOTHING) {
            return element;
        }
        if (entry.waiter.await(this, nanos, start)) {
            return outcome(entry);
        }
        removeReceiver(entry);
        ChannelWaiter.throwIfStopped();
        return NOTHING;
    }

    /** Returns an element or {@link #DRAINED} at once, or queues the entry and returns {@link #NOTHING}. */
    Object receiveOrQueue(WaitEntry entry) {
        lock();
        try {
            Object element = receiveLocked();
            if (element == NOTHING) {
                receivers.add(entry);
            }
            return element;
        } finally {
            unlock();
        }
    }

    /** Returns an element, {@link #NOTHING} or {@link #DRAINED}. Called under both locks. */
    Object receiveLocked() {
        Object first = buffer.poll();
        for (WaitEntry sender = senders.poll(); sender != null; sender = senders.poll()) {
            Object element = sender.element;
            assert element != null;
            if (!claim(sender)) {
                continue;
            }
            if (first == null) {
                return element;
            }
            buffer.offer(element); // fills the slot that `first` has vacated
            return first;
        }
        releaseBufferIfDrained();
        return first != null ? first : closed ? DRAINED : NOTHING;
    }

    private void releaseBufferIfDrained() {
        if (closed && !buffer.hasElements(1)) {
            buffer.release();
        }
    }

    /** Whether a receive would probably return at once. Takes no lock. */
    boolean mayReceive() {
        return closed || !senders.isEmpty() || fastPath.mayReceive();
    }

    Spinner receiveSpin() {
        return receiveSpin;
    }

    void removeReceiver(WaitEntry entry) {
        remove(receivers, entry);
    }

    void addReceiver(WaitEntry entry) {
        receivers.add(entry);
    }

    /** Returns the element of a claimed entry, or {@link #DRAINED} if the channel was closed. */
    static Object outcome(WaitEntry claimed) {
        Object element = claimed.element;
        assert element != null;
        return element;
    }

    // ---- closing and shared helpers

    void close(@Nullable Throwable cause) {
        WaitEntry toWake = null;
        // Take both locks, so that no send is in progress. No test fails if one lock is omitted, because BufferFastPath.tryReceive provides
        // a second safeguard.
        lock();
        try {
            if (closed) {
                return;
            }
            this.cause = cause;
            closed = true;
            for (WaitEntry receiver = receivers.poll(); receiver != null; receiver = receivers.poll()) {
                toWake = claimForClose(receiver, toWake);
            }
            for (WaitEntry sender = senders.poll(); sender != null; sender = senders.poll()) {
                toWake = claimForClose(sender, toWake);
            }
            releaseBufferIfDrained();
        } finally {
            unlock();
        }
        for (WaitEntry entry = toWake; entry != null; entry = entry.next) {
            entry.waiter.wake();
        }
    }

    /**
     * Claims a waiting thread, which will then find the channel closed. If the thread must be woken, this method prepends the thread's
     * entry to the {@code toWake} list. Reusing the entry avoids allocating memory during a close. Returns the new head of the list.
     */
    private static @Nullable WaitEntry claimForClose(WaitEntry entry, @Nullable WaitEntry toWake) {
        entry.element = DRAINED;
        if (entry.waiter.claim(entry.index) != ChannelWaiter.ClaimResult.PARKED) {
            return toWake;
        }
        entry.next = toWake;
        return entry;
    }

    boolean isClosed() {
        return closed;
    }

    @Nullable Throwable cause() {
        return cause;
    }

    int size() {
        lock();
        try {
            return buffer.size();
        } finally {
            unlock();
        }
    }

    private boolean handOver(WaitEntry receiver, Object element) {
        receiver.element = element;
        if (claim(receiver)) {
            return true;
        }
        receiver.element = null;
        return false;
    }

    private boolean claim(WaitEntry entry) {
        ChannelWaiter.ClaimResult claim = entry.waiter.claim(entry.index);
        if (claim == ChannelWaiter.ClaimResult.PARKED) {
            toWake = entry.waiter;
        }
        return claim != ChannelWaiter.ClaimResult.FAILED;
    }

    private void remove(ChannelWaitQueue queue, WaitEntry entry) {
        lock();
        try {
            queue.remove(entry);
        } finally {
            unlock();
        }
    }

    void lock() {
        senders.lock();
        receivers.lock();
    }

    void unlock() {
        ChannelWaiter waiter = releaseLocks();
        if (waiter != null) {
            waiter.wake();
        }
    }

    /** Releases both locks and returns the thread that the caller must wake, if any. */
    @Nullable ChannelWaiter releaseLocks() {
        ChannelWaiter waiter = toWake;
        if (waiter != null) {
            toWake = null;
        }
        receivers.unlock();
        senders.unlock();
        return waiter;
    }

    @Override
    public String toString() {
        lock();
        try {
            return buffer.toString();
        } finally {
            unlock();
        }
    }
}
