package dev.braid.clients.program;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;

import dev.braid.FanOut;
import dev.braid.Retry;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;

/**
 * One way to use a client library: a policy, a task that sends one request and returns the reply's text, and the client that all tasks
 * share.
 */
public record Program(FanOut policy, Callable<String> task, Closeable client, IntSupplier waitingForPermits) {

    /**
     * The maximum time to wait for a server. This value also replaces the clients' short default timeouts. It exceeds the build's timeout,
     * so it can never expire and affect the outcome of a test.
     */
    static final Duration MAX_WAIT = ofHours(1);

    static final Retry RETRY = Retry.times(2).backoff(ofMillis(50), 2.0).jitter(0.2).onTimeout();

    Program(FanOut policy, Callable<String> task, Closeable client) {
        this(policy, task, client, () -> 0);
    }

    static Program naive(Callable<String> task, Closeable client) {
        return new Program(FanOut.limit(8).withRetry(Retry.times(2).on(IOException.class)), task, client);
    }
}
