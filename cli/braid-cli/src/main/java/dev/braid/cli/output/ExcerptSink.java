package dev.braid.cli.output;

import dev.braid.cli.process.Sink;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Forwards output and keeps an excerpt for display. Short output is kept in full, and long output loses its middle part. */
public final class ExcerptSink implements Sink {

    /** The size of the excerpt's head and of its tail. Output up to twice this size is kept in full. */
    private static final int PART_BYTES = 32 * 1024;

    private static final int LAST_BYTES = 4096;
    private static final int LAST_LINES = 10;

    /** How far to look back in case an excerpt starts in the middle of an escape sequence. */
    private static final int LOOKBEHIND_BYTES = 4096;

    private final Sink target;

    /** Holds the head of the output followed by its tail. When the buffer is full, the oldest bytes of the tail are dropped. */
    private byte[] kept = {};

    private int keptLength;
    private long total;

    public ExcerptSink(Sink target) {
        this.target = target;
    }

    /** Returns the last lines of a stored output. */
    public static List<String> lastLines(Spool spool) throws IOException {
        ExcerptSink excerpt = new ExcerptSink((bytes, length) -> {});
        spool.replay(excerpt);
        return excerpt.lastLines();
    }

    @Override
    public void accept(byte[] bytes, int length) throws IOException {
        target.accept(bytes, length);
        total += length;
        for (int from = 0; from < length; ) {
            if (keptLength == 3 * PART_BYTES) {
                System.arraycopy(kept, 2 * PART_BYTES - LOOKBEHIND_BYTES, kept, PART_BYTES, PART_BYTES + LOOKBEHIND_BYTES);
                keptLength = 2 * PART_BYTES + LOOKBEHIND_BYTES;
            }
            int count = Math.min(length - from, 3 * PART_BYTES - keptLength);
            if (keptLength + count > kept.length) {
                kept = Arrays.copyOf(kept, Math.min(3 * PART_BYTES, Math.max(2 * kept.length, keptLength + count)));
            }
            System.arraycopy(bytes, from, kept, keptLength, count);
            keptLength += count;
            from += count;
        }
    }

    /** Returns up to ten final lines, with terminal escape sequences removed and control characters escaped. */
    public List<String> lastLines() {
        List<String> lines = lines(Math.max(0, keptLength - LAST_BYTES), keptLength);
        return lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()).stream().map(line -> Bytes.of(line).toString()).toList();
    }

    /** Returns the excerpt with terminal escape sequences removed. Control characters other than tabs and newlines are escaped. */
    public String text() {
        Bytes beginning = Bytes.of(kept, 0, Math.min(keptLength, LAST_BYTES));
        if (beginning.latin1().indexOf(0) >= 0 && !beginning.isText()) { // binary data, such as an image or an archive
            return String.format(Locale.ROOT, "[%,d bytes of binary data]", total);
        }
        if (total <= 2 * PART_BYTES) {
            return text(0, keptLength);
        }
        String gap = String.format(Locale.ROOT, "\n[… %,d bytes omitted …]\n", total - 2 * PART_BYTES);
        return text(0, PART_BYTES) + gap + text(keptLength - PART_BYTES, keptLength);
    }

    private String text(int from, int to) {
        return lines(from, to).stream().map(ExcerptSink::escape).collect(Collectors.joining("\n"));
    }

    private static String escape(String line) {
        return Arrays.stream(line.split("\t", -1)).map(part -> Bytes.of(part).toString()).collect(Collectors.joining("\t"));
    }

    private List<String> lines(int from, int to) {
        String before = Bytes.of(kept, Math.max(0, from - LOOKBEHIND_BYTES), from).text();
        String text = Bytes.of(kept, from, to).text();
        return TerminalText.lines(from == 0 ? text : TerminalText.skipSplitSequence(before, text));
    }
}
