package dev.braid.benchmarks.pipeline;

import java.nio.file.Path;

/**
 * A way to compute the MD5 of all files below a folder.
 *
 * @param name the name in tables
 */
public record Digester(String name, Walk walk) {

    /** Computes the MD5 of each file below {@code root}. */
    @FunctionalInterface
    public interface Walk {
        Digests digest(Path root) throws Exception;
    }
}
