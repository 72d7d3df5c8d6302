package dev.braid.internal.wire;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A piece of a large payload. The message that the payload belongs to follows its last piece.
 *
 * @param total the size of the whole payload
 * @param source has the bytes of the piece, from {@code offset} on
 */
record Part(int total, Payload source, int offset, int length) implements Message {

    static final byte KIND = -1;

    @Override
    public long size() {
        return length;
    }

    @Override
    public void write(DataOutput out) throws IOException {
        out.writeByte(KIND);
        out.writeInt(total);
        out.writeInt(length);
        out.write(source.all(), offset, length);
    }

    static Part read(DataInput in) throws IOException {
        int total = in.readInt();
        Payload bytes = Payload.read(in);
        return new Part(total, bytes, 0, bytes.size());
    }
}
