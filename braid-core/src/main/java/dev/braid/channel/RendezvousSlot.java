package dev.braid.channel;

import dev.braid.internal.host.CacheLinePadding;
import dev.braid.internal.host.Spinner;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * The fast path of an unbuffered channel, which hands elements over between two running threads. The first thread to arrive spins in the
 * slot, and a thread from the other side checks the slot before it takes a lock. Neither thread has to be parked or woken. This technique
 * is known as elimination (Hendler, Shavit and Yerushalmi: A scalable lock-free stack algorithm, SPAA 2004).
 */
final class RendezvousSlot extends CacheLinePadding implements FastPath {

    // `party` is changed by CAS. A thread installs its Party before it spins. The party is removed either by that thread, if the spin is
    // unsuccessful, or by another thread that claims it. Exactly one thread therefore removes each party. If a claiming thread removes it,
    // an element passes between the two threads.
    //
    // A sender's party holds its element from the start. A claimed receiver waits for its element, which the claiming thread writes a few
    // instructions later. Senders and receivers both spin on their own party's element rather than on `party`. The claiming thread is about
    // to write `party`, and spinning on that field would steal its cache line.
    //
    // A party is not in a wait queue. While spinning, the party's thread checks whether threads are queued on the other side. The thread
    // notices a closed channel or an interrupt only after it stops spinning.

    private static final VarHandle PARTY;
    private static final VarHandle ELEMENT;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            PARTY = lookup.findVarHandle(RendezvousSlot.class, "party", Party.class);
            ELEMENT = lookup.findVarHandle(Party.class, "element", Object.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The marker that replaces a sender's element once the sender has been claimed. */
    private static final Object TAKEN = new Object();

    /**
     * The number of checks that a spinning thread makes before it starts to pause between checks. The first checks skip the pause because a
     * pause takes as long as a handoff between two cores.
     */
    private static final int CHECKS_WITHOUT_PAUSE = 20;

    private final Exchange exchange;
    private final ChannelWaitQueue senders;
    private final ChannelWaitQueue receivers;

    /** Limits how often queued threads are overtaken. The count is updated without a lock, so the limit is approximate. */
    private final BargingLimit bargingLimit = new BargingLimit();

    /** The thread that spins here, or null if the slot is free. Changed by CAS, as described above. */
    private volatile @Nullable Party party;

    RendezvousSlot(Exchange exchange, ChannelWaitQueue senders, ChannelWaitQueue receivers) {
        this.exchange = exchange;
        this.senders = senders;
        this.receivers = receivers;
    }

    /** A thread that spins in the slot. */
    private static final class Party {

        final boolean isSender;

        /**
         * For a sender, this field holds the element to send, and later {@link #TAKEN}. For a receiver, it holds null, and later the
         * received element. The claiming thread writes this field once, and that write releases the spinning thread.
         */
        private @Nullable Object element;

        Party(boolean isSender, @Nullable Object element) {
            this.isSender = isSender;
            this.element = element;
        }
    }

    @Override
    public Exchange.@Nullable SendResult trySend(Object element) {
        return mustYieldTo(receivers) ? null : deliver(claimParty(false), element);
    }

    /** Sends to a receiver that spins here, or that arrives while this thread spins. Does not spin while receivers wait in the queue. */
    @Override
    public Exchange.@Nullable SendResult send(Object element, Spinner spin) {
        int budget = budget(spin, receivers);
        if (budget == 0) {
            return trySend(element);
        }
        var self = new Party(true, element);
        Party found = (Party) PARTY.compareAndExchange(this, null, self);
        if (found == null) {
            return spinUntilClaimed(self, element, spin, budget, receivers) ? Exchange.SendResult.SENT : null;
        }
        return deliver(claim(found, false), element);
    }

    @Override
    public @Nullable Object tryReceive() {
        return mustYieldTo(senders) ? null : takeElement(claimParty(true));
    }

    /** Receives from a sender that spins here, or that arrives while this thread spins. Does not spin while senders wait in the queue. */
    @Override
    public @Nullable Object receive(Spinner spin) {
        int budget = budget(spin, senders);
        if (budget == 0) {
            return tryReceive();
        }
        var self = new Party(false, null);
        Party found = (Party) PARTY.compareAndExchange(this, null, self);
        if (found == null) {
            return spinUntilClaimed(self, null, spin, budget, senders) ? awaitElement(self) : null;
        }
        return takeElement(claim(found, true));
    }

    @Override
    public boolean maySend() {
        Party found = party;
        return found != null && !found.isSender;
    }

    @Override
    public boolean mayReceive() {
        Party found = party;
        return found != null && found.isSender;
    }

    private int budget(Spinner spin, ChannelWaitQueue waiting) {
        return waiting.isEmpty() && !exchange.isClosed() ? spin.budgetNanos() : 0;
    }

    /** Returns whether the queued threads must be served before a thread that is spinning in the slot. */
    private boolean mustYieldTo(ChannelWaitQueue waiting) {
        return !waiting.isEmpty() && !bargingLimit.tryBarge();
    }

    /** Claims and returns the party in the slot. Returns null if the slot holds no party from the given side. */
    private @Nullable Party claimParty(boolean isSender) {
        Party found = party;
        return found == null ? null : claim(found, isSender);
    }

    /** Claims and returns {@code found}. Returns null if it is on the wrong side or has left the slot, or if the channel is closed. */
    private @Nullable Party claim(Party found, boolean isSender) {
        // The channel was open while the party was in the slot, so this handoff can be linearized before a concurrent close.
        return found.isSender == isSender && !exchange.isClosed() && PARTY.compareAndSet(this, found, null) ? found : null;
    }

    private static Exchange.@Nullable SendResult deliver(@Nullable Party receiver, Object element) {
        if (receiver == null) {
            return null;
        }
        ELEMENT.setRelease(receiver, element);
        return Exchange.SendResult.SENT;
    }

    /** Returns the claimed sender's element and releases the sender from its spin. */
    private static @Nullable Object takeElement(@Nullable Party sender) {
        if (sender == null) {
            return null;
        }
        Object element = sender.element;
        ELEMENT.setRelease(sender, TAKEN);
        return element;
    }

    /**
     * Spins until this thread's party is claimed, the spin budget is spent, or the {@code waiting} queue becomes non-empty. Returns whether
     * the party was claimed.
     *
     * @param initialElement the initial value of the party's element; any other value means that the party has been claimed
     */
    private boolean spinUntilClaimed(Party self, @Nullable Object initialElement, Spinner spin, int budget, ChannelWaitQueue waiting) {
        long deadline = Spinner.deadline(budget);
        for (int checks = 0; ELEMENT.getAcquire(self) == initialElement; checks++) {
            if (!waiting.isEmpty() || (checks >= CHECKS_WITHOUT_PAUSE && !Spinner.pause(deadline, 0))) {
                if (PARTY.compareAndSet(this, self, null)) {
                    spin.recordOutcome(false);
                    return false;
                }
                break; // claimed at the last moment
            }
        }
        spin.recordOutcome(true);
        return true;
    }

    /** Waits until the claiming thread has delivered an element to {@code receiver}, and returns that element. */
    private static Object awaitElement(Party receiver) {
        Object element = ELEMENT.getAcquire(receiver);
        for (long spin = 0; element == null; element = ELEMENT.getAcquire(receiver)) {
            spin = Spinner.backOff(spin);
        }
        return element;
    }
}
