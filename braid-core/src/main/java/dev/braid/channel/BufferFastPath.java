package dev.braid.channel;

import dev.braid.internal.host.Spinner;
import org.jspecify.annotations.Nullable;

/**
 * The fast path of a channel with a buffer: a sender and a receiver use the buffer at the same time, each under the lock of its side. Only
 * while the channel is open and no thread waits on the other side.
 */
final class BufferFastPath implements FastPath {

    /** A thread spins for several elements, or for room for them, until a pause would be longer than this many nanoseconds. */
    private static final int LONGEST_PAUSE_FOR_SEVERAL = 32 * Buffer.NANOS_PER_ELEMENT;

    private final Exchange exchange;
    private final Buffer buffer;
    private final ChannelWaitQueue senders;
    private final ChannelWaitQueue receivers;

    BufferFastPath(Exchange exchange, Buffer buffer, ChannelWaitQueue senders, ChannelWaitQueue receivers) {
        this.exchange = exchange;
        this.buffer = buffer;
        this.senders = senders;
        this.receivers = receivers;
    }

    @Override
    public Exchange.@Nullable SendResult trySend(Object element) {
        receivers.lock();
        try {
            if (exchange.isClosed() || !receivers.isEmpty()) {
                return null;
            }
            return buffer.offer(element) ? Exchange.SendResult.SENT : Exchange.SendResult.FULL;
        } finally {
            receivers.unlock();
        }
    }

    @Override
    public Exchange.@Nullable SendResult send(Object element, Spinner spin) {
        Exchange.SendResult sent = trySend(element);
        int budget = sent == Exchange.SendResult.FULL ? spin.budgetNanos() : 0;
        if (budget > 0) {
            int room = buffer.roomToAwait();
            long deadline = Spinner.deadline(budget);
            for (int pause = buffer.pauseNanos(); sent == Exchange.SendResult.FULL && Spinner.pause(deadline, pause); pause *= 2) {
                if (buffer.hasRoom(pause <= LONGEST_PAUSE_FOR_SEVERAL ? room : 1)) {
                    sent = trySend(element);
                }
            }
            spin.learn(sent != Exchange.SendResult.FULL);
        }
        return sent == Exchange.SendResult.SENT ? sent : null;
    }

    @Override
    public @Nullable Object tryReceive() {
        senders.lock();
        try {
            if (exchange.isClosed() || !senders.isEmpty()) {
                // The caller looks again under both locks, so that a closed channel does not seem drained while a last send is in progress.
                // Exchange.close prevents that as well, by taking both locks: no test notices if only one of the two is changed.
                return null;
            }
            Object element = buffer.poll();
            return element == null ? Exchange.NOTHING : element;
        } finally {
            senders.unlock();
        }
    }

    @Override
    public @Nullable Object receive(Spinner spin) {
        Object element = tryReceive();
        int budget = element == Exchange.NOTHING ? spin.budgetNanos() : 0;
        if (budget > 0) {
            int elements = buffer.elementsToAwait();
            long deadline = Spinner.deadline(budget);
            for (int pause = buffer.pauseNanos(); element == Exchange.NOTHING && Spinner.pause(deadline, pause); pause *= 2) {
                if (buffer.hasElements(pause <= LONGEST_PAUSE_FOR_SEVERAL ? elements : 1)) {
                    element = tryReceive();
                }
            }
            spin.learn(element != Exchange.NOTHING);
        }
        return element == Exchange.NOTHING ? null : element;
    }

    @Override
    public boolean maySend() {
        return buffer.hasRoom(1);
    }

    @Override
    public boolean mayReceive() {
        return buffer.hasElements(1);
    }
}
