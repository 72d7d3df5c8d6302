package dev.braid.channel;

import dev.braid.internal.host.Spinner;
import org.jspecify.annotations.Nullable;

/**
 * The fast path of a buffered channel. A sender and a receiver use the buffer concurrently, each holding only its own side's lock. This
 * path applies only while the channel is open and no thread is waiting on the other side.
 */
final class BufferFastPath implements FastPath {

    /**
     * A spinning thread initially waits for a batch of elements or free slots. Once its pause between checks exceeds this many nanoseconds,
     * it settles for a single element or slot.
     */
    private static final int MAX_BATCH_PAUSE_NANOS = 32 * Buffer.NANOS_PER_ELEMENT;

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
            int room = buffer.freeSlotsToAwait();
            long deadline = Spinner.deadline(budget);
            for (int pause = buffer.pauseNanos(); sent == Exchange.SendResult.FULL && Spinner.pause(deadline, pause); pause *= 2) {
                if (buffer.hasRoom(pause <= MAX_BATCH_PAUSE_NANOS ? room : 1)) {
                    sent = trySend(element);
                }
            }
            spin.recordOutcome(sent != Exchange.SendResult.FULL);
        }
        return sent == Exchange.SendResult.SENT ? sent : null;
    }

    @Override
    public @Nullable Object tryReceive() {
        senders.lock();
        try {
            if (exchange.isClosed() || !senders.isEmpty()) {
                // The caller rechecks under both locks. Otherwise, a closed channel could appear drained while a final send is in progress.
                // Exchange.close also prevents this by taking both locks, so no test fails if only one of the two safeguards is removed.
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
                if (buffer.hasElements(pause <= MAX_BATCH_PAUSE_NANOS ? elements : 1)) {
                    element = tryReceive();
                }
            }
            spin.recordOutcome(element != Exchange.NOTHING);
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
