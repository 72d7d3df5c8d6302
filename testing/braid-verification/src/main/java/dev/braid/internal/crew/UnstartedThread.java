package dev.braid.internal.crew;

/** A thread that never starts. Lets a test run a crew's worker loops on the test's own threads. */
public final class UnstartedThread extends Thread {

    @Override
    public void start() {}
}
