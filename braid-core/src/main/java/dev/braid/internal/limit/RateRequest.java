package dev.braid.internal.limit;

/** The limiter and cost behind a {@link dev.braid.Rate}. */
public record RateRequest(RateLimiter limiter, Cost cost) {}
