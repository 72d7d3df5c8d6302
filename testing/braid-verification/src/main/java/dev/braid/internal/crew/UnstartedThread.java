package dev.braid.internal.crew;

/** Stands in for the threads of a crew when other threads run their bodies. */
public final class UnstartedThread extends Thread {

    @Override
    public void start() {}
}
