package dev.braid.internal.wire;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** A serialized user object. The bytes are never modified. */
public final class Payload {

    public static final Payload EMPTY = new Payload(new byte[0]);

    private final byte[] bytes;
    private final int size;

    /** Wraps {@code bytes}, which must not be modified afterward. */
    Payload(byte[] bytes) {
        this(bytes, bytes.length);
    }

    private Payload(byte[] bytes, int size) {
        this.bytes = bytes;
        this.size = size;
    }

    /** Returns a stand-in for a payload that did not fit in the heap. Reading it throws an {@link OutOfMemoryError}. */
    static Payload dropped(int size) {
        return new Payload(EMPTY.bytes, size);
    }

    /** Combines two payloads into one. */
    public static Payload pair(Payload first, Payload second) {
        ByteBuffer both = ByteBuffer.allocate(Integer.BYTES + first.size + second.size);
        return new Payload(both.putInt(first.size).put(first.bytes).put(second.bytes).array());
    }

    /** Returns the two payloads of a {@link #pair}. */
    public List<Payload> split() {
        int middle = Integer.BYTES + ByteBuffer.wrap(all()).getInt();
        return List.of(new Payload(Arrays.copyOfRange(bytes, Integer.BYTES, middle)), new Payload(Arrays.copyOfRange(bytes, middle, size)));
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    byte[] all() {
        if (bytes.length < size) {
            throw new OutOfMemoryError("no room for " + size + " bytes from another machine");
        }
        return bytes;
    }

    byte tag() {
        return all()[0];
    }

    /** Returns the bytes after the tag. */
    byte[] content() {
        return Arrays.copyOfRange(bytes, 1, bytes.length);
    }

    /** Returns a stream of the bytes after the tag. */
    InputStream contentStream() {
        return new ByteStreams.ArrayInput(bytes, 1);
    }

    void write(DataOutput out) throws IOException {
        Frames.writeBytes(out, bytes);
    }

    static Payload read(DataInput in) throws IOException {
        return new Payload(Frames.readBytes(in));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Payload payload && Arrays.equals(payload.bytes, bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
