package dev.braid.view.internal.file;

import java.io.IOException;

/** A file that grows at its end. For use by one thread at a time. */
public interface OutputFile {

    void write(byte[] bytes) throws IOException;

    /** Gives up the last bytes that were written. The next write, which must be at least as long, replaces them. */
    void removeLast(int count) throws IOException;
}
