package dev.braid.pipeline.internal.source;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * Decodes UTF-8. If the input is malformed, this reader returns all the text that precedes the invalid bytes, and only then throws. An
 * {@code InputStreamReader} would lose the valid text in its buffer, so the line number of the error would be unknown. This reader must be
 * wrapped in a {@code BufferedReader}, whose reads are always large enough for a surrogate pair.
 */
final class Utf8Reader extends Reader {

    private final InputStream in;
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private final ByteBuffer bytes = ByteBuffer.allocate(8_192).flip();
    private boolean isAtEnd;

    Utf8Reader(InputStream in) {
        this.in = in;
    }

    @Override
    public int read(char[] text, int offset, int length) throws IOException {
        CharBuffer out = CharBuffer.wrap(text, offset, length);
        while (true) {
            CoderResult result = decoder.decode(bytes, out, isAtEnd);
            if (out.position() > offset) {
                return out.position() - offset; // any decoding error will occur again in the next call
            }
            if (!result.isUnderflow()) {
                result.throwException();
            }
            if (isAtEnd) {
                return -1;
            }
            fill();
        }
    }

    @SuppressWarnings("ByteBufferBackingArray") // this class allocated the buffer
    private void fill() throws IOException {
        bytes.compact();
        int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
        isAtEnd = count < 0;
        bytes.position(bytes.position() + Math.max(0, count)).flip();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
