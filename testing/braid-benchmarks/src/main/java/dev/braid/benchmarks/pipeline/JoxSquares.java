package dev.braid.benchmarks.pipeline;

import com.softwaremill.jox.Channel;
import com.softwaremill.jox.ChannelClosed;
import com.softwaremill.jox.ChannelError;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The Go blog's {@link Squares} pipeline, implemented with Jox channels and virtual threads. */
public final class JoxSquares {

    /** The name shown in result tables. */
    public static final String NAME = "Jox channels";

    private final int capacity;
    private final ExecutorService threads;

    private JoxSquares(int capacity, ExecutorService threads) {
        this.capacity = capacity;
        this.threads = threads;
    }

    /** Returns the pipeline with channels of the given capacity. */
    public static NumberPipeline pipeline(int capacity) {
        return new NumberPipeline(NAME, elements -> {
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                return new JoxSquares(capacity, threads).sum(elements);
            }
        });
    }

    private long sum(int elements) throws InterruptedException, ExecutionException {
        Channel<Long> numbers = generate(elements);
        Channel<Long> merged = merge(square(numbers), square(numbers));
        Future<Long> sum = threads.submit(() -> {
            var sumOfAll = new Sum();
            forEach(merged, sumOfAll::add);
            return sumOfAll.total();
        });
        return sum.get();
    }

    private Channel<Long> generate(int elements) {
        Channel<Long> out = channel();
        start(out, () -> {
            for (long number = 0; number < elements; number++) {
                out.send(number);
            }
            return null;
        });
        return out;
    }

    private Channel<Long> square(Channel<Long> in) {
        Channel<Long> out = channel();
        start(out, () -> forEach(in, number -> out.send(Squares.square(number))));
        return out;
    }

    private Channel<Long> merge(Channel<Long> one, Channel<Long> other) {
        Channel<Long> out = channel();
        start(out, () -> {
            Future<?> first = threads.submit(() -> forEach(one, out::send));
            forEach(other, out::send);
            return first.get();
        });
        return out;
    }

    private Channel<Long> channel() {
        return Channel.newBufferedChannel(capacity);
    }

    /** Starts a stage, and closes {@code out} afterward, with the stage's failure if there is one. */
    private void start(Channel<Long> out, Callable<?> stage) {
        var _ = threads.submit(() -> {
            try {
                stage.call();
                out.done();
            } catch (Throwable e) {
                out.error(e);
            }
        });
    }

    private static Void forEach(Channel<Long> in, ElementConsumer consumer) throws InterruptedException {
        Object next = in.receiveOrClosed();
        while (!(next instanceof ChannelClosed)) {
            consumer.accept((Long) next);
            next = in.receiveOrClosed();
        }
        if (next instanceof ChannelError error) {
            throw error.toException();
        }
        return null;
    }

    @FunctionalInterface
    private interface ElementConsumer {
        void accept(Long element) throws InterruptedException;
    }
}
