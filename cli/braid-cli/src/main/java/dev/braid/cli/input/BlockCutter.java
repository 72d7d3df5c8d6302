package dev.braid.cli.input;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Finds the block boundaries in a stream, keeping only the latest chunk in memory. Confined to one thread.
 *
 * <p>Unless a record count is given, a block ends at the last record boundary within the size limit. If there is no such boundary, the
 * limit doubles until one is found. A resumed run skips blocks by number, so the boundaries must not depend on how the stream is divided
 * into chunks, and must not change between versions.
 */
public final class BlockCutter {

    private static final int MAX_BYTES = Integer.MAX_VALUE - 16;

    private final int size;
    private final int records;
    private final RecordBoundary boundary;
    private final String delimiter;

    /** The latest chunk, preceded by enough earlier bytes to find a delimiter that spans chunks. Each character represents one byte. */
    private String text = "";

    // Offsets in the stream.
    private long textStart;
    private long searchStart;
    private long blockStart;
    private long lastRecordEnd;

    private long maxLength;
    private long delimiterCount;

    /**
     * @param size the maximum number of bytes in a block, unless a record is longer
     * @param records the number of records in a block; 0 for as many as fit
     */
    public BlockCutter(long size, int records, RecordBoundary boundary) {
        this.size = records == 0 ? (int) Math.min(size, MAX_BYTES) : MAX_BYTES;
        this.records = records;
        this.boundary = boundary;
        this.delimiter = boundary.end() + boundary.start();
        this.maxLength = this.size;
    }

    /** Returns the maximum length of the next chunk. */
    int room() {
        return (int) (blockStart + maxLength - textStart - text.length());
    }

    /** Takes the next chunk. Afterward, {@link #nextBlockLength} must be called until it returns 0. */
    void accept(byte[] chunk, int length) {
        int dropped = Math.max(0, text.length() - boundary.overlap());
        String added = new String(chunk, 0, length, StandardCharsets.ISO_8859_1);
        text = dropped == text.length() ? added : text.substring(dropped).concat(added);
        textStart += dropped;
    }

    /** Returns the length of the next complete block, or 0 if more input is needed. */
    int nextBlockLength() throws IOException {
        for (int found = findDelimiter(); found >= 0; found = findDelimiter()) {
            searchStart = textStart + found + 1;
            long end = textStart + found + boundary.end().length();
            if (end > blockStart && ++delimiterCount % boundary.lines() == 0) {
                lastRecordEnd = end;
                if (delimiterCount == (long) records * boundary.lines()) {
                    return cut();
                }
            }
        }
        while (room() <= 0) {
            if (records == 0 && lastRecordEnd > blockStart) {
                return cut();
            }
            if (maxLength == MAX_BYTES) {
                throw new IOException("a block exceeds the maximum size of 2 GB; check --recend and -N, or use --pipe-part -a FILE");
            }
            maxLength = Math.min(2 * maxLength, MAX_BYTES);
        }
        return 0;
    }

    /**
     * Returns the index of the next delimiter in the text, or -1 if there is none. Skips ahead to the last delimiter if neither records nor
     * lines have to be counted.
     */
    private int findDelimiter() {
        int from = (int) Math.max(0, searchStart - textStart);
        int found = records == 0 && boundary.lines() == 1 ? text.lastIndexOf(delimiter) : text.indexOf(delimiter, from);
        return found < from ? -1 : found;
    }

    /** Returns whether text follows the last boundary. If records have a start marker, that is true even after a complete record. */
    boolean isInsideRecord() {
        return lastRecordEnd < textStart + text.length();
    }

    /** Returns whether records have a start marker, and the text ends as a record would. */
    boolean isPlausibleEnd() {
        return !boundary.start().isEmpty() && text.endsWith(boundary.end().isEmpty() ? "\n" : boundary.end());
    }

    private int cut() {
        int length = (int) (lastRecordEnd - blockStart);
        blockStart = lastRecordEnd;
        searchStart = Math.max(searchStart, blockStart);
        delimiterCount %= boundary.lines();
        maxLength = size;
        return length;
    }
}
