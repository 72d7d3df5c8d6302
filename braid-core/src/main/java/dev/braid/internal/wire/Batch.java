package dev.braid.internal.wire;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

/**
 * The messages of one request or response.
 *
 * @param first the sequence number of the first message
 */
public record Batch(long first, List<Message> messages) {

    static final Batch EMPTY = new Batch(0, List.of());

    /** Reads a command or an event whose kind byte has already been read. */
    @FunctionalInterface
    interface MessageReader {
        Message read(byte kind, DataInput in) throws IOException;
    }

    /** Returns whether these messages fill the send window, so that the sender must wait until they are acknowledged. */
    public boolean fillsWindow() {
        return messages.stream().mapToLong(Message::size).sum() >= Outbox.WINDOW_BYTES;
    }

    void write(DataOutput out) throws IOException {
        out.writeLong(first);
        out.writeInt(messages.size());
        for (Message message : messages) {
            message.write(out);
        }
    }

    static Batch read(DataInput in, MessageReader reader) throws IOException {
        return new Batch(in.readLong(), Frames.readList(in, message -> {
            byte kind = message.readByte();
            return kind == Part.KIND ? Part.read(message) : reader.read(kind, message);
        }));
    }
}
