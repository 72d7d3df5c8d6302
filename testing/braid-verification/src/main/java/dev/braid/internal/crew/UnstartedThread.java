package dev.braid.internal.crew;

/** A thread that never starts, for tests that run a crew's worker loops on their own threads. */
public final class UnstartedThread extends Thread {

    @Override
    public void start() {}
}
