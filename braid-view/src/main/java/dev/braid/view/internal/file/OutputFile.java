package dev.braid.view.internal.file;

import java.io.IOException;

/** A file that is written by appending. Not thread-safe. */
public interface OutputFile {

    void write(byte[] bytes) throws IOException;

    /** Discards the last {@code count} bytes. The next write overwrites them, so it must be at least that long. */
    void removeLast(int count) throws IOException;
}
