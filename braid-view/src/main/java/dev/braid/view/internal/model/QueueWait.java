package dev.braid.view.internal.model;

/**
 * A finished wait for permits or a rate limit.
 *
 * @param reason for example, {@code waiting for database permits (20 in use, 143 waiting)}
 */
public record QueueWait(String reason, long nanos) {}
