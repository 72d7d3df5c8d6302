package dev.braid.cli.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.braid.cli.os.Libc;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Tracks the running process groups by their leader's PID. Also reaps orphans that do not belong to any of these groups. */
final class GroupRegistry {

    private static final int SIGINFO_PID = 16;
    private static final long REAP_INTERVAL_NANOS = 1_000_000_000;

    private final Map<Integer, ProcessGroup> groups = new ConcurrentHashMap<>();

    /**
     * The read lock is held from spawning a process until its group is registered. Operations that must see every group take the write
     * lock.
     */
    private final ReadWriteLock startLock = new ReentrantReadWriteLock();

    /** Set by {@link #killAll} to prevent further processes from starting. Guarded by startLock. */
    private boolean isKilled;

    /** The earliest {@link System#nanoTime} at which to reap orphans again; written by the reaping thread. */
    private final AtomicLong nextReapNanos = new AtomicLong(System.nanoTime() + REAP_INTERVAL_NANOS);

    /** Starts a process. */
    @FunctionalInterface
    interface Starter {
        ProcessGroup run() throws SpawnException;
    }

    ProcessGroup add(Starter start) throws SpawnException {
        startLock.readLock().lock();
        try {
            if (isKilled) {
                throw new IllegalStateException("all processes were killed");
            }
            ProcessGroup group = start.run();
            groups.put(group.pid(), group);
            return group;
        } finally {
            startLock.readLock().unlock();
        }
    }

    void remove(ProcessGroup group) {
        groups.remove(group.pid(), group);
    }

    /** Returns the number of groups, after waiting for any processes that are being spawned. */
    int size() {
        startLock.writeLock().lock();
        try {
            return groups.size();
        } finally {
            startLock.writeLock().unlock();
        }
    }

    void killAll() {
        startLock.writeLock().lock();
        try {
            isKilled = true;
            groups.values().forEach(ProcessGroup::kill);
        } finally {
            startLock.writeLock().unlock();
        }
    }

    void signalAll(int signal) {
        startLock.writeLock().lock();
        try {
            groups.values().forEach(group -> group.signal(signal));
        } finally {
            startLock.writeLock().unlock();
        }
    }

    /** Reaps orphaned zombie processes so that they do not fill the process table. Runs at most once per second. */
    void reapOrphans(Workspace workspace) {
        long now = System.nanoTime();
        long due = nextReapNanos.get();
        if (now - due < 0 || !nextReapNanos.compareAndSet(due, now + REAP_INTERVAL_NANOS) || !startLock.writeLock().tryLock()) {
            return;
        }
        try {
            for (int pid; (pid = findEndedChild(workspace)) > 0 && !groups.containsKey(pid); ) {
                workspace.libc().waitpid(pid, workspace.ints(), Libc.WNOHANG);
            }
        } finally {
            startLock.writeLock().unlock();
        }
    }

    /** Returns the PID of a child that has exited, without reaping it. Returns 0 or less if there is no such child. */
    private static int findEndedChild(Workspace workspace) {
        workspace.info().fill((byte) 0);
        int result = workspace.libc().waitid(Libc.P_ALL, 0, workspace.info(), Libc.WEXITED | Libc.WNOHANG | Libc.WNOWAIT);
        return result < 0 ? result : workspace.info().get(JAVA_INT, SIGINFO_PID);
    }
}
