package dev.braid.internal.wire;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A fragment of a large payload. The message that owns the payload immediately follows the last fragment. Other messages may be sent
 * between fragments.
 *
 * @param total the size of the whole payload
 * @param isFirst whether this fragment starts a new payload, in which case any incomplete payload is discarded
 * @param source contains the fragment's bytes, starting at {@code offset}
 */
record Part(int total, boolean isFirst, Payload source, int offset, int length) implements Message {

    static final byte KIND = -1;

    /** Tells the receiver to discard an incomplete payload, without starting a new one. */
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
