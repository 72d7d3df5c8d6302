package dev.braid.channel;

import dev.braid.internal.host.CacheLinePadding;
import dev.braid.internal.host.Spinner;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * The fast path of a channel without a buffer: hands elements over between threads that run at the same time. The first thread spins in the
 * slot; a thread from the other side looks there before it takes a lock. No thread has to be parked or woken. (Elimination: Hendler, Shavit
 * and Yerushalmi, A scalable lock-free stack algorithm, SPAA 2004.)
 */
final class RendezvousSlot extends CacheLinePadding implements FastPath {

    // `party` changes by CAS: null → P by the spinning thread P; P → null by P itself when its spin was in vain, or by the thread that
    // claims P. So exactly one thread removes a party, and if that is not P, an element passes between the two.
    //
    // A sender's party holds its element from the start. A claimed receiver waits for its element, which takes the claimer a few
    // instructions. Both spin on the element of their own party, not on `party`: the claimer is about to write `party`, and a thread that
    // spins on it would take the cache line away again.
    //
    // A party is not in a wait queue. While it spins it looks whether threads wait on the other side; a close or an interrupt is noticed
    // only when the spin ends.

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

    /** Replaces the element of a sender that was claimed. */
    private static final Object TAKEN = new Object();

    /** A pause takes as long as a handoff between two cores, so the first checks do without one. */
    private static final int CHECKS_WITHOUT_PAUSE = 20;

    private final Exchange exchange;
    private final ChannelWaitQueue senders;
    private final ChannelWaitQueue receivers;

    /** How often the queued threads are passed over. Updated without a lock, so the bound is approximate. */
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
         * For a sender its element, then {@link #TAKEN}; for a receiver null, then the element it receives. Changed once, by the claimer:
         * the change ends the party's wait.
         */
        private @Nullable Object element;

        Party(boolean isSender, @Nullable Object element) {
            this.isSender = isSender;
            this.element = element;
        }
    }

    @Override
    public Exchange.@Nullable SendResult trySend(Object element) {
        return isTurnOf(receivers) ? null : deliver(claimParty(false), element);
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
        return isTurnOf(senders) ? null : takeElement(claimParty(true));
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

    /** Whether it is the turn of the threads in the queue, not of a party in the slot. */
    private boolean isTurnOf(ChannelWaitQueue waiting) {
        return !waiting.isEmpty() && !bargingLimit.tryBarge();
    }

    /** Claims the party in the slot if it is on the given side; null if there is none. */
    private @Nullable Party claimParty(boolean isSender) {
        Party found = party;
        return found == null ? null : claim(found, isSender);
    }

    /** Claims this party; null if it is on the other side or has left. */
    private @Nullable Party claim(Party found, boolean isSender) {
        // The channel was open while the party was in the slot, so this hand-over may count as done before a close.
        return found.isSender == isSender && !exchange.isClosed() && PARTY.compareAndSet(this, found, null) ? found : null;
    }

    private static Exchange.@Nullable SendResult deliver(@Nullable Party receiver, Object element) {
        if (receiver == null) {
            return null;
        }
        ELEMENT.setRelease(receiver, element);
        return Exchange.SendResult.SENT;
    }

    /** Returns the claimed sender's element and ends its wait. */
    private static @Nullable Object takeElement(@Nullable Party sender) {
        if (sender == null) {
            return null;
        }
        Object element = sender.element;
        ELEMENT.setRelease(sender, TAKEN);
        return element;
    }

    /**
     * Spins until this thread's party is claimed, the budget is spent, or threads wait in the queue. Returns whether it was claimed.
     *
     * @param initialElement the party's element before a claim, which changes it
     */
    private boolean spinUntilClaimed(Party self, @Nullable Object initialElement, Spinner spin, int budget, ChannelWaitQueue waiting) {
        long deadline = Spinner.deadline(budget);
        for (int checks = 0; ELEMENT.getAcquire(self) == initialElement; checks++) {
            if (!waiting.isEmpty() || (checks >= CHECKS_WITHOUT_PAUSE && !Spinner.pause(deadline, 0))) {
                if (PARTY.compareAndSet(this, self, null)) {
                    spin.learn(false);
                    return false;
                }
                break; // claimed at the last moment
            }
        }
        spin.learn(true);
        return true;
    }

    /** Returns the element of a claimed receiver, as soon as the claimer has written it. */
    private static Object awaitElement(Party receiver) {
        Object element = ELEMENT.getAcquire(receiver);
        for (long spin = 0; element == null; element = ELEMENT.getAcquire(receiver)) {
            spin = Spinner.backOff(spin);
        }
        return element;
    }
}
