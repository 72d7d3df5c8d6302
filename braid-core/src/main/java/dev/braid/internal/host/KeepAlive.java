package dev.braid.internal.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/** Keeps the JVM alive for work on virtual threads, which are all daemons. One platform thread waits for as long as any hold remains. */
final class KeepAlive {

    @GuardedBy("this")
    private int holds;

    @GuardedBy("this")
    private boolean hasThread;

    /** Adds a hold, and returns the action that removes it. The action must run at most once. */
    synchronized Runnable hold() {
        Runnable release = this::release;
        if (!hasThread) {
            Thread thread = Thread.ofPlatform().daemon(false).inheritInheritableThreadLocals(false).name("braid-keep-alive")
                    .unstarted(this::awaitRelease);
            thread.setContextClassLoader(null);
            thread.start();
            hasThread = true;
        }
        holds++;
        return release;
    }

    private synchronized void release() {
        if (--holds == 0) {
            notifyAll();
        }
    }

    private synchronized void awaitRelease() {
        while (holds > 0) {
            try {
                wait();
            } catch (InterruptedException _) {
                // As in a fixed pool, an interrupt does not abandon accepted tasks.
            }
        }
        hasThread = false;
    }
}
