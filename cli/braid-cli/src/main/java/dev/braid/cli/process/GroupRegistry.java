package dev.braid.cli.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.braid.cli.os.Libc;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The running process groups, by the id of their leaders. Also reaps orphans that belong to none of them. */
final class GroupRegistry {

    private static final int SIGINFO_PID = 16;
    private static final long REAP_INTERVAL_NANOS = 1_000_000_000;

    private final Map<Integer, ProcessGroup> groups = new ConcurrentHashMap<>();

    /**
     * The read lock is held from the start of a process until its group is registered; the write lock while the registry must be complete.
     */
    private final ReadWriteLock startLock = new ReentrantReadWriteLock();

    /** Whether all groups were killed; none may start after that. Guarded by startLock. */
    private boolean isKilled;

    /** When orphans may be reaped again, in {@link System#nanoTime}; written by the thread that reaps them. */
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

    /** Returns the number of groups. Waits for starts in progress. */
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

    /** Reaps ended orphans that belong to no group, at most once per second, so that they do not fill the process table. */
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

    /** Returns the id of an ended child without reaping it; 0 or less if there is none. */
    private static int findEndedChild(Workspace workspace) {
        workspace.info().fill((byte) 0);
        int result = workspace.libc().waitid(Libc.P_ALL, 0, workspace.info(), Libc.WEXITED | Libc.WNOHANG | Libc.WNOWAIT);
        return result < 0 ? result : workspace.info().get(JAVA_INT, SIGINFO_PID);
    }
}
