package dev.braid.benchmarks.channel;

import java.util.Objects;
import java.util.concurrent.Exchanger;
import org.jspecify.annotations.Nullable;

/** Uses {@code Exchanger}, which does not tell senders from receivers; so only for one of each. The receiver gives null in exchange. */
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

    /** An exchanger as a pipe. */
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
