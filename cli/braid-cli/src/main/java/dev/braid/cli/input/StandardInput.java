package dev.braid.cli.input;

import dev.braid.cli.os.FdInput;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The standard input of a job: some leading text, such as a header, followed by either a block of a stream or a part of a file.
 *
 * @param file the file that contains the part; ignored if {@code from} equals {@code to}
 * @param from the offset of the part's first byte
 * @param to the offset after its last byte
 * @param lastChecksum receives the checksum whenever the entire input has been written; null if no checksum is needed
 */
public record StandardInput(Bytes text, @Nullable Block block, Bytes file, long from, long to, @Nullable AtomicLong lastChecksum) {

    public static final StandardInput EMPTY = new StandardInput(Bytes.of(""), Bytes.of(""), 0, 0);

    private static final int PIECE_BYTES = 65_536;

    public StandardInput(Bytes text, Bytes file, long from, long to) {
        this(text, null, file, from, to, null);
    }

    static StandardInput of(Bytes text, Block block) {
        return new StandardInput(text, block, Bytes.of(""), 0, 0, null);
    }

    /** Returns a copy that computes its checksum while a job reads it, so that a large part of a file is read only once. */
    public StandardInput trackingChecksum() {
        return new StandardInput(text, block, file, from, to, new AtomicLong());
    }

    /** Returns the checksum of the bytes that a job has read. If no job has read them all, reads them now. */
    public long checksum() throws IOException {
        long known = lastChecksum == null ? 0 : lastChecksum.get();
        return known == 0 ? copyWithChecksum(OutputStream.nullOutputStream()) : known;
    }

    /** Returns a copy with its own reference to the block, which must be released separately. */
    public StandardInput retain() {
        return block == null ? this : of(text, block.retain());
    }

    /** Releases the block so that its storage can be reused. The block cannot be read afterward. Further calls have no effect. */
    public void release() {
        if (block != null) {
            block.release();
        }
    }

    /** Returns the number of bytes. */
    public long size() {
        return text.latin1().length() + (block == null ? 0 : block.length()) + to - from;
    }

    /** Writes the entire input to {@code out}. */
    public void writeTo(OutputStream out) throws IOException {
        if (lastChecksum == null) {
            copy(out);
        } else {
            lastChecksum.set(copyWithChecksum(out));
        }
    }

    private long copyWithChecksum(OutputStream out) throws IOException {
        var checksum = new InputChecksum();
        copy(new CheckedOutputStream(out, checksum));
        return checksum.getValue();
    }

    private void copy(OutputStream out) throws IOException {
        for (int at = 0; at < text.latin1().length(); at += PIECE_BYTES) {
            int end = Math.min(text.latin1().length(), at + PIECE_BYTES);
            out.write(new Bytes(text.latin1().substring(at, end)).toArray());
        }
        if (block != null) {
            block.writeTo(out);
        }
        if (from == to) {
            return;
        }
        try (InputStream in = FdInput.open(file)) {
            in.skipNBytes(from);
            byte[] piece = new byte[PIECE_BYTES];
            for (long rest = to - from; rest > 0; ) {
                int count = in.read(piece, 0, (int) Math.min(piece.length, rest));
                if (count < 0) {
                    throw new IOException(file + " was truncated while it was being read");
                }
                out.write(piece, 0, count);
                rest -= count;
            }
        }
    }
}
