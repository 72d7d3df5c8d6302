package dev.braid.benchmarks.pipeline;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A combined MD5 digest of all files in a directory tree.
 *
 * @param count the number of files
 * @param combined the MD5 digest of the lines that md5sum would print in the root directory, sorted by path
 */
public record Digests(int count, String combined) {

    /** Combines the hexadecimal digests of individual files. Relative paths are resolved against {@code root}. */
    static Digests of(Path root, Map<Path, String> byFile) {
        SortedMap<String, String> sorted = new TreeMap<>();
        byFile.forEach((file, digest) -> sorted.put(root.relativize(root.resolve(file)).toString(), digest));
        MessageDigest combined = md5();
        sorted.forEach((file, digest) -> combined.update((digest + "  " + file + "\n").getBytes(StandardCharsets.UTF_8)));
        return new Digests(sorted.size(), HexFormat.of().formatHex(combined.digest()));
    }

    static String md5(byte[] content) {
        return HexFormat.of().formatHex(md5().digest(content));
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has it", e);
        }
    }
}
