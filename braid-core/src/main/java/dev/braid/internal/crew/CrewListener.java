package dev.braid.internal.crew;

/** A listener for changes in a crew's activity. All methods must be fast and must not throw. */
public interface CrewListener {

    /** Called each time the concurrency limit prevents another thread from starting. */
    default void onLimitReached() {}

    /** Called by a thread that waits for the crew to close, each time before it parks. */
    default void beforeJoinerParks() {}

    /** Called by the last thread to leave the crew, when no thread is active and all claimed tasks have finished. */
    default void onIdle() {}

    /** Called once, by the thread that closes the crew. No task is running, and none will start. */
    default void onClosed() {}
}
