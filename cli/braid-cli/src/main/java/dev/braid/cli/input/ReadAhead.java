package dev.braid.cli.input;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue of input that a daemon thread reads ahead. Reads from standard input cannot be interrupted, so only the daemon thread
 * should ever block on them.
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
    private @Nullable InputException problem;

    /** @param maxSize the total size of queued pieces above which the reader thread waits */
    ReadAhead(long maxSize) {
        this.maxSize = maxSize;
    }

    /** @param reader reads the whole input, calling {@link #add} for each piece and {@link #finish} at the end */
    void start(Runnable reader) {
        Thread.ofPlatform().daemon().name("braid-input").start(() -> {
            try {
                reader.run();
            } catch (InputException e) {
                finishWith(e);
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
     * Signals that no more pieces will be added.
     *
     * @param why the error message if reading failed, or null if the whole input was read
     */
    void finish(@Nullable String why) {
        finishWith(why == null ? null : new InputException(why));
    }

    private void finishWith(@Nullable InputException failure) {
        lock.lock();
        try {
            problem = failure;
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

    /** Closes the queue, and wakes both the reader and the consumer. Pieces that are already queued can still be taken. */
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
     * @throws InputException if the input could not be read completely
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
                throw problem;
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
