package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Produces one job per line of a stream. Reads up to 8 MB ahead, so that the number of lines is known early. The text is buffered in raw
 * chunks, because an object per line would take more memory.
 */
final class StreamSource implements JobSource {

    /** The number of bytes of an overlong line that are kept for error messages. */
    private static final int SHOWN_BYTES = 1_000;

    private static final String UTF_16_HINT =
            " (this looks like UTF-16 without a byte order mark; convert it with iconv -f UTF-16LE -t UTF-8)";

    /** Lines up to this length are too short to guess their encoding. */
    private static final int AMBIGUOUS_BYTES = 3;

    private static final int CHUNK_BYTES = 65_536;
    private static final long MAX_BUFFERED_BYTES = 8L << 20;
    private static final long CHUNK_OVERHEAD = 64;

    /** The result of one read. */
    private record Chunk(String latin1, Instant readAt) {

        long size() {
            return latin1.length() + CHUNK_OVERHEAD;
        }
    }

    private final Separator separator;
    private final InputGuard guard;

    private final ReadAhead<Chunk> ahead = new ReadAhead<>(MAX_BUFFERED_BYTES);

    /** The number of lines read, excluding skipped lines. This field and the next two are written by the reader thread. */
    private volatile long lineCount;

    private volatile long emptyLineCount;
    private volatile boolean isCountFinal;

    // Accessed only by the consumer thread.
    private @Nullable Chunk chunk;
    private int position;
    private long number;
    private long lastGap;

    /** Whether reading has stopped in the middle of a line, whose rest must not be taken for another line. */
    private boolean isAbandoned;

    /** Starts reading. A skipped first line is neither counted nor numbered. A header is returned like any other line. */
    StreamSource(InputStream in, Separator separator, Header header, InputGuard guard) {
        this.separator = separator;
        this.guard = guard;
        InputStream lines = separator.isText() ? new TextStream(in, separator.mode()) : in;
        ahead.start(() -> read(lines, header));
    }

    // Methods for the reader thread

    private void read(InputStream in, Header header) {
        byte[] buffer = new byte[CHUNK_BYTES];
        boolean isAtLineStart = true;
        try (in) {
            boolean hasMore = !header.skipsFirstLine() || skipLine(in);
            for (int count; hasMore && (count = in.read(buffer)) >= 0; ) {
                if (count > 0) {
                    guard.confirmReads();
                    Chunk read = new Chunk(Bytes.of(buffer, 0, count).latin1(), Instant.now());
                    isAtLineStart = countLines(read.latin1(), isAtLineStart);
                    if (!ahead.add(read, read.size())) {
                        return;
                    }
                }
            }
            if (!isAtLineStart) {
                guard.confirmLastRecord();
            }
            isCountFinal = true;
            ahead.finish(null);
        } catch (IOException e) {
            long lines = lineCount + emptyLineCount;
            ahead.finish("the input could not be read" + (lines == 0 ? "" : " after line " + lines) + ": " + e.getMessage());
        }
    }

    /** Discards a line, even an empty one. Returns false if the input has ended. */
    private boolean skipLine(InputStream in) throws IOException {
        int b;
        long length = 0;
        do {
            Limits.checkLeadingLine(length++);
            b = in.read();
        } while (b >= 0 && (byte) b != separator.character());
        return b >= 0;
    }

    /** Counts the lines that start in this text. Returns whether the byte after the text starts a new line. */
    private boolean countLines(String text, boolean isFirstAtLineStart) {
        boolean isAtLineStart = isFirstAtLineStart;
        long lines = lineCount;
        long empty = emptyLineCount;
        for (int start = 0; start < text.length(); ) {
            int end = text.indexOf(Byte.toUnsignedInt(separator.character()), start);
            if (isAtLineStart) {
                boolean isSkipped = end == start && separator.mode() != Separator.Mode.BINARY;
                lines += isSkipped ? 0 : 1;
                empty += isSkipped ? 1 : 0;
            }
            isAtLineStart = end >= 0;
            start = end < 0 ? text.length() : end + 1;
        }
        lineCount = lines;
        emptyLineCount = empty;
        return isAtLineStart;
    }

    // Methods for any thread

    @Override
    public long jobCount() {
        return lineCount;
    }

    @Override
    public long emptyLineCount() {
        return emptyLineCount;
    }

    @Override
    public boolean isCountFinal() {
        return isCountFinal;
    }

    @Override
    public void close() {
        ahead.close();
    }

    // Methods for the consumer thread

    @Override
    public @Nullable Job next() {
        Job line = isAbandoned ? null : line();
        for (lastGap = 0; line != null && separator.mode() != Separator.Mode.BINARY && line.content().latin1().isEmpty(); line = line()) {
            lastGap++;
            number -= separator.isText() ? 0 : 1;
        }
        return line;
    }

    @Override
    public long lastGap() {
        return lastGap;
    }

    @Override
    public boolean isBeforeGap() {
        Chunk current = currentChunk();
        return current != null
                && separator.mode() != Separator.Mode.BINARY
                && current.latin1().charAt(position) == Byte.toUnsignedInt(separator.character());
    }

    @Override
    public boolean isReady() {
        String text = chunk == null ? "" : chunk.latin1();
        int end = Byte.toUnsignedInt(separator.character());
        int start = position;
        while (start < text.length() && text.charAt(start) == end) {
            start++;
        }
        return text.indexOf(end, start) >= 0 || (start < text.length() && isCountFinal && ahead.isEmpty());
    }

    /** Returns the next line, even if it is empty, or null at the end of the input. */
    private @Nullable Job line() {
        StringBuilder partial = new StringBuilder();
        long length = 0;
        boolean hasPartial = false;
        Instant readAt = Instant.EPOCH;
        while (true) {
            Chunk current = currentChunk();
            if (current == null) {
                // An unterminated line is complete only if the whole input was read.
                return hasPartial && isCountFinal ? line(partial.toString(), length, readAt) : null;
            }
            readAt = hasPartial ? readAt : current.readAt();
            hasPartial = true;
            int end = current.latin1().indexOf(Byte.toUnsignedInt(separator.character()), position);
            int from = position;
            position = end < 0 ? current.latin1().length() : end + 1;
            String part = current.latin1().substring(from, end < 0 ? position : end);
            length += part.length();
            if (end >= 0 && length == part.length()) {
                return line(part, length, readAt);
            }
            if (length <= Limits.MAX_LINE_BYTES) {
                partial.append(part);
            } else {
                partial.setLength(SHOWN_BYTES);
                partial.trimToSize();
            }
            if (length > Limits.MAX_SCANNED_BYTES) {
                isAbandoned = true;
                throw new InputException(new Job(number + 1, new Bytes(partial.toString()), readAt).toShortString() + " "
                        + Limits.endlessLine() + "; check the input's line endings, or use --pipe to pass data on standard input" + hint());
            }
            if (end >= 0) {
                return line(partial.toString(), length, readAt);
            }
        }
    }

    private Job line(String latin1, long length, Instant readAt) {
        String lineProblem = "";
        if (length > Limits.MAX_LINE_BYTES) {
            lineProblem = String.format(Locale.ROOT, "the line is too long for a command line (%,d bytes)", length) + hint();
        } else if (latin1.indexOf('\0') >= 0) {
            lineProblem = "the line contains a NUL byte, which is not allowed in an argument"
                    + (isUtf16(latin1) ? UTF_16_HINT : hint());
        }
        return new Job(++number, new Bytes(latin1), readAt, lineProblem);
    }

    /** Returns whether every other byte is a NUL, as in UTF-16 text with mostly Latin letters. */
    private static boolean isUtf16(String latin1) {
        return latin1.length() > AMBIGUOUS_BYTES && 2 * latin1.chars().filter(c -> c == 0).count() >= latin1.length() - 1;
    }

    private String hint() {
        return separator.isText() ? " (for NUL-separated input, as from find -print0, use -0)" : "";
    }

    /** Returns the chunk with the next unread byte, or null at the end of the input. */
    private @Nullable Chunk currentChunk() {
        Chunk current = chunk;
        if (current == null || position == current.latin1().length()) {
            current = chunk = ahead.take();
            position = 0;
        }
        return current;
    }
}
