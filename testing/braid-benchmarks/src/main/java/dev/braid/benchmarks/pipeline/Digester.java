package dev.braid.benchmarks.pipeline;

import java.nio.file.Path;

/**
 * A strategy for computing the MD5 digest of every file in a directory tree.
 *
 * @param name the name shown in result tables
 */
public record Digester(String name, Walk walk) {

    /** Computes the MD5 digest of every file under {@code root}. */
    @FunctionalInterface
    public interface Walk {
        Digests digest(Path root) throws Exception;
    }
}
