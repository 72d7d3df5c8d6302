package dev.braid.internal.attempt;

import dev.braid.RetryBudget;
import java.util.concurrent.atomic.AtomicLong;

/** The tokens of a {@link RetryBudget}: each task adds a fraction of a token, and each retry takes one. Thread-safe. */
public final class RetryTokens {

    /** The value of one whole token. Tokens are counted in millionths, because each task adds only a fraction of a token. */
    private static final long TOKEN = 1_000_000;

    private final long perTask;
    private final long capacity;

    /** The available tokens, in millionths. The balance starts at the capacity, and any thread may update it. */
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
