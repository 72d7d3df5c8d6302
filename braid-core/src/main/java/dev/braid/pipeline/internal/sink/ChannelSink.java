package dev.braid.pipeline.internal.sink;

import dev.braid.channel.Sender;
import dev.braid.internal.run.ProducerFailures;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import org.jspecify.annotations.Nullable;

/** Sends the elements of a pipeline to a channel. */
public final class ChannelSink {

    private ChannelSink() {}

    /** Runs a pipeline that sends its elements to the channel. */
    @FunctionalInterface
    public interface Transfer {

        /** Returns when all elements have been sent. */
        void run() throws InterruptedException;
    }

    /** Runs {@code transfer} and then closes {@code out}. If the transfer fails, the channel is closed with that exception as its cause. */
    public static void send(Sender<?> out, Transfer transfer) throws InterruptedException {
        try {
            transfer.run();
        } catch (Throwable thrown) {
            ProducerFailures.beforeClosingWith(thrown);
            out.close(thrown);
            throw thrown;
        }
        out.close();
    }

    /** Sends all elements from {@code pull} to {@code out}. */
    @SuppressWarnings("unchecked")
    public static @Nullable Object drain(Pull pull, Sender<?> out) throws Exception {
        Sender<Object> any = (Sender<Object>) out;
        pull.pushTo(element -> {
            try {
                any.send(Ownership.lendForInspection(element));
            } catch (Throwable t) {
                Ownership.takeBack(element); // nothing was sent
                throw t;
            }
            Ownership.release(element);
            return true;
        });
        return null;
    }
}
