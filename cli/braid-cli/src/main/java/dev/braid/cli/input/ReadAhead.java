package dev.braid.cli.input;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Pieces of an input that a daemon thread has read ahead. Reads of standard input cannot be interrupted, so no other thread should block in
 * one.
 */
final class ReadAhead<T> {

    private record Piece<T>(T content, long size) {}

    private final long maxSize;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    // Guarded by lock.
    private final Queue<Piece<T>> pieces = new ArrayDeque<>();
    private long size;
    private boolean isFinished;
    private boolean isClosed;
    private @Nullable String problem;

    /** @param maxSize the reader waits while the pieces are larger than this in total */
    ReadAhead(long maxSize) {
        this.maxSize = maxSize;
    }

    /** @param reader reads the whole input, {@linkplain #add adds} its pieces and {@linkplain #finish finishes} */
    void start(Runnable reader) {
        Thread.ofPlatform().daemon().name("braid-input").start(() -> {
            try {
                reader.run();
            } catch (RuntimeException | Error e) {
                finish("the input could not be read: " + e); // otherwise the run would wait forever
                throw e;
            }
        });
    }

    /** Waits for room and adds a piece. Returns false if the input is closed. */
    boolean add(T content, long contentSize) {
        lock.lock();
        try {
            awaitRoom();
            pieces.add(new Piece<>(content, contentSize));
            size += contentSize;
            changed.signalAll();
            return !isClosed;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until a piece can be added. Returns false if the input is closed. */
    boolean awaitRoom() {
        lock.lock();
        try {
            while (size > maxSize && !isClosed) {
                changed.awaitUninterruptibly();
            }
            return !isClosed;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Marks the input as read.
     *
     * @param why the reason if it could not be read to its end; otherwise null
     */
    void finish(@Nullable String why) {
        lock.lock();
        try {
            problem = why;
            isFinished = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    boolean isEmpty() {
        lock.lock();
        try {
            return pieces.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the waits of both threads. Pieces that were read can still be taken. */
    void close() {
        lock.lock();
        try {
            isClosed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for the next piece. Returns null at the end.
     *
     * @throws InputException if the input could not be read to its end
     */
    @Nullable T take() {
        lock.lock();
        try {
            while (pieces.isEmpty() && !isFinished && !isClosed) {
                changed.await();
            }
            Piece<T> first = pieces.poll();
            if (first != null) {
                size -= first.size();
                changed.signalAll();
                return first.content();
            }
            if (problem != null && !isClosed) {
                throw new InputException(problem);
            }
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a line", e);
        } finally {
            lock.unlock();
        }
    }
}
