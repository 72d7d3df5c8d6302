package dev.braid.internal.limit;

/** The data of a {@link dev.braid.Rate}. */
public record RateRequest(RateLimiter limiter, Cost cost) {}
