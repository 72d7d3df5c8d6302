package dev.braid.channel;

import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/**
 * The receiving side of a channel. Use it as the parameter type for code that only receives. Give a consumer that may stop early the
 * {@link Channel} instead, so that it can close it and unblock the senders.
 *
 * <p>Each element is delivered to exactly one receiver. Blocked receivers are served in FIFO order, except that on an unbuffered channel,
 * new receivers may barge ahead of them up to 32 times in a row.
 *
 * @param <T> the type of the elements, which are never null
 */
public sealed interface Receiver<T> extends Iterable<T> permits Channel, ReadOnly {

    /**
     * Receives the next element, blocking until one is available.
     *
     * @throws ChannelClosedException if the channel is drained; the exception carries the cause that was passed to {@code close}, if any
     * @throws InterruptedException if the thread is interrupted before or while waiting; no element is received
     */
    T receive() throws InterruptedException;

    /**
     * Receives the next element, blocking until one is available. Returns an empty optional if the channel is drained.
     *
     * @throws ChannelClosedException if the channel is drained and was closed with a cause
     * @throws InterruptedException if the thread is interrupted before or while waiting; no element is received
     */
    Optional<T> receiveOrEmpty() throws InterruptedException;

    /**
     * Receives the next element if one is available immediately, and otherwise returns an empty optional. Does not block.
     *
     * @throws ChannelClosedException if the channel is drained; the exception carries the cause that was passed to {@code close}, if any
     */
    Optional<T> tryReceive();

    /**
     * Receives the next element, blocking for up to {@code timeout}. Returns an empty optional if the timeout elapses first.
     *
     * @param timeout the maximum time to wait; if zero or negative, this method does not wait
     * @throws ChannelClosedException if the channel is drained; the exception carries the cause that was passed to {@code close}, if any
     * @throws InterruptedException if the thread is interrupted before or while waiting; no element is received
     */
    Optional<T> tryReceive(Duration timeout) throws InterruptedException;

    /**
     * Receives elements and passes each one to {@code action}, blocking until the channel is drained.
     *
     * @throws X if {@code action} throws it; the remaining elements stay in the channel
     * @throws ChannelClosedException if the channel is drained and was closed with a cause
     * @throws InterruptedException if the thread is interrupted; every element received until then has been passed to {@code action}
     */
    <X extends Exception> void receiveEach(ElementConsumer<? super T, X> action) throws X, InterruptedException;

    /**
     * Returns an iterator that receives elements until the channel is drained.
     *
     * <p>{@code hasNext} blocks until an element is available and removes it from the channel, so no other receiver can get the element
     * that {@code next} will return. {@code hasNext} throws a {@link ChannelClosedException} if the channel is drained and was closed with
     * a cause.
     *
     * <p>Unlike the other blocking methods, {@code hasNext} responds to an interrupt by throwing a {@link CancellationException} and
     * leaving the interrupt status set. No element is removed in that case.
     */
    @Override
    Iterator<T> iterator();
}
