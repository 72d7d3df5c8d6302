package dev.braid.internal.limit;

import static dev.braid.internal.limit.LimitProgram.NONE;
import static java.time.Duration.ofMillis;
import static java.util.Collections.nCopies;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.Rate;
import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.limit.LimitProgram.LimitChange;
import dev.braid.internal.limit.LimitProgram.LimitUser;
import dev.braid.internal.limit.LimitProgram.LimitedCall;
import dev.braid.internal.limit.LimitProgram.PoolResize;
import dev.braid.internal.limit.LimitProgram.RateOutage;
import dev.braid.internal.limit.LimitProgram.RateResize;
import dev.braid.internal.limit.LimitProgram.RateSpec;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;

/**
 * Runs a {@link LimitProgram} in virtual time, and checks the program's limits whenever no thread can run. Needs no locks, because virtual
 * time runs one thread at a time.
 */
final class LimitChecker {

    /**
     * The waiting time that counts as starvation. Batches run until all other users have finished, so a starved attempt eventually exceeds
     * any threshold.
     */
    private static final Duration STARVED = Duration.ofHours(2);

    enum LimitFault { HANG, STARVATION, NEEDLESS_WAIT, UNCOUNTED_WAITER, BOUND_EXCEEDED, LEAK }

    private record WaitingCall(LimitedCall call, long since) {}

    private final LimitProgram program;
    private final VirtualTimeHost host;
    private final Random durations;
    private final List<Permits> pools;
    private final List<Rate> rates;

    private final SequencedMap<Object, WaitingCall> waiting = new LinkedHashMap<>();
    private final Map<LimitFault, String> faults = new EnumMap<>(LimitFault.class);
    private long finiteUsers;

    private LimitChecker(LimitProgram program, long seed) {
        this.program = program;
        this.host = new VirtualTimeHost(seed);
        this.durations = new Random(seed);
        this.pools = program.pools().stream().map(pool -> Permits.of(pool.size()).withMaxWaiting(pool.maxWaiting())).toList();
        this.rates = program.rates().stream().map(LimitChecker::newRate).toList();
        this.finiteUsers = program.users().stream().filter(user -> user.attempts() != NONE).count();
    }

    /** Returns the first occurrence of each kind of fault. The seed determines the schedule of the threads. */
    static Map<LimitFault, String> check(LimitProgram program, long seed) {
        return new LimitChecker(program, seed).run();
    }

    private static Rate newRate(RateSpec rate) {
        return rate.isSlidingWindow()
                ? Rate.slidingWindow(rate.tokens(), ofMillis(rate.period()))
                : Rate.of(rate.tokens(), ofMillis(rate.period())).burst(rate.tokens());
    }

    private Map<LimitFault, String> run() {
        program.changes().forEach(change -> host.schedule(ofMillis(change.at()).toNanos(), () -> apply(change)));
        host.whenIdle(this::checkWaiters);
        Thread caller = host.caller(() -> {
            try {
                FanOut.unlimited().forEach(program.users(), this::runUser);
            } catch (InterruptedException e) {
                throw new AssertionError("unexpected interrupt", e);
            }
        });
        host.run(caller, Long.MAX_VALUE); // no limit is needed, because the starvation check stops the batches
        if (!host.uncaught().isEmpty()) {
            throw new AssertionError(program.toString(), host.uncaught().getFirst());
        }
        if (caller.isAlive()) {
            report(LimitFault.HANG, waiting.values());
        } else if (pools.stream().anyMatch(pool -> pool.inUse() > 0)) {
            report(LimitFault.LEAK, pools.stream().map(Permits::inUse).toList());
        }
        return faults;
    }

    // The program

    private void apply(LimitChange change) {
        switch (change) {
            case PoolResize(_, int pool, int size) -> pools.get(pool).resize(size);
            case RateResize(_, int rate, int tokens) -> rates.get(rate).resize(tokens);
            case RateOutage(_, int rate, int millis) -> rates.get(rate).pause(ofMillis(millis));
        }
    }

    /** Runs a user's workers. They are cancelled by losing a race. A deadline is not used, because the limits could anticipate it. */
    private void runUser(LimitUser user) throws InterruptedException {
        Context.sleep(ofMillis(user.startAt()));
        FanOut.unlimited().firstSuccess(user.cancelAfter() == NONE ? List.of(NONE) : List.of(NONE, user.cancelAfter()), millis -> {
            if (millis == NONE) {
                FanOut.unlimited().forEach(nCopies(user.workers(), user), this::runWorker);
            } else {
                Context.sleep(ofMillis(millis));
            }
            return millis;
        });
        finiteUsers -= user.attempts() == NONE ? 0 : 1;
    }

    private void runWorker(LimitUser user) throws InterruptedException {
        for (int i = 0; i < user.attempts() && finiteUsers > 0 && !faults.containsKey(LimitFault.STARVATION); i++) {
            try {
                run(user.call());
            } catch (DeadlineExceededException | QueueFullException _) {
                Context.sleep(ofMillis(user.call().millis()));
            }
        }
    }

    private void run(LimitedCall call) throws InterruptedException {
        var attempt = new Object();
        waiting.put(attempt, new WaitingCall(call, host.nanoTime()));
        try {
            policyFor(call).run(() -> {
                waiting.remove(attempt);
                Context.sleep(ofMillis(call.millis() / 2 + durations.nextInt(call.millis())));
                if (call.nested() != null) {
                    run(call.nested());
                }
            });
        } finally {
            waiting.remove(attempt);
        }
    }

    private FanOut policyFor(LimitedCall call) {
        List<Permits> permits = new ArrayList<>();
        call.weights().forEach((pool, weight) -> permits.add(pools.get(pool).weighing(_ -> weight)));
        List<Rate> tokens = new ArrayList<>();
        call.costs().forEach((rate, cost) -> tokens.add(rates.get(rate).weighing(_ -> cost)));
        FanOut policy = call.timeout() == NONE ? FanOut.unlimited() : FanOut.unlimited().withTimeout(ofMillis(call.timeout()));
        policy = permits.isEmpty() ? policy : policy.withPermits(permits.removeFirst(), permits.toArray(Permits[]::new));
        return tokens.isEmpty() ? policy : policy.withRate(tokens.removeFirst(), tokens.toArray(Rate[]::new));
    }

    // The checks

    private void checkWaiters() {
        int[] heaviest = new int[pools.size()];
        for (WaitingCall waiter : waiting.values()) {
            waiter.call.weights().forEach((pool, weight) -> heaviest[pool] = Math.max(heaviest[pool], weight));
        }
        int mayBeUnqueued = 0;
        for (WaitingCall waiter : waiting.values()) {
            if (host.nanoTime() - waiter.since > STARVED.toNanos()) {
                report(LimitFault.STARVATION, waiter);
            }
            if (hasFreePools(waiter.call, heaviest) && hasFreeRates(waiter.call)) {
                report(LimitFault.NEEDLESS_WAIT, waiter);
            }
            mayBeUnqueued += isFreeOfChargeButPaused(waiter.call) ? 1 : 0;
        }
        int[] queues = pools.stream().mapToInt(Permits::waiting).toArray();
        int queued = Arrays.stream(queues).sum() + rates.stream().mapToInt(rate -> limiterOf(rate).waiting()).sum();
        if (queued > waiting.size() || queued < waiting.size() - mayBeUnqueued) {
            report(LimitFault.UNCOUNTED_WAITER, queued + " in the queues, of " + waiting.size());
        }
        for (int pool = 0; pool < queues.length; pool++) {
            if (queues[pool] > program.pools().get(pool).maxWaiting()) {
                report(LimitFault.BOUND_EXCEEDED, queues[pool] + " at pool " + pool);
            }
        }
    }

    /**
     * Returns whether the call's pools have enough free permits. Permits that may be accumulating for a heavier waiter do not count as
     * free.
     */
    private boolean hasFreePools(LimitedCall call, int[] heaviest) {
        return call.weights().entrySet().stream().allMatch(need -> {
            Permits pool = pools.get(need.getKey());
            return need.getValue() == 0 || pool.available() >= Math.min(pool.total(), heaviest[need.getKey()]);
        });
    }

    /** Returns whether a new attempt that needs only these rates would start at once. */
    private boolean hasFreeRates(LimitedCall call) {
        return call.costs().entrySet().stream().allMatch(need -> isFree(need.getKey(), need.getValue()));
    }

    /** Returns whether the call has a cost of zero at a paused rate limit. Such a call waits for the pause to end without queueing. */
    private boolean isFreeOfChargeButPaused(LimitedCall call) {
        return call.costs().entrySet().stream().anyMatch(need -> need.getValue() == 0 && !isFree(need.getKey(), 0));
    }

    private boolean isFree(int rate, int cost) {
        RateLimiter limiter = limiterOf(rates.get(rate));
        return limiter.expectedWait(limiter.now(host), cost, Long.MAX_VALUE, null) == 0;
    }

    private static RateLimiter limiterOf(Rate rate) {
        return AttemptAccess.RATE.get().apply(rate).limiter();
    }

    private void report(LimitFault fault, Object detail) {
        faults.computeIfAbsent(fault, _ -> "after " + host.elapsed().toMillis() + " ms: " + detail);
    }
}
