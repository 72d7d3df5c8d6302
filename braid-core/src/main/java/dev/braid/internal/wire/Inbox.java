package dev.braid.internal.wire;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Receives the batches of an {@link Outbox}, which may be repeated or overtake each other, and gives each message once. Not thread-safe. */
public final class Inbox<M extends Message> {

    private final Class<M> type;
    private final Map<Long, Message> early = new HashMap<>(); // messages that have overtaken others, by their number
    private long expected;

    // The large payload whose parts are arriving.
    private int total; // 0 if there is none
    private int received;
    private byte @Nullable [] bytes; // null also if the heap has no room for it

    public Inbox(Class<M> type) {
        this.type = type;
    }

    /** Returns the number of the next message; all before it have arrived. */
    public long expected() {
        return expected;
    }

    /** Returns whether a message is missing, and later ones have arrived. */
    public boolean hasGap() {
        return !early.isEmpty();
    }

    /** Returns the messages whose turn has come, in order. */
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

    /** Takes all the memory at once: parts that filled the heap one by one would let others fail instead. */
    private static byte @Nullable [] allocate(int size) {
        try {
            return new byte[size];
        } catch (OutOfMemoryError full) {
            return null;
        }
    }
}
