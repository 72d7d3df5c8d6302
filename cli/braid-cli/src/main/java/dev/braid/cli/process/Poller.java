package dev.braid.cli.process;

import dev.braid.cli.os.Libc;
import dev.braid.cli.os.NativeBuffer;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Wakes threads that are waiting on file descriptors. A single daemon platform thread blocks in {@code epoll_wait}, so that virtual threads
 * can simply park. Events are edge-triggered, so a woken thread must read all available data. Closing a descriptor unregisters it.
 *
 * <p>Events identify their waker by an ID that is never reused. A descriptor number would not work, because it can be closed and reassigned
 * to another file while an event is still in flight.
 */
final class Poller implements AutoCloseable {

    private static final int ADD = 1;
    private static final int MODIFY = 3;
    private static final int READABLE_BY_EDGE = 1 | 1 << 31;
    private static final int ERRORS_ONLY_BY_EDGE = 1 << 31;

    /** {@code EPOLLHUP} alone, which means that an empty pipe was closed. It is ignored, because the process's exit wakes the thread. */
    private static final int HANG_UP_ONLY = 0x10;

    /** {@code struct epoll_event} is packed only on x86-64. */
    private static final boolean PACKED = System.getProperty("os.arch", "").matches("amd64|x86_64");

    private static final int EVENT_SIZE = PACKED ? 12 : 16;
    private static final int DATA_OFFSET = PACKED ? 4 : 8;
    private static final int MAX_EVENTS = 256;
    private static final long CLOSE_ID = 0;

    private final int epoll;
    private final int closePipe;
    private final Map<Long, Runnable> wakers = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong(CLOSE_ID);

    Poller() {
        Workspace workspace = new Workspace();
        Libc libc = workspace.libc();
        this.epoll = libc.epollCreate();
        int piped = libc.pipe(workspace.ints());
        if (epoll < 0 || piped < 0) {
            throw new IllegalStateException("cannot wait for processes: " + libc.describe(Math.min(epoll, piped)));
        }
        int watched = workspace.firstInt();
        this.closePipe = workspace.secondInt();
        watchReadable(workspace, CLOSE_ID, watched);
        Thread.ofPlatform().daemon().name("braid-poller").start(() -> pollUntilClosed(watched));
    }

    private void pollUntilClosed(int watched) {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            NativeBuffer events = NativeBuffer.allocate(MAX_EVENTS * EVENT_SIZE);
            boolean open = true;
            while (open) {
                int count = libc.epollWait(epoll, events.segment(), MAX_EVENTS, -1);
                for (int i = 0; i < count; i++) {
                    int kinds = events.view().getInt(i * EVENT_SIZE);
                    long id = events.view().getLong(i * EVENT_SIZE + DATA_OFFSET);
                    if (kinds != HANG_UP_ONLY || id == CLOSE_ID) {
                        wake(id);
                    }
                    open &= id != CLOSE_ID;
                }
            }
            libc.close(watched);
            libc.close(epoll);
        }
    }

    /** Runs a waker, and catches its exceptions so that they cannot affect other wakers. */
    private void wake(long id) {
        Runnable waker = wakers.get(id);
        if (waker != null) {
            try {
                waker.run();
            } catch (RuntimeException e) {
                Thread.currentThread().getThreadGroup().uncaughtException(Thread.currentThread(), e);
            }
        }
    }

    /** Registers a waker and returns its ID, which is valid until {@link #unregister} is called. */
    long register(Runnable waker) {
        long id = ids.incrementAndGet();
        wakers.put(id, waker);
        return id;
    }

    void unregister(long id) {
        wakers.remove(id);
    }

    /** Watches descriptors for input. Returns false if one of them cannot be watched, for example for lack of memory. */
    boolean watchReadable(Workspace workspace, long id, int... fds) {
        MemorySegment event = event(workspace, READABLE_BY_EDGE, id);
        boolean areWatched = true;
        for (int fd : fds) {
            areWatched &= workspace.libc().epollControl(epoll, ADD, fd, event) == 0;
        }
        return areWatched;
    }

    /** Suspends input events for a watched descriptor. */
    void mute(Workspace workspace, long id, int fd) {
        workspace.libc().epollControl(epoll, MODIFY, fd, event(workspace, ERRORS_ONLY_BY_EDGE, id));
    }

    /** Reverts {@link #mute}. Input that has arrived in the meantime causes an event. */
    void unmute(Workspace workspace, long id, int fd) {
        workspace.libc().epollControl(epoll, MODIFY, fd, event(workspace, READABLE_BY_EDGE, id));
    }

    /** Watches the write end of a pipe, and runs the waker when the last reader closes the pipe. Has no effect on other file types. */
    void watchErrors(Workspace workspace, int fd, long id) {
        workspace.libc().epollControl(epoll, ADD, fd, event(workspace, ERRORS_ONLY_BY_EDGE, id));
    }

    private static MemorySegment event(Workspace workspace, int events, long id) {
        workspace.event().view().putInt(0, events).putLong(DATA_OFFSET, id);
        return workspace.event().segment();
    }

    /** Stops the polling thread, which closes its descriptors as it exits. */
    @Override
    public void close() {
        try (Arena arena = Arena.ofConfined()) {
            new Libc(arena).close(closePipe);
        }
    }
}
