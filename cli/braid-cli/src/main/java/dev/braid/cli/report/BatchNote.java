package dev.braid.cli.report;

import dev.braid.cli.input.Batch;
import dev.braid.cli.text.Bytes;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Identifies the inputs of a batch. The job log stores the note as a shell comment after the job's command.
 *
 * @param first the 1-based position of the first input
 * @param options the grouping options, such as {@code -n 2}
 */
record BatchNote(long first, long last, long checksum, String options) {

    private static final String START = " # inputs ";
    private static final Pattern COMMENT = Pattern.compile(START + "([1-9]\\d{0,17})-(\\d{1,18}) crc32 (\\p{XDigit}{1,8}) \\((-[^()]+)\\)");

    static BatchNote of(Batch batch) {
        var checksum = new CRC32();
        for (Bytes input : batch.inputs()) {
            checksum.update(input.toArray());
            checksum.update(0);
        }
        long last = batch.firstInput() + batch.inputs().size() - 1;
        return new BatchNote(batch.firstInput(), last, checksum.getValue(), batch.grouping().describe());
    }

    /** Parses the note at the end of a logged command. Returns empty if the note is missing or truncated. */
    static Optional<BatchNote> parse(Bytes command) {
        int start = command.latin1().lastIndexOf(START);
        if (start < 0) {
            return Optional.empty();
        }
        return Optional.of(COMMENT.matcher(command.latin1().substring(start))).filter(Matcher::matches).map(note -> new BatchNote(
                Long.parseLong(note.group(1)), Long.parseLong(note.group(2)), Long.parseLong(note.group(3), 16), note.group(4)));
    }

    String comment() {
        return START + first + "-" + last + " crc32 " + Long.toHexString(checksum) + " (" + options + ")";
    }
}
