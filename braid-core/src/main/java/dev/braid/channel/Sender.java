package dev.braid.channel;

import dev.braid.TaskRunnable;
import java.time.Duration;
import java.util.Objects;

/**
 * The sending side of a channel. Use it as the parameter type for code that only sends.
 *
 * <p>Elements from one thread are received in the order in which they were sent. Blocked senders are served in FIFO order, except that on
 * an unbuffered channel, new senders may barge ahead of them up to 32 times in a row.
 *
 * <p>A sender is not {@link AutoCloseable}, because try-with-resources would tell the receivers that a failed producer has sent everything.
 * Use {@link #closeAfter} instead.
 *
 * @param <T> the type of the elements, which are never null
 */
public sealed interface Sender<T> permits Channel, CountedSender, WriteOnly {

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
     * Runs {@code block} on the calling thread, and then closes this sender in a way that tells the receivers whether they got everything:
     *
     * <pre>{@code
     * rows.closeAfter(() -> {
     *     for (int id : ids) {
     *         rows.send(RETRYING.call(() -> fetch(id)));
     *     }
     * });
     * }</pre>
     *
     * <p>If the block returns, its context is not cancelled and the thread is not interrupted, this method calls {@link #close()}.
     * Otherwise, it {@linkplain #close(Throwable) closes the channel} with the failure or the cancellation, and throws. Put retries inside
     * the block, because a second call would find the channel closed.
     *
     * <p>If the producer and a receiver belong to the same scope or other call, that call throws the producer's exception, even if the
     * receiver fails first or wraps its {@link ChannelClosedException}. The receiver's failure cancels the call as usual, so the producer
     * may be interrupted while it cleans up, and may count as cancelled. If the producer catches its exception and returns, the call throws
     * the receiver's exception. If the cancellation stops the producer before it can return, its exception counts as uncaught.
     *
     * @throws X if the block throws it
     * @throws dev.braid.DeadlineExceededException if the block returns after the deadline, because it may have stopped early
     * @throws dev.braid.CancelledException if the block returns in a context that is cancelled for another reason
     * @throws InterruptedException if the block throws it, or returns with the interrupt status set in a context that is not cancelled
     */
    default <X extends Exception> void closeAfter(TaskRunnable<X> block) throws X, InterruptedException {
        ClosingBlock.run(this, Objects.requireNonNull(block, "block"));
    }

    /**
     * Closes this sender and the channel. A sender from {@link Channel#sender()} closes the channel only if no other such sender is still
     * open. Receivers still get all elements that were sent. Does nothing if already closed. Does not block.
     *
     * <p>Prefer {@link #closeAfter}. Never call this method from a {@code finally} block, because after a failure, receivers would mistake
     * partial results for complete ones.
     */
    void close();

    /**
     * Closes the channel with a cause, even if other senders are open. Receivers still get all elements that were sent, and then a
     * {@link ChannelClosedException} with this cause. Does nothing if the channel is already closed. Does not block.
     */
    void close(Throwable cause);

    /** Returns whether this sender or the channel is closed, so that a send would throw. Does not block. */
    boolean isClosed();
}
