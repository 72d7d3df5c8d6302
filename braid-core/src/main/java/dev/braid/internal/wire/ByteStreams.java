package dev.braid.internal.wire;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;

/**
 * In-memory streams for a single thread. The JDK's byte array streams take a lock in every call, and frames and serialized objects are read
 * and written a few bytes at a time. These subclasses skip the lock in the common case, and leave growth and the end of the stream to their
 * superclasses.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized")
final class ByteStreams {

    private ByteStreams() {}

    static final class ArrayInput extends ByteArrayInputStream {

        /** Creates a stream that reads from {@code start} to the end of {@code bytes}. */
        ArrayInput(byte[] bytes, int start) {
            super(bytes, start, bytes.length - start);
        }

        @Override
        public int read() {
            return pos < count ? Byte.toUnsignedInt(buf[pos++]) : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            if (length >= count - pos) {
                return super.read(target, offset, length);
            }
            System.arraycopy(buf, pos, target, offset, length);
            pos += length;
            return length;
        }
    }

    static final class ArrayOutput extends ByteArrayOutputStream {

        ArrayOutput(int initialCapacity) {
            super(initialCapacity);
        }

        @Override
        public void write(byte[] source, int offset, int length) {
            if (length > buf.length - count) {
                super.write(source, offset, length);
                return;
            }
            System.arraycopy(source, offset, buf, count, length);
            count += length;
        }
    }
}
