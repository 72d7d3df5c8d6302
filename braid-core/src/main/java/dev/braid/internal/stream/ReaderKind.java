package dev.braid.internal.stream;

/**
 * Describes the kind of reader that consumes a run's results, for the warning that is logged if the reader is leaked.
 *
 * @param name the kind of reader, such as "stream"
 * @param advice how to avoid the leak
 */
public record ReaderKind(String name, String advice) {

    /** A {@link java.util.stream.Stream}. */
    public static final ReaderKind STREAM = new ReaderKind("stream", "open it in try-with-resources");
}
