package dev.braid.internal.wire;

import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes the frames that carry messages. Each frame starts with the protocol version. */
final class Frames {

    /**
     * The protocol version. Peers with different versions refuse each other. Increment it with any change to what is sent, including the
     * command's requests and replies.
     */
    static final byte VERSION = 4;

    private static final int MAX_BYTES = 1 << 30;

    /** Writes a part of a message. */
    @FunctionalInterface
    interface Writer {
        void write(DataOutput out) throws IOException;
    }

    /** Reads a part of a message. */
    @FunctionalInterface
    interface Reader<M> {
        M read(DataInput in) throws IOException;
    }

    private Frames() {}

    static byte[] write(Writer content) {
        var bytes = new ByteStreams.ArrayOutput(512);
        try {
            var out = new DataOutputStream(bytes);
            out.writeByte(VERSION);
            content.write(out);
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e); // cannot happen with an in-memory stream
        }
    }

    /**
     * Reads a message.
     *
     * @throws IncompatibleException if {@code bytes} come from another version of Braid
     */
    static <M> M read(byte[] bytes, Reader<M> content) {
        if (bytes.length == 0 || bytes[0] != VERSION) {
            throw new IncompatibleException(describeMismatch(bytes.length == 0 ? 0 : bytes[0]));
        }
        try {
            return content.read(new DataInputStream(new ByteStreams.ArrayInput(bytes, 1)));
        } catch (IOException e) {
            throw new IncompatibleException("sent a message that cannot be read: " + e);
        }
    }

    /** Explains why a peer with another protocol version is refused. The text is worded to follow the peer's name. */
    static String describeMismatch(int version) {
        return "speaks version " + version + " of Braid's protocol, not " + VERSION
                + "; restart all members and callers with the same version of Braid";
    }

    static void writeBytes(DataOutput out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static byte[] readBytes(DataInput in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_BYTES) {
            throw new EOFException("invalid length " + length);
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    /** Writes a string of any length, unlike {@link DataOutput#writeUTF}. */
    static void writeText(DataOutput out, String text) throws IOException {
        writeBytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    static String readText(DataInput in) throws IOException {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    static <M> List<M> readList(DataInput in, Reader<M> element) throws IOException {
        List<M> all = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            all.add(element.read(in));
        }
        return all;
    }
}
