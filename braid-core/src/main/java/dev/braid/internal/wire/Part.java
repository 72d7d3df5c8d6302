package dev.braid.internal.wire;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A piece of a large payload. The message that the payload belongs to follows its last piece at once; others may come between pieces.
 *
 * @param total the size of the whole payload
 * @param isFirst whether it begins a payload; the pieces of an incomplete one are then dropped
 * @param source has the bytes of the piece, from {@code offset} on
 */
record Part(int total, boolean isFirst, Payload source, int offset, int length) implements Message {

    static final byte KIND = -1;

    /** Drops an incomplete payload, and begins none. */
    static final Part NONE = new Part(0, true, Payload.EMPTY, 0, 0);

    @Override
    public long size() {
        return length;
    }

    @Override
    public void write(DataOutput out) throws IOException {
        out.writeByte(KIND);
        out.writeInt(total);
        out.writeBoolean(isFirst);
        out.writeInt(length);
        out.write(source.all(), offset, length);
    }

    static Part read(DataInput in) throws IOException {
        int total = in.readInt();
        boolean isFirst = in.readBoolean();
        Payload bytes = Payload.read(in);
        return new Part(total, isFirst, bytes, 0, bytes.size());
    }
}
