package dev.braid.property;

import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.RetryBudget;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Holds the permits, rate limit and retry budget that all runs in a tree share, and checks that the runs never exceed those limits. */
final class SharedLimits {

    /** The maximum decorrelated backoff, as a multiple of the initial backoff. */
    static final int MAX_PAUSE_FACTOR = 4;

    private static final Duration RATE_PERIOD = Duration.ofMillis(10);
    private static final int RATE_PERMITS = 2;
    private static final int MAX_RATE_PERMITS = 4;
    private static final int BUDGET = 2;
    private static final double BUDGET_FRACTION = 0.5;

    /**
     * The start of a rate-limited attempt.
     *
     * @param spent the total CPU time that threads had used by then, in nanoseconds
     * @param earned the tokens that the rate had replenished by then, multiplied by its period in nanoseconds
     */
    private record RateLimitedStart(long at, long spent, long earned) {}

    private final VirtualTimeHost host;
    private final int total;
    private final int burst;
    private final Permits permits;
    private final Rate rate;
    private final Random rateChanges;
    private final RetryBudget budget = RetryBudget.of(BUDGET_FRACTION, BUDGET);
    private final List<RateLimitedStart> turns = new ArrayList<>();

    /** How many permits the running attempts hold. */
    private int held;

    private int deposits;
    private int withdrawals;

    SharedLimits(Tree tree, VirtualTimeHost host) {
        this.host = host;
        this.total = tree.permits();
        this.burst = tree.burst();
        this.permits = Permits.of(total);
        this.rate = Rate.of(RATE_PERMITS, RATE_PERIOD).burst(burst);
        this.rateChanges = new Random(tree.schedule());
    }

    long now() {
        return host.time();
    }

    Permits permits(int weight) {
        return permits.weighing(Math.min(weight, total));
    }

    Rate rate() {
        return rate;
    }

    RetryBudget budget() {
        return budget;
    }

    /** Records that an attempt has taken permits. */
    void recordPermitsTaken(Call call, int weight) {
        held += Math.min(weight, total);
        call.require(held <= total, "permits: no more are held than the pool has", held);
    }

    /** Records that an attempt is about to release its permits. */
    void recordPermitsReturned(int weight) {
        held -= Math.min(weight, total);
    }

    /** Records the start of a rate-limited attempt, and checks that the rate has not been exceeded. Some attempts then resize the rate. */
    void recordRateLimitedStart(Call call) {
        long earned = turns.isEmpty() ? 0 : turns.getLast().earned() + (now() - turns.getLast().at()) * rate.limit();
        turns.add(new RateLimitedStart(now(), host.spent(), earned));
        for (int i = 0; i < turns.size(); i++) {
            // Allow for CPU time: a busy thread delays attempts that already have their tokens, so those attempts may start closer
            // together.
            long allowed = earned - turns.get(i).earned() + (turns.get(i).spent() + 1) * MAX_RATE_PERMITS;
            int begun = turns.size() - i;
            boolean isWithinRate = (begun - burst) * RATE_PERIOD.toNanos() <= allowed;
            call.require(isWithinRate, "rate: no more attempts begin in any period than it allows", begun, now() - turns.get(i).at());
        }
        if (rateChanges.nextInt(3) == 0) {
            rate.resize(rateChanges.nextInt(1, MAX_RATE_PERMITS + 1));
        }
    }

    /** Records the start of a task, which adds to the retry budget. */
    void recordDeposit() {
        deposits++;
    }

    /** Records a retry, which the budget has allowed. */
    void recordWithdrawal(Call call) {
        withdrawals++;
        call.require(withdrawals <= BUDGET + BUDGET_FRACTION * deposits, "no more retries than the budget allows", withdrawals, deposits);
    }

    /** Checks that no held permit is reported as available. Called when all threads are blocked. */
    void checkIdle(Call root) {
        root.require(permits.available() <= total - held, "permits: a held permit is not available", permits.available(), held);
    }

    /** Checks that all permits have been released once the tree has finished. */
    void check(Call root) {
        root.require(permits.available() == total, "permits: all are returned", permits.available());
        root.require(held == 0, "permits: no attempt holds any", held);
    }
}
