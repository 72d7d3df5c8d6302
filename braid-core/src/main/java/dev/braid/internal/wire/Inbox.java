package dev.braid.internal.wire;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Receives batches from an {@link Outbox} and delivers each message once, in order. Batches may be duplicated or arrive out of order. Not
 * thread-safe.
 */
public final class Inbox<M extends Message> {

    private final Class<M> type;
    private final Map<Long, Message> early = new HashMap<>(); // messages that arrived out of order, by sequence number
    private long expected;

    // The state of the large payload that is being reassembled from its parts.
    private int total; // the payload's size; 0 if no payload is being reassembled
    private int received;
    private byte @Nullable [] bytes; // null if there is no payload, or not enough memory for it

    public Inbox(Class<M> type) {
        this.type = type;
    }

    /** Returns the next expected sequence number. All earlier messages have arrived. */
    public long expected() {
        return expected;
    }

    /** Returns whether a message is missing although later messages have arrived. */
    public boolean hasGap() {
        return !early.isEmpty();
    }

    /** Accepts a batch, and returns the messages that can now be delivered, in order. */
    public List<M> receive(Batch batch) {
        List<M> due = new ArrayList<>(batch.messages().size());
        long number = batch.first();
        for (Message message : batch.messages()) {
            if (number == expected && early.isEmpty()) {
                accept(message, due);
            } else if (number >= expected) {
                early.put(number, message);
            }
            number++;
        }
        for (Message next = early.remove(expected); next != null; next = early.remove(expected)) {
            accept(next, due);
        }
        return due;
    }

    private void accept(Message message, List<M> due) {
        expected++;
        if (message instanceof Part part) {
            append(part);
        } else if (total == 0 || received < total) {
            due.add(type.cast(message));
        } else {
            due.add(type.cast(message.with(bytes == null ? Payload.dropped(total) : new Payload(bytes))));
            total = 0;
            bytes = null;
        }
    }

    private void append(Part part) {
        if (part.isFirst()) {
            total = part.total();
            received = 0;
            bytes = allocate(total);
        }
        if (bytes != null) {
            System.arraycopy(part.source().all(), part.offset(), bytes, received, part.length());
        }
        received += part.length();
    }

    /**
     * Allocates memory for the whole payload at once, or returns null if the payload does not fit in the heap. Allocating part by part
     * would fill the heap and make unrelated allocations fail.
     */
    private static byte @Nullable [] allocate(int size) {
        try {
            return new byte[size];
        } catch (OutOfMemoryError full) {
            return null;
        }
    }
}
