package dev.braid.internal.run;

/** The rate limit tokens of a running attempt. This layer only keeps them where a remote call can find them. */
public interface AttemptTokens {

    long nanosSinceCharge();
}
