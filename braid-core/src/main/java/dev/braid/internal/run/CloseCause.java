package dev.braid.internal.run;

/**
 * An exception with which a producer has closed a channel.
 *
 * @param cause the cause of the receivers' exceptions
 * @param thrown what the producer is known to have thrown so far: {@code cause}, or an exception that has replaced it on the way up
 */
public record CloseCause(Throwable cause, Throwable thrown) {}
