package dev.braid.internal.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.limit.RateCopies.ReadCount;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The context of a part's attempt that has a rate limit. It keeps the attempt within the quota when the attempt <em>reads</em> the result
 * of another part, which may take arbitrarily long. Thread-safe, because the tasks of a nested call can read parts too.
 *
 * <p>The part may call its service before, between or after its reads, and Braid cannot see when. Each of these moments therefore has a
 * limiter of its own: the rate itself counts the start, and one of its {@link RateCopies} counts the first read, another the second, and so
 * on. Every limiter counts an attempt once, so together they allow the full rate, and pace only attempts that have bunched up.
 *
 * <p>One more copy makes the parts share the quota with all other attempts. It counts every attempt of the rate at its <em>last</em> such
 * moment, which is the start unless the attempt reads a part. A part that has to wait again gets its tokens of that copy refunded.
 *
 * <p>An attempt does not pass that copy while its function is {@linkplain ReadCount expected} to wait again. If it did, a token would stay
 * unused for the length of each wait, and a dependency of half the period would cost a third of the throughput.
 *
 * <p>A single limiter cannot do all this. New tokens after a wait charge parts twice: at 90% of a quota and with a dependency of 700 ms,
 * 16 to 30% of the calls missed a two-second deadline. A refund before the wait lifts the limit for parts that call their service first.
 */
public final class PartTokens extends ContextNode {

    private final RateClaim[] claims;
    private final ReadCount readCount;
    private final Object lock = new Object();

    // Written before the function starts.
    private Requester requester = () -> PartTokens.class;
    private long ticket;

    /** The parts that the attempt has read. Reading one of them again changes nothing. */
    @GuardedBy("lock")
    private final Set<Object> read = new HashSet<>();

    /** The number of the latest read that had to wait, counting from 1. */
    @GuardedBy("lock")
    private int lastWait;

    /** Overload control learns the outcome of these acquisitions when the attempt finishes. */
    @GuardedBy("lock")
    private final List<RateAcquisition> acquisitions = new ArrayList<>();

    /** Whether a thread is acquiring tokens. The attempt's other threads wait for it in {@link #followers}. */
    @GuardedBy("lock")
    private boolean isAcquiring;

    @GuardedBy("lock")
    private final IntrusiveList<Waiter> followers = new IntrusiveList<>();

    private record ResumingPart(Object policy, boolean isNewPolicy) implements Requester {

        @Override
        public boolean pausesTaskTimeout() {
            return true;
        }
    }

    PartTokens(ContextNode parent, RateClaim[] claims, Class<?> function) {
        super(parent);
        this.claims = claims;
        for (RateClaim claim : claims) {
            claim.limiter.requireCopies(host());
        }
        synchronized (claims[0].limiter) {
            this.readCount = claims[0].limiter.requireCopies(host()).readCountOf(function);
        }
    }

    boolean isExpectedToWait() {
        return readCount.exceeds(0);
    }

    /** {@code arrival} is the attempt's position in arrival order, which it keeps when it resumes. */
    void onStarted(Requester ofStart, long arrival) {
        requester = new ResumingPart(ofStart.policy(), ofStart.isNewPolicy());
        ticket = arrival;
    }

    public boolean hasRead(Object part) {
        synchronized (lock) {
            return read.contains(part);
        }
    }

    /** Records that the attempt is waiting for {@code part}, so its last read is still to come. */
    public void onWaiting(Object part) {
        synchronized (lock) {
            if (!read.contains(part) && !isCompleted()) {
                lastWait = read.size() + 1;
                for (RateClaim claim : claims) {
                    claim.refundLastCopy();
                }
            }
        }
    }

    /**
     * Waits until the attempt may continue with the result of {@code part}. If it has to wait, throws the same exceptions as
     * {@link Waiter#await()}.
     */
    public void resumeAfter(Object part) throws InterruptedException {
        int reads = awaitTurn(part);
        if (reads == 0) {
            return;
        }
        try {
            if (claims[0].lastCopy() == null) { // otherwise, the attempt has not waited since it was counted
                acquire(part, reads);
            } else {
                markRead(part);
            }
        } finally {
            synchronized (lock) {
                isAcquiring = false;
                for (Waiter follower = followers.poll(); follower != null; follower = followers.poll()) {
                    follower.signal();
                }
            }
        }
    }

    /** Returns how many parts the attempt has read including {@code part}, or 0 if the calling thread needs no tokens. */
    private int awaitTurn(Object part) throws InterruptedException {
        while (true) {
            var waiter = new Waiter();
            synchronized (lock) {
                if (read.contains(part) || isCompleted()) {
                    return 0;
                }
                if (!isAcquiring) {
                    isAcquiring = true;
                    readCount.onWaited(lastWait);
                    return read.size() + 1;
                }
                followers.add(waiter);
            }
            waiter.await();
        }
    }

    private void acquire(Object part, int reads) throws InterruptedException {
        boolean mayBeLast = !readCount.exceeds(reads);
        var onCopies = new RateClaim[mayBeLast ? 2 * claims.length : claims.length];
        for (int i = 0; i < claims.length; i++) {
            RateLimiter original = claims[i].limiter;
            synchronized (original) {
                RateCopies copies = original.requireCopies(host());
                onCopies[i] = claims[i].newClaimOn(copies.afterRead(reads));
                if (mayBeLast) {
                    onCopies[claims.length + i] = claims[i].newClaimOn(copies.last);
                }
            }
        }
        var acquisition = new RateAcquisition(onCopies, CurrentContext.node(), ticket);
        try {
            if (!acquisition.tryCharge()) { // a cancelled part can still read a result, as long as it does not have to wait
                acquisition.acquire(requester);
            }
        } catch (Throwable thrown) {
            acquisition.onThrew();
            throw thrown;
        }
        synchronized (lock) {
            acquisitions.add(acquisition);
            for (int i = 0; i < claims.length; i++) {
                claims[i].addCopies(onCopies[i], mayBeLast ? onCopies[claims.length + i] : null);
            }
            read.add(part);
        }
    }

    private void markRead(Object part) {
        synchronized (lock) {
            read.add(part);
        }
    }

    void onSucceeded() {
        synchronized (lock) {
            readCount.onSucceeded(lastWait);
        }
        finish(RateAcquisition::onSucceeded);
    }

    void onThrew() {
        finish(RateAcquisition::onThrew);
    }

    private void finish(Consumer<RateAcquisition> report) {
        complete();
        synchronized (lock) {
            acquisitions.forEach(report);
            acquisitions.clear();
            read.clear();
        }
    }
}
