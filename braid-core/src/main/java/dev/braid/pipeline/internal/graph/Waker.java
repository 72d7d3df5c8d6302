package dev.braid.pipeline.internal.graph;

/** Wakes the reader of a lane. */
@FunctionalInterface
public interface Waker {

    /**
     * Wakes the reader after an element or the end signal has been written. A volatile write or a full fence must precede this call. Does
     * not block.
     */
    void wake();
}
