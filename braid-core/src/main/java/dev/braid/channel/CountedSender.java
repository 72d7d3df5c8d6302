package dev.braid.channel;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** A reference-counted sender from {@link Channel#sender()}. The channel closes when the last of these senders is closed. */
final class CountedSender<T> implements Sender<T> {

    private final Channel<T> channel;

    /** Set by the first call to {@code close}, so that later calls do not decrement the sender count again. */
    private final AtomicBoolean closed = new AtomicBoolean();

    CountedSender(Channel<T> channel) {
        this.channel = channel;
    }

    @Override
    public void send(T element) throws InterruptedException {
        openChannel().send(element);
    }

    @Override
    public boolean trySend(T element) {
        return openChannel().trySend(element);
    }

    @Override
    public boolean trySend(T element, Duration timeout) throws InterruptedException {
        return openChannel().trySend(element, timeout);
    }

    /** Returns the channel if this sender is open, and throws otherwise. */
    Channel<T> openChannel() {
        if (closed.get()) {
            throw closedException().unlessCancelled();
        }
        return channel;
    }

    /** Returns the exception that a send throws after this sender or the channel has been closed. */
    ChannelClosedException closedException() {
        return channel.closedException(channel.isClosed() ? Channel.CLOSED_TEXT : ": this sender is closed");
    }

    /** Returns the channel, even if this sender is closed. */
    Channel<T> channel() {
        return channel;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            channel.senderClosed();
        }
    }

    @Override
    public void close(Throwable cause) {
        channel.close(cause);
        close();
    }

    @Override
    public boolean isClosed() {
        return closed.get() || channel.isClosed();
    }

    @Override
    public String toString() {
        return channel + ", a sender" + (closed.get() ? ", closed" : "");
    }
}
