package dev.braid.pipeline;

/**
 * Specifies which element a full {@linkplain Stages#buffer(int, Overflow, dev.braid.TaskConsumer) buffer} drops when a new element arrives.
 */
public enum Overflow {

    /** Drops the oldest element in the buffer. */
    DROP_OLDEST,

    /** Drops the element that has just arrived. */
    DROP_NEWEST
}
