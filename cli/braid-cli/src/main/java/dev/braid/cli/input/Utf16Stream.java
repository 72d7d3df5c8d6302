package dev.braid.cli.input;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Converts UTF-16 text, as saved by Notepad and PowerShell, to UTF-8. Not thread-safe. */
final class Utf16Stream extends ChunkStream {

    // The bytes of the byte order mark: FF FE for little endian, FE FF for big endian.
    private static final byte MARK_FF = (byte) 0xff;
    private static final byte MARK_FE = (byte) 0xfe;
    private static final int FIRST_READ = 65_536;

    private final Reader reader;
    private final char[] chars = new char[16_384];

    private Utf16Stream(InputStream in, Charset charset) {
        this.reader = new InputStreamReader(in, charset);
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
        if (count == 1 && (first[0] == MARK_FF || first[0] == MARK_FE)) {
            count += Math.max(0, in.read(first, 1, first.length - 1));
        }
        boolean isLittleEndian = count > 1 && first[0] == MARK_FF && first[1] == MARK_FE;
        boolean isBigEndian = count > 1 && first[0] == MARK_FE && first[1] == MARK_FF;
        int from = isLittleEndian || isBigEndian ? 2 : 0;
        InputStream all = new SequenceInputStream(new ByteArrayInputStream(first, from, count - from), in);
        return from == 0 ? all : new Utf16Stream(all, isLittleEndian ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE);
    }

    @Override
    void readChunk() throws IOException {
        int count = reader.read(chars);
        byte[] utf8 = new String(chars, 0, Math.max(count, 0)).getBytes(StandardCharsets.UTF_8);
        setChunk(utf8, utf8.length);
    }
}
