package dev.braid.internal.run;

/** The rate limit tokens of a running attempt. Opaque in this layer, which only keeps them where a remote call can find them. */
public interface AttemptTokens {}
