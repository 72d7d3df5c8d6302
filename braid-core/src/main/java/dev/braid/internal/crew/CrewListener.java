package dev.braid.internal.crew;

/** Receives the changes in a crew's activity. All methods must be fast and must not throw. */
public interface CrewListener {

    CrewListener NONE = new CrewListener() {};

    /** As many threads are active as the limit allows. Called each time one more would be started. */
    default void onLimitReached() {}

    /** No thread is active at the moment: all claimed tasks have ended. Called by the last thread that left. */
    default void onIdle() {}

    /** The crew has closed: no task runs and none will. Called once, by the last thread to leave. */
    default void onClosed() {}
}
