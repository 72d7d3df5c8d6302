package dev.braid.verification.soak;

import dev.braid.Permits;
import dev.braid.Rate;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The permits and the rate limit that all runs in a soak test share. This class counts usage independently of Braid, to check that both
 * limits are enforced.
 */
final class SharedLimits {

    private static final int PERMIT_COUNT = 16;
    private static final int PER_SECOND = 20_000;
    private static final int BURST = 100;

    static final Permits PERMITS = Permits.of(PERMIT_COUNT).withName("shared");
    static final Rate RATE = Rate.of(PER_SECOND, Duration.ofSeconds(1)).burst(BURST);

    private final Findings findings;
    private final AtomicInteger heldPermits = new AtomicInteger();
    private final AtomicLong rateTurns = new AtomicLong();
    private final long start = System.nanoTime();

    SharedLimits(Findings findings) {
        this.findings = findings;
    }

    /** Records the start of an attempt, which holds its permits at this point. */
    void attemptStarted(Shape shape) {
        PolicyShape policies = shape.policies();
        int now = heldPermits.addAndGet(policies.weight());
        if (now > PERMIT_COUNT) {
            findings.add("P8 more permits are held than exist: " + now, shape);
        }
        if (policies.rate()) {
            rateTurns.incrementAndGet();
        }
    }

    /** Records the end of an attempt. */
    void attemptEnded(Shape shape) {
        heldPermits.addAndGet(-shape.policies().weight());
    }

    /** Checks that all permits were released and that the rate limit was not exceeded. No run may be in progress. */
    void check() {
        if (PERMITS.available() != PERMIT_COUNT || heldPermits.get() != 0) {
            findings.add("permits are lost: " + PERMITS.available() + " of " + PERMIT_COUNT + " are left, and " + heldPermits + " held");
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        if (rateTurns.get() > BURST + seconds * PER_SECOND + 1) {
            findings.add("the rate is exceeded: %,d attempts in %.3f s".formatted(rateTurns.get(), seconds));
        }
    }
}
