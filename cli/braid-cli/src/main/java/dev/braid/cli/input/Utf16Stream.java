package dev.braid.cli.input;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Converts UTF-16 text, as saved by Notepad and PowerShell, to UTF-8. Not thread-safe.
 *
 * <p>Commons IO's {@code BOMInputStream} and {@code ReaderInputStream} would block for more input while whole lines are waiting to run.
 */
final class Utf16Stream extends ChunkStream {

    private static final char MARK = '\ufeff';
    private static final int FIRST_READ = 65_536;

    private final Reader reader;
    private final char[] chars = new char[16_384];

    private Utf16Stream(InputStream in) {
        this.reader = new InputStreamReader(in, StandardCharsets.UTF_16); // takes the byte order from the mark
    }

    /**
     * Returns the input converted to UTF-8 if it starts with a UTF-16 byte order mark, and unchanged otherwise. Blocks until the first
     * bytes arrive.
     */
    static InputStream toUtf8(InputStream in) throws IOException {
        byte[] first = new byte[FIRST_READ];
        int count = in.read(first);
        if (count < 0) {
            return nullInputStream(); // reading from a terminal again after EOF would wait for new input
        }
        if (count == 1 && Byte.toUnsignedInt(first[0]) >= 0xfe) {
            count += Math.max(0, in.read(first, 1, first.length - 1)); // the rest of the mark may follow
        }
        char start = ByteBuffer.wrap(first).getChar();
        InputStream all = new SequenceInputStream(new ByteArrayInputStream(first, 0, count), in);
        return start == MARK || start == Character.reverseBytes(MARK) ? new Utf16Stream(all) : all;
    }

    @Override
    void readChunk() throws IOException {
        int count = reader.read(chars);
        byte[] utf8 = new String(chars, 0, Math.max(count, 0)).getBytes(StandardCharsets.UTF_8);
        setChunk(utf8, utf8.length);
    }
}
