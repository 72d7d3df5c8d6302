package dev.braid.internal.context;

/** A deadline that can be postponed. A context that has one shares it with its descendants, in addition to their fixed deadlines. */
public interface MovingDeadline {

    /** Returns the deadline as of now, or an enclosing one if that is earlier. Never decreases. */
    long dueNanos();
}
