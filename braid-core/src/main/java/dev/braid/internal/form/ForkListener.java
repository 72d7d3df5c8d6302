package dev.braid.internal.form;

/** A listener for the completion of individual forks in a scope. */
interface ForkListener {

    /** Called once for each fork when it reaches its final state, by the thread that ran or dropped the fork. */
    void onEnded(ForkTask<?, ?> fork);

    /** Returns whether the scope continues after this failure of a fork. */
    default boolean tolerates(Throwable failure) {
        return false;
    }
}
