package dev.braid.channel;

import dev.braid.internal.host.Spinner;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A {@link Select} case that receives an element. */
record ReceiveCase<T, R extends @Nullable Object, X extends Exception>(
        Channel<T> channel,
        ElementFunction<? super T, ? extends R, ? extends X> function,
        ElementFunction<? super ChannelClosedException, ? extends R, ? extends X> whenDrained)
        implements ChannelCase<R, X> {

    static <T> Channel<T> channel(Receiver<T> receiver) {
        return switch (receiver) {
            case Channel<T> channel -> channel;
            case ReadOnly<T>(Channel<T> channel) -> channel;
        };
    }

    static <R extends @Nullable Object, X extends Exception> ElementFunction<ChannelClosedException, R, X> thrower() {
        return closed -> {
            throw closed.unlessCancelled();
        };
    }

    static <T, X extends Exception> ElementFunction<T, @Nullable Void, X> function(ElementConsumer<? super T, ? extends X> action) {
        Objects.requireNonNull(action, "action");
        return element -> {
            action.accept(element);
            return null;
        };
    }

    @Override
    public Exchange exchange() {
        return channel.exchange();
    }

    @Override
    public Spinner spinner() {
        return exchange().receiveSpin();
    }

    @Override
    public @Nullable Object tryNow() {
        return exchange().mayReceive() ? outcome(exchange().tryReceive()) : null;
    }

    @Override
    public @Nullable Object tryLocked() {
        return outcome(exchange().receiveLocked());
    }

    private static @Nullable Object outcome(Object element) {
        return element == Exchange.NOTHING ? null : element;
    }

    @Override
    public WaitEntry newEntry(ChannelWaiter waiter, int index) {
        return new WaitEntry(waiter, index, null);
    }

    @Override
    public void enqueue(WaitEntry entry) {
        exchange().addReceiver(entry);
    }

    @Override
    public void removeFromQueue(WaitEntry entry) {
        exchange().removeReceiver(entry);
    }

    @Override
    public R callFunction(Object outcome) throws X, InterruptedException {
        return outcome == Exchange.DRAINED
                ? whenDrained.apply(channel.closedException(Channel.DRAINED_TEXT))
                : function.apply(channel.element(outcome));
    }
}
