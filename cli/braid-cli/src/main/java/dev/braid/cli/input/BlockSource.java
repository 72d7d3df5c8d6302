package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Cuts a stream into blocks of whole records, for the standard input of one process each. One block is read ahead. */
public final class BlockSource implements LineSource {

    private static final int MAX_BYTES = Integer.MAX_VALUE - 16;

    private final int size;
    private final int records;
    private final RecordBoundary boundary;
    private final ReadAhead<Line> ahead = new ReadAhead<>(0);

    /** Written by the reading thread. */
    private volatile long count;

    private volatile boolean isCountFinal;

    // Used by the reading thread.
    private long offset;
    private String header = "";

    /**
     * Starts to read.
     *
     * @param size how many bytes a block has at most, unless its records are longer
     * @param records how many records a block has; 0 for as many as fit
     * @param header whether each block begins with the first line of the stream
     */
    public BlockSource(InputStream in, int size, int records, RecordBoundary boundary, Header header) {
        this.size = Math.min(size, MAX_BYTES);
        this.records = records;
        this.boundary = boundary;
        ahead.start(() -> read(in, header));
    }

    /** What stands at the beginning of each block. */
    public enum Header {
        NONE,
        FIRST_LINE,
        /** No header, and the first line is skipped. */
        SKIPPED,
        /** The first line is skipped, and the second is the header. */
        SECOND_LINE;

        /** Discards the first line if it is to be skipped, and returns the number of discarded bytes. */
        long skip(InputStream in) throws IOException {
            return this == SKIPPED || this == SECOND_LINE ? firstLine(in).length() : 0;
        }

        /** Reads the header, which may be empty. Must be called after {@link #skip}. */
        String read(InputStream in) throws IOException {
            return this == FIRST_LINE || this == SECOND_LINE ? firstLine(in) : "";
        }
    }

    /** Returns the first line with its end. Reads no further. */
    static String firstLine(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int b = in.read(); b >= 0; b = in.read()) {
            line.append((char) b);
            if (b == '\n') {
                break;
            }
        }
        return line.toString();
    }

    private void read(InputStream in, Header first) {
        try (in) {
            offset = first.skip(in);
            header = first.read(in);
            offset += header.length();
            String text = "";
            int start = 0; // of the text that is in no block yet
            long wanted = size;
            for (boolean isEnd = false; !isEnd || start < text.length(); ) {
                int missing = (int) Math.min(MAX_BYTES, wanted) - (text.length() - start);
                if (missing > 0 && !isEnd) {
                    byte[] more = in.readNBytes(missing);
                    isEnd = more.length < missing;
                    text = text.substring(start) + Bytes.of(more, 0, more.length).latin1();
                    start = 0;
                }
                int end = isEnd && records == 0 ? text.length() : boundary.endOfBlock(text, start, records);
                if (end <= start && !isEnd) { // a record that is longer than a block
                    if (wanted >= MAX_BYTES) {
                        throw new IOException("a record of more than 2 GB has no end");
                    }
                    wanted = 2 * Math.max(size, wanted);
                    continue;
                }
                end = end <= start ? text.length() : end;
                if (end > start && !add(text.substring(start, end))) {
                    return;
                }
                start = end;
                wanted = records == 0 ? size : 1;
            }
            isCountFinal = true;
            ahead.finish(null);
        } catch (IOException e) {
            ahead.finish("the input could not be read after byte " + offset + ": " + e.getMessage());
        } catch (OutOfMemoryError e) {
            ahead.finish("blocks of " + size + " bytes do not fit into memory; say a smaller --block, or --pipe-part -a FILE, which keeps none in memory");
        }
    }

    private boolean add(String text) {
        long from = offset;
        offset += text.length();
        long number = count + 1;
        count = number;
        return ahead.add(line(number, from, offset, StandardInput.of(new Bytes(header + text))), 1);
    }

    /** Returns the line of a block, which has no argument. Its text tells the place of the block in the input. */
    static Line line(long number, long from, long to, StandardInput block) {
        return new Line(number, Bytes.of("bytes " + from + "-" + (to - 1)), List.of(), List.of(), Instant.now(), "", block);
    }

    @Override
    public @Nullable Line next() {
        return ahead.take();
    }

    @Override
    public long lineCount() {
        return count;
    }

    @Override
    public boolean isCountFinal() {
        return isCountFinal;
    }

    @Override
    public long emptyLineCount() {
        return 0;
    }

    @Override
    public void close() {
        ahead.close();
    }
}
