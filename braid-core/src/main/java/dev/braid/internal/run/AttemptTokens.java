package dev.braid.internal.run;

/** The rate limit tokens of a running attempt. This layer only stores them, so that a remote call can access them. */
public interface AttemptTokens {

    long nanosSinceCharge();
}
