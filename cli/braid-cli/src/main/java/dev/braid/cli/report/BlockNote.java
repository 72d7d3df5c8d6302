package dev.braid.cli.report;

import dev.braid.cli.input.Job;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/**
 * Describes a block of input, so that a resumed run can verify it. The job log stores the size in its Send column and the other fields in a
 * shell comment after the command, because GNU parallel does not accept any other log format.
 *
 * @param range the byte range, such as {@code bytes 0-975}
 * @param check the size of the file, as in {@code of 3893}, or for a stream the block's checksum, as in {@code crc32 1a2b3c4d}
 * @param options the options that were used to split the input
 */
public record BlockNote(long size, String range, String check, String options) {

    private static final String CHECKSUM = "crc32 ";
    private static final Pattern COMMENT = Pattern.compile(" # (bytes \\d+-\\d+) (of \\d+|crc32 \\w+) \\((--pipe.*)\\)", Pattern.DOTALL);

    /** Describes a part of a file without reading it. */
    public static BlockNote ofPart(Job block, long fileSize, String options) {
        return new BlockNote(block.standardInput().size(), block.content().latin1(), "of " + fileSize, options);
    }

    /** Describes a block of a stream. */
    public static BlockNote ofStream(Job block, String options) throws IOException {
        var checksum = new CRC32();
        block.standardInput().writeTo(new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
        String check = CHECKSUM + Long.toHexString(checksum.getValue());
        return new BlockNote(block.standardInput().size(), block.content().latin1(), check, options);
    }

    /** Parses the note at the end of a logged command. Returns empty if the note is missing or truncated. */
    static Optional<BlockNote> parse(long size, Bytes command) {
        int start = command.latin1().lastIndexOf(" # bytes ");
        if (size == 0 || start < 0) {
            return Optional.empty();
        }
        Matcher comment = COMMENT.matcher(command.latin1().substring(start));
        return comment.matches()
                ? Optional.of(new BlockNote(size, comment.group(1), comment.group(2), new Bytes(comment.group(3)).text()))
                : Optional.empty();
    }

    String comment() {
        return " # " + range + " " + check + " (" + options + ")";
    }

    /**
     * Returns a hash that is always negative. If the block has a checksum, the hash ignores the byte range, so that the user can correct an
     * earlier failed block even if that shifts this block.
     */
    public long fingerprint() {
        long hash = size;
        for (byte b : Bytes.of(check.startsWith(CHECKSUM) ? check : range + check).toArray()) {
            hash = hash * 1_000_003 + b;
        }
        return hash | Long.MIN_VALUE;
    }
}
