package dev.braid.channel;

import java.time.Duration;

/**
 * The sending side of a channel. Use it as the parameter type for code that only sends.
 *
 * <p>Elements from one thread are received in the order in which they were sent. Blocked senders are served in FIFO order, except that on
 * an unbuffered channel, new senders may barge ahead of them up to 32 times in a row.
 *
 * @param <T> the type of the elements, which are never null
 */
public sealed interface Sender<T> extends AutoCloseable permits Channel, CountedSender, WriteOnly {

    /**
     * Sends {@code element}, blocking until a receiver takes it or, on a buffered channel, until there is room in the buffer.
     *
     * @throws ChannelClosedException if the channel is closed before or while waiting; no element is sent
     * @throws InterruptedException if the thread is interrupted before or while waiting; no element is sent
     * @throws NullPointerException if {@code element} is null
     */
    void send(T element) throws InterruptedException;

    /**
     * Sends {@code element} if that is possible without blocking. Returns whether the element was sent.
     *
     * @throws ChannelClosedException if the channel is closed
     * @throws NullPointerException if {@code element} is null
     */
    boolean trySend(T element);

    /**
     * Tries to send {@code element}, blocking for up to {@code timeout}, and returns whether it was sent.
     *
     * @param timeout the maximum time to wait; if zero or negative, this method does not wait
     * @throws ChannelClosedException if the channel is closed before or while waiting; no element is sent
     * @throws InterruptedException if the thread is interrupted before or while waiting; no element is sent
     * @throws NullPointerException if {@code element} is null
     */
    boolean trySend(T element, Duration timeout) throws InterruptedException;

    /**
     * Closes this sender and the channel. A sender from {@link Channel#sender()} closes the channel only if no other such sender is still
     * open. Receivers still get all elements that were sent. Does nothing if already closed. Does not block.
     *
     * <p>Call this method only after success, and not from try-with-resources or a {@code finally} block. After a failure, receivers would
     * mistake partial results for complete ones; use {@link #close(Throwable)} instead.
     */
    @Override
    void close();

    /**
     * Closes the channel with a cause, even if other senders are open. Receivers still get all elements that were sent, and then a
     * {@link ChannelClosedException} with this cause. Does nothing if the channel is already closed. Does not block.
     */
    void close(Throwable cause);

    /** Returns whether this sender or the channel is closed, so that a send would throw. Does not block. */
    boolean isClosed();
}
