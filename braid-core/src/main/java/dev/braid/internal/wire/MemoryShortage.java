package dev.braid.internal.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Builds the error text for an object that cannot be sent or received because the heap is too small. The text is appended to a message that
 * names the object.
 */
public final class MemoryShortage {

    private MemoryShortage() {}

    /** Describes a payload that could not be received or read. */
    public static String of(Payload payload) {
        return describe("its " + sizeText(payload.size()));
    }

    /** Describes an object that could not be serialized. */
    static String ofObject(@Nullable Object object) {
        var counter = new ByteCounter();
        try (var out = new ObjectWriter(counter)) {
            out.writeObject(object);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            return describe("its " + sizeText(counter.count) + " or more");
        }
        return describe("its " + sizeText(counter.count));
    }

    private static String describe(String bytes) {
        return "there is no room for " + bytes + " in a heap of " + sizeText(Runtime.getRuntime().maxMemory())
                + "; send smaller objects, or increase -Xmx";
    }

    private static String sizeText(long bytes) {
        return bytes < 1 << 20 ? String.format(Locale.ROOT, "%,d bytes", bytes) : Math.round(bytes / (double) (1 << 20)) + " MB";
    }

    private static final class ByteCounter extends OutputStream {

        private long count;

        @Override
        public void write(int b) {
            count++;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            count += length;
        }
    }
}
