package dev.braid.internal.crew;

/** A source of the elements of a collection or an iterator, as opposed to a queue of tasks that are forked or submitted one by one. */
public interface ElementSource extends Source {

    /** Bounds claims by the buffer space that is left for results. Called before the first claim, if at all. */
    void boundBy(ClaimBound room);

    /** Returns whether a claim may return several tasks. Such a claim takes microseconds at most, because other threads wait for it. */
    boolean claimsBatches();
}
