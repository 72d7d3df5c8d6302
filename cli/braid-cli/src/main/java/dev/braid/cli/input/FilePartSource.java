package dev.braid.cli.input;

import dev.braid.cli.os.FdInput;
import dev.braid.cli.text.Bytes;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits a file into parts that consist of whole records. Each part becomes the standard input of a job. The file is read only near the
 * part boundaries.
 */
public final class FilePartSource implements JobSource {

    private static final int PIECE_BYTES = 65_536;

    private final Bytes file;
    private final long partSize;
    private final RecordBoundary boundary;
    private final Bytes header;
    private final long fileSize;

    /** The file offset of the next part. Like {@link #count}, it is written by the consumer thread. */
    private volatile long position;

    private volatile long count;

    /** Set by the thread that closes the source. */
    private volatile boolean isClosed;

    /**
     * Creates a source.
     *
     * @param parts determines the size of each part
     * @throws IOException if the file cannot be read
     */
    public FilePartSource(Bytes file, PartSize parts, RecordBoundary boundary, Header header) throws IOException {
        this.file = file;
        this.boundary = boundary;
        try (FdInput in = FdInput.open(file)) {
            this.fileSize = in.size();
            if (!in.isRegular() || (fileSize == 0 && in.read() >= 0)) {
                throw new IOException("not a regular file of known size; use --pipe instead");
            }
            var start = new BufferedInputStream(in);
            long skipped = header.skip(start);
            this.header = new Bytes(header.read(start));
            this.position = skipped + this.header.latin1().length();
        }
        this.partSize = parts.of(fileSize);
    }

    private FilePartSource(FilePartSource other, long partSize) {
        this.file = other.file;
        this.boundary = other.boundary;
        this.fileSize = other.fileSize;
        this.header = other.header;
        this.position = other.position;
        this.count = other.count;
        this.partSize = partSize;
    }

    /** Returns an independent source for the rest of the file. */
    public FilePartSource withPartSize(long size) {
        return new FilePartSource(this, size);
    }

    public long partSize() {
        return partSize;
    }

    public long fileSize() {
        return fileSize;
    }

    /** Computes the part size from the file size. */
    @FunctionalInterface
    public interface PartSize {

        long of(long fileSize);
    }

    /** @throws InputException if the file cannot be read */
    @Override
    public @Nullable Job next() {
        if (isClosed || position >= fileSize) {
            return null;
        }
        long from = position;
        long to;
        try {
            to = boundaryAfter(from + partSize);
        } catch (IOException e) {
            throw new InputException("the input could not be read after byte " + from + ": " + e.getMessage());
        }
        long number = count + 1;
        count = number;
        position = to; // written last, because it may mark the count as final
        return BlockSource.job(number, from, position, new StandardInput(header, file, from, position));
    }

    private long boundaryAfter(long place) throws IOException {
        if (place >= fileSize) {
            return fileSize;
        }
        try (InputStream in = FdInput.open(file)) {
            long from = Math.max(0, place - boundary.end().length());
            in.skipNBytes(from);
            String text = "";
            while (true) {
                byte[] piece = in.readNBytes(PIECE_BYTES);
                if (piece.length == 0) {
                    return fileSize;
                }
                text += Bytes.of(piece, 0, piece.length).latin1();
                int found = boundary.firstIn(text);
                if (found >= 0) {
                    return from + found;
                }
                int dropped = Math.max(0, text.length() - boundary.overlap());
                text = text.substring(dropped);
                from += dropped;
            }
        }
    }

    /** Returns the number of parts so far. */
    @Override
    public long jobCount() {
        return count;
    }

    @Override
    public boolean isCountFinal() {
        return position >= fileSize;
    }

    @Override
    public boolean hasArrived() {
        return true;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
