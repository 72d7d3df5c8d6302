package dev.braid.cli.input;

import dev.braid.cli.os.ByteStore;
import dev.braid.cli.os.MemoryLimits;
import dev.braid.cli.os.NativeMemory;
import dev.braid.cli.os.TemporaryFile;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Provides the pages in which blocks are stored. They are outside the Java heap, whose limit is fixed before the options are parsed.
 *
 * <p>Pages are reference-counted, because neighboring blocks share them. They are also reused, so the pool grows only to the peak size of
 * the blocks in flight. It uses up to a third of the available memory, leaving the rest to the jobs, and then spills to a temporary file.
 * If the file cannot grow either, the reader waits for a job to release its block, or fails if no block is in use.
 *
 * <p>One thread, the reader, takes pages; any thread may open and release blocks.
 */
public final class PagePool {

    static final int PAGE_BYTES = 65_536;

    private static final int GROWTH_BYTES = 64 * PAGE_BYTES;

    /** The memory that the JVM may still need for its heap and threads. */
    private static final long RESERVE_BYTES = 64L << 20;

    /** A region of {@link #PAGE_BYTES} bytes in a store. */
    static final class Page {

        final ByteStore store;
        final long position;

        /** Guarded by the pool. */
        private int references;

        private Page(ByteStore store, long position) {
            this.store = store;
            this.position = position;
        }
    }

    private final MemoryLimits limits;
    private final Bytes directory;

    // Guarded by this. The free list has in-memory pages first and file-backed pages last.
    private final Deque<Page> free = new ArrayDeque<>();
    private final List<ByteStore> stores = new ArrayList<>();
    private int openBlocks;
    private boolean isCancelled;
    private boolean isFinished;

    // Accessed only by the reader thread.
    private long memoryBytes;
    private @Nullable TemporaryFile file;

    /** @param directory where the temporary file is created if memory is short */
    public PagePool(MemoryLimits limits, Bytes directory) {
        this.limits = limits;
        this.directory = directory;
    }

    /** Returns a page with a reference count of 1. May wait until a block is released. */
    Page take() throws IOException {
        while (!hasFreePage()) {
            int blocks = openBlocks();
            try {
                grow();
            } catch (IOException e) {
                if (blocks == 0 && !hasFreePage()) {
                    throw new IOException("a block does not fit in the " + (memoryBytes >> 20) + " MB of memory available for blocks,"
                            + " or in " + directory + " (" + e.getMessage() + "); use smaller blocks, set TMPDIR or --tmpdir to a"
                            + " directory on a disk with free space, or use --pipe-part -a FILE", e);
                }
                awaitRelease();
            }
        }
        synchronized (this) {
            Page page = free.removeFirst();
            page.references = 1;
            return page;
        }
    }

    synchronized void release(Page page) {
        if (--page.references == 0) {
            addFree(page);
        }
    }

    synchronized void openBlock(List<Page> pages) {
        openBlocks++;
        for (Page page : pages) {
            page.references++;
        }
    }

    synchronized void releaseBlock(List<Page> pages) {
        openBlocks--;
        for (Page page : pages) {
            release(page);
        }
        closeIfUnused();
        notifyAll();
    }

    /** Makes the reader fail instead of waiting for a page. */
    synchronized void cancel() {
        isCancelled = true;
        notifyAll();
    }

    /** Called by the reader when it no longer uses any page. The storage is freed once the last block has been released. */
    synchronized void finish() {
        isFinished = true;
        closeIfUnused();
    }

    private synchronized boolean hasFreePage() {
        return !free.isEmpty();
    }

    private synchronized int openBlocks() {
        return openBlocks;
    }

    /** Adds pages to the pool. Rechecks the available memory each time, because jobs and other processes compete for it. */
    private void grow() throws IOException {
        if (memoryBytes == 0 || 2 * memoryBytes + RESERVE_BYTES < limits.available()) {
            addPages(register(new NativeMemory(GROWTH_BYTES)), 0);
            memoryBytes += GROWTH_BYTES;
            return;
        }
        if (file == null) {
            if (limits.isMemoryBacked(directory)) {
                throw new IOException("its file system is also memory-backed");
            }
            file = register(new TemporaryFile(directory));
        }
        addPages(file, file.extend(GROWTH_BYTES));
    }

    private synchronized <S extends ByteStore> S register(S store) {
        stores.add(store);
        return store;
    }

    private synchronized void addPages(ByteStore store, long start) {
        for (int offset = 0; offset < GROWTH_BYTES; offset += PAGE_BYTES) {
            addFree(new Page(store, start + offset));
        }
    }

    private void addFree(Page page) {
        if (page.store instanceof NativeMemory) {
            free.addFirst(page);
        } else {
            free.addLast(page);
        }
    }

    private synchronized void awaitRelease() throws InterruptedIOException {
        try {
            while (free.isEmpty() && openBlocks > 0) {
                if (isCancelled) {
                    throw new InterruptedIOException("the input is closed");
                }
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for memory");
        }
    }

    private void closeIfUnused() {
        if (isFinished && openBlocks == 0) {
            while (!stores.isEmpty()) {
                stores.removeLast().close();
            }
        }
    }
}
