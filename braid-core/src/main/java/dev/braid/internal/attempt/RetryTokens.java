package dev.braid.internal.attempt;

import dev.braid.RetryBudget;
import java.util.concurrent.atomic.AtomicLong;

/** The tokens of a {@link RetryBudget}: each task adds a fraction of a token, each retry takes one. Thread-safe. */
public final class RetryTokens {

    /** One token; counted in millionths, because tasks add fractions. */
    private static final long TOKEN = 1_000_000;

    private final long perTask;
    private final long capacity;

    /** The available tokens, in millionths; changed by any thread, starts at the capacity. */
    private final AtomicLong balance;

    public RetryTokens(double perTask, int capacity) {
        this.perTask = Math.round(perTask * TOKEN);
        this.capacity = capacity * TOKEN;
        this.balance = new AtomicLong(this.capacity);
    }

    public int available() {
        return (int) (balance.get() / TOKEN);
    }

    /** Adds the fraction of a token that each task earns. */
    void deposit() {
        if (perTask != 0 && balance.get() < capacity) {
            balance.accumulateAndGet(perTask, (current, added) -> Math.min(capacity, current + added));
        }
    }

    /** Takes a token for one retry; returns false if there is none. */
    boolean withdraw() {
        return balance.getAndUpdate(current -> current < TOKEN ? current : current - TOKEN) >= TOKEN;
    }
}
