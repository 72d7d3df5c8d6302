package dev.braid.benchmarks.channel;

import java.util.Objects;
import java.util.concurrent.Exchanger;
import org.jspecify.annotations.Nullable;

/**
 * Creates pipes backed by an {@code Exchanger}. An exchanger does not distinguish senders from receivers, so these pipes support only one
 * sender and one receiver. The receiver offers null in exchange for each element.
 */
public final class ExchangerPipes implements PipeFactory<ExchangerPipes.ExchangerPipe> {

    @Override
    public String name() {
        return "Exchanger";
    }

    @Override
    public ExchangerPipe newPipe(int capacity) {
        if (capacity > 0) {
            throw new IllegalArgumentException(name() + " has no buffer");
        }
        return new ExchangerPipe(new Exchanger<>());
    }

    /** A pipe backed by an exchanger. */
    record ExchangerPipe(Exchanger<@Nullable Integer> exchanger) implements Pipe {

        @Override
        public void send(Integer element) throws InterruptedException {
            exchanger.exchange(element);
        }

        @Override
        public Integer receive() throws InterruptedException {
            return Objects.requireNonNull(exchanger.exchange(null));
        }
    }
}
