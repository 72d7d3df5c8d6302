package dev.braid.channel;

import dev.braid.internal.host.Spinner;
import org.jspecify.annotations.Nullable;

/** A {@link Select} case that sends an element. */
record SendCase<T, R extends @Nullable Object, X extends Exception>(
        Sender<T> sender, T element, CaseCallable<? extends R, ? extends X> function) implements ChannelCase<R, X> {

    @Override
    public Exchange exchange() {
        return channel().exchange();
    }

    private Channel<T> channel() {
        return switch (sender) {
            case Channel<T> channel -> channel;
            case WriteOnly<T>(Channel<T> channel) -> channel;
            case CountedSender<T> counted -> counted.channel();
        };
    }

    @Override
    public Spinner spinner() {
        return exchange().sendSpin();
    }

    @Override
    public @Nullable Object tryNow() {
        if (sender.isClosed()) {
            return Exchange.DRAINED;
        }
        return exchange().maySend() ? outcome(exchange().trySend(element)) : null;
    }

    @Override
    public @Nullable Object tryLocked() {
        return outcome(exchange().sendLocked(element));
    }

    private @Nullable Object outcome(Exchange.SendResult sent) {
        return switch (sent) {
            case SENT -> element;
            case FULL -> null;
            case CLOSED -> Exchange.DRAINED;
        };
    }

    @Override
    public WaitEntry newEntry(ChannelWaiter waiter, int index) {
        return new WaitEntry(waiter, index, element);
    }

    @Override
    public void enqueue(WaitEntry entry) {
        exchange().addSender(entry);
    }

    @Override
    public void removeFromQueue(WaitEntry entry) {
        exchange().removeSender(entry);
    }

    @Override
    public R callFunction(Object outcome) throws X, InterruptedException {
        if (outcome == Exchange.DRAINED) {
            ChannelClosedException closed =
                    sender instanceof CountedSender<T> counted ? counted.closedException() : channel().closedException(Channel.CLOSED_TEXT);
            throw closed.unlessCancelled();
        }
        return function.call();
    }
}
